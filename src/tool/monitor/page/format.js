// Numbers and times as people read them. Times are in the browser's time zone.

const threeDigits = (value) => String(Number(value.toPrecision(3)));
const twoPlaces = (value) => String(value).padStart(2, "0");

export const count = (value) => (value < 100 ? threeDigits(value) : Math.round(value).toLocaleString("en-US"));

export function latency(seconds) {
  if (seconds === 0) return "0";
  if (seconds < 0.001) return `${threeDigits(seconds * 1e6)} µs`;
  return seconds < 1 ? `${threeDigits(seconds * 1e3)} ms` : `${threeDigits(seconds)} s`;
}

export function bytes(value) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(value, 1)) / 10));
  return `${threeDigits(value / 1024 ** power)} ${["B", "KiB", "MiB", "GiB"][power]}`;
}

export function span(seconds) {
  for (const [unit, length] of [["days", 86400], ["hours", 3600], ["min", 60]])
    if (seconds >= 2 * length) return `${Math.floor(seconds / length)} ${unit}`;
  return `${Math.max(0, Math.floor(seconds))} s`;
}

export function date(milliseconds) {
  const day = new Date(milliseconds);
  return `${day.getFullYear()}-${twoPlaces(day.getMonth() + 1)}-${twoPlaces(day.getDate())}`;
}

export const clock = (milliseconds) => new Date(milliseconds).toTimeString().slice(0, 8);

function commonLength(texts) {
  const differing = texts[0].findIndex((letter, i) => texts.some((text) => text[i] !== letter));
  return differing < 0 ? texts[0].length : differing;
}

// Names often differ only in their middle or at their end, so each keeps the part in which they begin to differ.
export function shortened(names, length) {
  const letters = names.map((name) => [...name]);
  const long = letters.filter((name) => name.length > length);
  const start = long.length < 2 ? 0 : Math.max(0, commonLength(long) - 2);
  const short = letters.map((name) => {
    if (name.length <= length) return name.join("");
    const from = Math.min(start, name.length - length + 1);
    const kept = name.slice(from, from + length - 1);
    return `${from > 0 ? "…" : ""}${kept.join("")}${from + kept.length < name.length ? "…" : ""}`;
  });
  const isAmbiguous = (name) => short.indexOf(name) !== short.lastIndexOf(name);
  return short.map((name, i) => (isAmbiguous(name) ? `${name} (${i + 1})` : name));
}
