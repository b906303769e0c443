// Fetches status.json again and again, shows it, and says when it is out of date.
import { chart } from "./chart.js";
import { badge, byId, show } from "./dom.js";
import * as format from "./format.js";
import { linkPicture, linkTable, segmentTable } from "./links.js";
import { memberTable, sideList } from "./members.js";
import { changeList, figureList, findingList, taskList, verdictOf } from "./summary.js";

const REQUEST_TIMEOUT_MS = 5000;
const CHARTS = {
  rate: {
    series: [{ key: "commits_per_second", name: "whole group" }],
    text: format.count,
    emptyText: "Not known yet",
    pointer: null,
  },
  latency: {
    series: [{ key: "latency_median_seconds", name: "median" }, { key: "latency_99_seconds", name: "99th percentile" }],
    text: format.latency,
    isLogarithmic: true, // one slow commit would otherwise flatten the rest
    emptyText: "No member has reported a commit",
    pointer: null,
  },
};

let status = null;
let takenAt = 0; // by this browser's clock, which may differ from the monitor's
let hasFailed = false;

const showChart = (id) => status && show(id, chart(status, { ...CHARTS[id], width: byId(id).clientWidth }));

function showStatus() {
  if (!status) return;
  document.querySelector("main").hidden = false;
  byId("sides-card").hidden = status.sides.length < 2;
  byId("tasks-card").hidden = status.tasks.length === 0;
  byId("segments-card").hidden = status.between_segments.length === 0;
  show("group", status.group);
  show("version", `hauberk monitor ${status.version}`);
  show("findings", findingList(status));
  show("figures", figureList(status));
  show("sides", sideList(status));
  show("tasks", taskList(status));
  show("members", memberTable(status));
  show("segments", segmentTable(status));
  show("picture", linkPicture(status, byId("picture").clientWidth));
  show("links", linkTable(status));
  show("changes", changeList(status));
  Object.keys(CHARTS).forEach(showChart);
}

function showFreshness() {
  const ageMs = Date.now() - takenAt;
  const isStale = hasFailed || (status !== null && ageMs > 2 * status.interval_ms + 4000);
  document.body.classList.toggle("stale", isStale);
  byId("stale").hidden = !isStale;
  const cause = hasFailed ? "The monitor does not answer." : "The monitor has no newer data.";
  if (!status) return show("stale", `${cause} This page keeps trying.`);
  show("stale", `${cause} This page shows the group as it was at ${format.clock(takenAt)}, and keeps trying.`);
  show("freshness", ageMs < 2000 ? "Updated just now" : `Updated ${format.span(ageMs / 1000)} ago`);
  const [tone, words] = isStale ? ["unknown", "Out of date"] : verdictOf(status);
  show("verdict", badge(tone, words));
  document.title = `${words} – ${status.group}`;
}

async function update() {
  try {
    const response = await fetch("status.json", { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
    if (!response.ok) throw new Error(response.statusText);
    status = await response.json();
    takenAt = Date.now() - Math.max(0, status.now_ms - status.time_ms);
    hasFailed = false;
  } catch {
    hasFailed = true;
  }
  setTimeout(update, Math.min(Math.max(status?.interval_ms ?? 0, 1000), 5000));
  showStatus();
  showFreshness();
}

for (const id of Object.keys(CHARTS)) {
  const point = (event) => {
    CHARTS[id].pointer = event.type === "pointerleave" ? null : event.clientX - byId(id).getBoundingClientRect().left;
    showChart(id);
  };
  for (const type of ["pointerdown", "pointermove", "pointerleave"]) byId(id).addEventListener(type, point);
}
addEventListener("resize", showStatus);
setInterval(showFreshness, 1000);
update();
