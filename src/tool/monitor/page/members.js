// The table of members, and the sides of a partition.
import { badge, html, muted, table } from "./dom.js";
import * as format from "./format.js";

// Returns a tone and a word.
export function stateOf(member) {
  if (member.standing === "missing") return ["critical", "missing"];
  if (member.standing === "unreachable") return ["unknown", "unreachable"];
  if (member.standing === "no_quorum") return ["critical", "no quorum"];
  if (member.standing === "waiting") return ["warning", "waiting to join"];
  if (member.silent) return ["critical", "silent"];
  if (member.role === "arbitrator" && member.weight === 0 && member.weight_wanted > 0) return ["warning", "no vote"];
  if (member.catching_up) return ["warning", "catching up"];
  if (member.application_behind) return ["warning", "slow"];
  if (member.desynced) return ["warning", member.server_state ?? "desynced"];
  if (member.lagging) return ["warning", member.server_state ? `${member.server_state}, lags` : "lags"];
  if (member.server_state === "Joined") return ["warning", "Joined"];
  if (member.backlog_bytes > 0) return ["warning", "backlog"];
  return ["well", member.server_state ?? "ok"];
}

export function expiry(certificate, nowMs) {
  const left = certificate.not_after - nowMs / 1000;
  return left <= 0 ? "expired" : `in ${format.span(left)}`;
}

function certificateCell(member, status) {
  const { certificate } = member;
  if (!certificate) return muted(member.answers && member.role ? "none" : "unknown");
  const left = expiry(certificate, status.time_ms);
  return html("span", { title: `${certificate.subject}\nSHA-256 ${certificate.sha256}` },
    format.date(certificate.not_after * 1000), " ", certificate.urgency ? badge(certificate.urgency, left) : muted(left));
}

const COLUMNS = [
  { title: "Member" },
  { title: "State" },
  { title: "Role" },
  { title: "Weight", isNumber: true, help: "Its votes in a quorum" },
  { title: "Position", isNumber: true, help: "It has received the log up to here" },
  { title: "Behind", isNumber: true, help: "Positions of the log that it has not received yet" },
  { title: "Backlog", isNumber: true, help: "Committed data that waits because its application's queue is full" },
  { title: "Certificate expires" },
];

export function memberTable(status) {
  if (status.members.length === 0) return html("p", { class: "muted" }, "No member has answered yet.");
  const known = (value, text = String) => (value === null ? muted("–") : text(value));
  const hasSegments = new Set(status.members.map((member) => member.segment).filter((each) => each !== null)).size > 1;
  const segment = (member) => hasSegments && badge("notice", `segment ${member.segment ?? "unknown"}`);
  return table(COLUMNS, status.members.map((member) => [
    [html("bdi", { class: "name" }, member.name), " ", segment(member), " ", muted(member.address ?? "")],
    badge(...stateOf(member)),
    known(member.standing === "no_quorum" && member.role === "follower" ? null : member.role),
    known(member.weight, (weight) => weight + (weight === member.weight_wanted ? "" : ` of ${member.weight_wanted}`)),
    known(member.position, format.count),
    known(member.behind, format.count),
    known(member.backlog_bytes, format.bytes),
    certificateCell(member, status),
  ]));
}

export const sideList = (status) => status.sides.map((side) =>
  html("div", { class: "side" },
    side.primary ? badge("well", "has the quorum") : badge("critical", "no quorum"),
    html("bdi", { class: "name" }, side.members.join(", ")),
    muted(`${side.weight} of ${side.view_weight} votes, as ${side.reported_by} reports`)));
