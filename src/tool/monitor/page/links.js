// The links as a picture, with the members on a circle, and as a table.
import { badge, html, muted, svg, table } from "./dom.js";
import * as format from "./format.js";
import { stateOf } from "./members.js";

const STATES = {
  up: ["well", "up"],
  silent: ["critical", "silent"],
  one_sided: ["warning", "one end only"],
  disputed: ["warning", "disputed"],
  down: ["critical", "down"],
  unknown: ["unknown", "unknown"],
};
const LABELLED_MEMBERS_MAX = 5; // with more, the labels of the links would cover each other

const roundTrip = (link) => (link.round_trip_seconds === null ? null : format.latency(link.round_trip_seconds));
const shortCipher = (link) => (link.encrypted ? link.cipher.replace(/^TLS_|[_-]SHA\d+$/g, "") : "plaintext");

function edge(link, from, to, size) {
  const [tone, word] = STATES[link.state];
  const line = svg("line", { class: `edge ${tone}`, x1: from.x, y1: from.y, x2: to.x, y2: to.y },
    svg("title", {}, `${link.from} – ${link.to}: ${word}${link.protection ? `, ${link.protection}` : ""}`));
  if (size > LABELLED_MEMBERS_MAX) return { line, label: null };
  const texts = link.state === "up" ? [roundTrip(link), size <= 4 && shortCipher(link)].filter(Boolean) : [word];
  const share = size === 4 && to.index - from.index === 2 ? [0.3, 0.7][from.index] : 0.5; // diagonals cross
  const [x, y] = [from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share];
  const [width, height] = [Math.max(0, ...texts.map((text) => text.length)) * 6.8 + 10, texts.length * 14 + 4];
  const label = texts.length > 0 && svg("g", { class: `edge-label ${tone}` },
    svg("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 4 }),
    texts.map((text, i) => svg("text", { x, y: y - height / 2 + 13 + 14 * i }, text)));
  return { line, label };
}

function node(member, at, radius, label) {
  const [tone, word] = stateOf(member);
  const mark = { well: member.leader ? "★" : "✓", warning: "!", critical: "✕", unknown: "?" }[tone];
  return svg("g", { class: `node ${tone}` },
    svg("title", {}, `${member.name}: ${word}${member.leader ? ", leader" : ""}`),
    svg("circle", { cx: at.x, cy: at.y, r: radius }),
    radius > 9 && svg("text", { class: "mark", x: at.x, y: at.y + 5 }, mark),
    svg("text", { class: "name", x: at.x, y: at.y + (at.isAbove ? -radius - 7 : radius + 16) }, label));
}

export function linkPicture(status, width) {
  const size = status.members.length;
  if (size === 0) return null;
  const [margin, reach] = [42, size <= 2 ? 0 : size === 3 ? 150 : 230];
  const angle = (i) => 2 * Math.PI * (size % 2 === 0 ? i - 0.5 : i) / size;
  const points = status.members.map((_, i) => [Math.sin(angle(i)), -Math.cos(angle(i))]);
  const widest = Math.max(0.01, ...points.map(([x]) => Math.abs(x)));
  const [top, bottom] = [Math.min, Math.max].map((pick) => pick(...points.map(([, y]) => y)));
  const halfWidth = Math.min(width / 2 - 48, 170);
  const places = new Map(status.members.map((member, index) => [member.name, {
    index,
    x: Math.round(width / 2 + halfWidth * points[index][0] / widest),
    y: Math.round(margin + reach * (points[index][1] - top) / Math.max(bottom - top, 0.01)),
    isAbove: points[index][1] < -0.01,
  }]));
  const edges = status.links.map((link) => edge(link, places.get(link.from), places.get(link.to), size));
  const up = status.links.filter((link) => link.state === "up").length;
  const radius = size <= 9 ? 15 : 6;
  const labels = format.shortened(status.members.map((member) => member.name), size <= 9 ? 11 : 6);
  return svg("svg", { width, height: reach + 2 * margin, role: "img", "aria-label": `${up} of ${edges.length} links are up` },
    edges.map((each) => each.line), edges.map((each) => each.label),
    status.members.map((member, i) => node(member, places.get(member.name), radius, labels[i])));
}

const COLUMNS = [
  { title: "Between" },
  { title: "State" },
  { title: "Round trip", isNumber: true, help: "The shortest of the recent measurements" },
  { title: "Encryption" },
];

export function linkTable(status) {
  if (status.links.length === 0) return html("p", { class: "muted" }, "There are no links.");
  const troubledFirst = [...status.links].sort((a, b) => (a.state === "up") - (b.state === "up"));
  const encryption = (link) => html("span", { title: link.protection },
    link.encrypted ? [link.cipher, " ", muted([link.version, link.key_exchange].filter(Boolean).join(", "))] : "plaintext");
  return table(COLUMNS, troubledFirst.map((link) => [
    html("span", { class: "name" }, html("bdi", {}, link.from), " – ", html("bdi", {}, link.to)),
    badge(...STATES[link.state]),
    roundTrip(link) ?? muted(link.state === "up" ? "unknown" : "–"),
    link.protection ? encryption(link) : muted("–"),
  ]));
}

const SEGMENT_COLUMNS = [
  { title: "Between" },
  { title: "Round trip", isNumber: true, help: "Of the fastest link between the two segments" },
  { title: "Sent there", isNumber: true, help: "From the first segment to the second, on the current links" },
  { title: "Sent back", isNumber: true, help: "From the second segment to the first, on the current links" },
];

export const segmentTable = (status) => table(SEGMENT_COLUMNS, status.between_segments.map((line) => [
  html("span", { class: "name" }, `segment ${line.from} – segment ${line.to}`),
  roundTrip(line) ?? muted("unknown"),
  format.bytes(line.sent_bytes),
  format.bytes(line.returned_bytes),
]));
