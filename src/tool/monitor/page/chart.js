// A line chart of the samples. A value that is not known leaves a gap.
import { html, svg } from "./dom.js";
import * as format from "./format.js";

const [HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [150, 56, 8, 8, 22];

function roundedUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * [1, 2, 3, 4, 6, 8, 10].find((step) => step * power >= value * 0.999999);
}

// Returns the values of the grid lines, and a function from a value to its share of the height.
function scaleOf(values, isLogarithmic) {
  if (!isLogarithmic || values.length === 0) {
    const highest = roundedUp(Math.max(0, ...values) || 1);
    return [[0, highest / 2, highest], (value) => value / highest];
  }
  const power = (value) => Math.log10(Math.max(value, 1e-6));
  const low = Math.floor(power(Math.min(...values)));
  const high = Math.max(low + 1, Math.ceil(power(Math.max(...values))));
  return [Array.from({ length: high - low + 1 }, (_, i) => 10 ** (low + i)), (value) => (power(value) - low) / (high - low)];
}

function pathOf(samples, key, x, y, longestGapMs) {
  let [path, previous] = ["", null];
  for (const sample of samples) {
    const isKnown = sample[key] !== null;
    const point = isKnown && `${x(sample.time_ms).toFixed(1)},${y(sample[key]).toFixed(1)}`;
    const continues = previous !== null && sample.time_ms - previous <= longestGapMs;
    if (isKnown) path += continues ? `L${point}` : `M${point}h0`;
    previous = isKnown ? sample.time_ms : null;
  }
  return path;
}

// `series` has the keys and names of the lines, and `text` formats a value. `pointer` is the x of the mouse or
// finger, or null.
export function chart(status, { series, text, emptyText, isLogarithmic, width, pointer }) {
  const { samples } = status;
  const ageMs = samples.length === 0 ? 0 : status.time_ms - samples[0].time_ms;
  const minutes = [1, 2, 5].find((each) => each * 60000 >= ageMs) ?? 10;
  const values = samples.flatMap((sample) => series.map(({ key }) => sample[key])).filter((value) => value !== null);
  const [levels, shareOf] = scaleOf(values, isLogarithmic);
  const x = (timeMs) => width - RIGHT - (width - LEFT - RIGHT) * (status.time_ms - timeMs) / (minutes * 60000);
  const y = (value) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - shareOf(value));
  const changes = status.changes.filter(({ time_ms }) => x(time_ms) >= LEFT && time_ms <= status.time_ms);

  const distance = (sample) => Math.abs(x(sample.time_ms) - pointer);
  const isPointed = pointer !== null && samples.length > 0;
  const chosen = isPointed ? samples.reduce((a, b) => (distance(b) < distance(a) ? b : a)) : samples.at(-1);
  const upright = (kind, timeMs) => svg("line", { class: kind, x1: x(timeMs), x2: x(timeMs), y1: TOP, y2: HEIGHT - BOTTOM });
  const valueOf = (key) => ((chosen?.[key] ?? null) === null ? "–" : text(chosen[key]));
  const legend = html("p", { class: "legend" },
    series.map(({ key, name }, i) => html("span", { class: `key series${i}` }, `${name} `, html("b", {}, valueOf(key)))),
    html("span", { class: "muted" },
      isPointed ? `at ${format.clock(chosen.time_ms)}` : changes.length > 0 && "┊ change of membership"));

  const grid = levels.map((value) => svg("g", {},
    svg("line", { class: "grid", x1: LEFT, x2: width - RIGHT, y1: y(value), y2: y(value) }),
    values.length > 0 && svg("text", { x: LEFT - 6, y: y(value) + 4, "text-anchor": "end" }, text(value))));
  const times = [[1, "start"], [0.5, "middle"], [0, "end"]].map(([share, anchor]) => {
    const timeMs = status.time_ms - share * minutes * 60000;
    return svg("text", { x: x(timeMs), y: HEIGHT - 5, "text-anchor": anchor }, format.clock(timeMs));
  });
  const longestGapMs = 3 * status.interval_ms + 2000;
  return [legend, svg("svg", { width, height: HEIGHT, role: "img", "aria-label": `The last ${minutes} min` },
    grid, times,
    svg("g", {}, changes.map((change) => upright("change", change.time_ms))),
    series.map(({ key }, i) => svg("path", { class: `series${i}`, d: pathOf(samples, key, x, y, longestGapMs) })),
    values.length === 0 && svg("text", { x: (LEFT + width) / 2, y: HEIGHT / 3, "text-anchor": "middle" }, emptyText),
    isPointed && upright("pointer", chosen.time_ms))];
}
