// The top of the page, with the verdict, the findings, the main figures and the long tasks, and the list of changes.
import { badge, html, muted } from "./dom.js";
import * as format from "./format.js";
import { expiry } from "./members.js";

// Returns a tone and a few words.
export function verdictOf(status) {
  if (status.primary === null) return ["critical", status.findings[0]?.title ?? "No member answers"];
  if (!status.primary) return ["critical", "No quorum: writes are stopped"];
  if (status.sides.filter((side) => side.primary).length > 1) return ["critical", "Split brain: two parts take writes"];
  const problems = status.findings.filter((finding) => finding.severity !== "notice").length;
  if (problems === 0) return ["well", "Running, all well"];
  return [status.health, `Running, ${problems} problem${problems === 1 ? "" : "s"}`];
}

const withCode = (text) =>
  text.split(/`([\w.:=' ()-]+)`/).map((part, i) => (i % 2 === 1 ? html("code", {}, part) : part));

export function findingList(status) {
  const isOld = status.primary === null && status.answered_ms !== null;
  return status.findings.map((finding) =>
    html("article", { class: `finding ${finding.severity}`, "data-kind": finding.kind },
      html("h2", {}, badge(finding.severity, finding.severity), " ", finding.title),
      html("p", {}, withCode(finding.detail)),
      isOld && finding.kind === "no_answer" && html("p", {},
        `The last answer came at ${format.clock(status.answered_ms)}, `,
        `${format.span((status.time_ms - status.answered_ms) / 1000)} ago. Everything below is at least that old.`),
      html("p", {}, html("b", {}, "What to do: "), withCode(finding.advice))));
}

const figure = (title, value, note) => html("div", { class: "card figure" },
  html("h2", {}, title), html("p", { class: "value" }, value), html("p", { class: "muted" }, note));

function nextExpiry(status) {
  const owners = [...status.members, { name: "the CA", certificate: status.ca }].filter((each) => each.certificate);
  if (owners.length === 0) return "no certificate is known";
  const { name, certificate } = owners.reduce((a, b) => (b.certificate.not_after < a.certificate.not_after ? b : a));
  const left = expiry(certificate, status.time_ms);
  return `the certificate of ${name} ${left === "expired" ? "has expired" : `expires ${left}`}`;
}

function encryptionFigure(status) {
  const known = status.links.filter((link) => link.protection);
  const encrypted = known.filter((link) => link.encrypted).length;
  const hasTls = status.members.some((member) => member.certificate); // a plaintext group shows no certificates
  if (known.length === 0) return figure("Links", hasTls ? "Encrypted" : "–", `none is known to be up; ${nextExpiry(status)}`);
  if (encrypted === 0) return figure("Links", "Not encrypted", "anybody on the network can read them");
  return figure("Links", encrypted === known.length ? "Encrypted" : "Partly encrypted", nextExpiry(status));
}

function storageOfCommits(status) {
  if (status.primary === false) return "none without a quorum";
  if (status.durable === null) return "unknown";
  return status.durable ? "each is on the disks of a quorum" : "kept in memory only";
}

export function figureList(status) {
  const expected = Math.max(status.expected_size ?? 0, status.members.length);
  const leader = status.members.find((member) => member.leader);
  const answering = status.members.filter((member) => member.answers).length;
  const last = status.samples.at(-1) ?? {};
  const [rate, median] = [last.commits_per_second ?? null, last.latency_median_seconds ?? null];
  return [
    status.primary
      ? figure("Members", `${status.sides[0].members.length} of ${expected}`, leader ? `led by ${leader.name}` : "electing a leader")
      : figure("Members", "–", `the monitor reaches ${answering}${expected === 0 ? "" : ` of ${expected}`}`),
    figure("Commits per second", rate === null ? "–" : format.count(rate), storageOfCommits(status)),
    median === null
      ? figure("Commit latency", "–", rate === 0 ? "no commits now" : "none is reported")
      : figure("Commit latency", format.latency(median), `median; 99% within ${format.latency(last.latency_99_seconds)}`),
    encryptionFigure(status),
  ];
}

// <bdi> keeps a right-to-left mark in a user's statement from turning the rest of the line around.
export function taskList(status) {
  const at = (state, names) => (names.length === 0 ? [] : [`${state} at ${names.join(", ")}`]);
  return status.tasks.map((task) => html("p", {},
    html("code", {}, html("bdi", {}, task.text)), ": ",
    [...at("running", task.running), ...at("finished", task.finished)].join("; ")));
}

const CHANGES = {
  joined: ["well", "joined"],
  left: ["unknown", "left"],
  lost: ["critical", "lost"],
  evicted: ["critical", "evicted"],
  quorum_lost: ["critical", "lost the quorum"],
  quorum_regained: ["well", "regained the quorum"],
};

export function changeList(status) {
  if (status.changes.length === 0) return html("p", { class: "muted" }, "No change is known.");
  const day = (timeMs) => (format.date(timeMs) === format.date(status.time_ms) ? "" : `${format.date(timeMs)} `);
  return html("ol", {}, status.changes.map((change) => html("li", {},
    html("time", {}, day(change.time_ms), format.clock(change.time_ms)),
    html("div", {},
      html("bdi", { class: "name" }, change.member), " ", badge(...CHANGES[change.kind]), " ", muted(`view ${change.view}`),
      change.reason && html("p", { class: "muted" }, change.reason)))));
}
