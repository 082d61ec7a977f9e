/** A feed's state, nights and alarms as lines of text. */
import type { FeedAlarm, FeedDifference, FeedLine, FeedNight, FeedRefusal, FeedState } from "@attestry/core/client";

const refusalTexts: Readonly<Record<FeedRefusal["code"], string>> = {
  width: "it has too many or too few cells",
  quote: "a quoted cell does not end",
  encoding: "it has bytes that are no characters in the mapping's encoding",
  date: "a cell is not a date",
  code: "the mapping does not say what a cell's code means",
  damaged: "a spreadsheet has damaged a cell",
  share: "a share cannot be read, or the shares do not add up",
  no_number: "it has no number",
  no_document: "the first table lacks its record",
  twice: "another row has the same number",
  file_missing: "the export lacks its file",
  file_unreadable: "its file cannot be read",
  value: "a value breaks the rules",
  state: "the feed cannot give a record that state",
  not_own: "a record that the feed did not make has this number",
  erased: "its recording was erased here, and is not stored again",
  rules: "the rules do not allow it",
};

const waitingTexts: Readonly<Record<NonNullable<FeedState["waiting"]>["code"], string>> = {
  no_folder: "the notary's folder for feeds (attestry up --feeds) has no such folder",
  no_table: "it lacks a table",
  no_done_file: "it lacks its last file",
  changing: "it is still changing",
};

const kindTexts: Readonly<Record<FeedAlarm["kind"], string>> = {
  changed: "changed, and not as a correction",
  file: "another file",
  vanished: "vanished",
};

export function formatNight({ name, state, counts, missingColumn }: FeedNight): string {
  if (missingColumn !== undefined)
    return `${name}: nothing was taken, since ${missingColumn.file} has no column "${missingColumn.column}".`;
  if (state === "running") return `${name}: it is being taken.`;
  const parts = Object.entries(counts).flatMap(([outcome, count]) => (count > 0 ? `${count} ${outcome}` : []));
  const note = state === "older" ? " It is older than an export that was taken before." : "";
  return `${name}: ${parts.join(", ") || "no records"}.${note}`;
}

export function formatRefusal({ number, refusal }: FeedLine): string[] {
  if (refusal === undefined) return [];
  const { code, table = 0, row, column, detail } = refusal;
  const place = [number, row && `table ${table + 1}, line ${row}`, column && `column ${column}`].filter(Boolean);
  return [`  Refused ${place.join(", ")}: ${refusalTexts[code]}${detail === undefined ? "" : ` (${detail})`}`];
}

function formatDifference({ part, name, before, after }: FeedDifference): string[] {
  if (part === "record" || part === "file") return [];
  const values = (before ?? after) === undefined ? "" : `: ${before ?? "(none)"} -> ${after ?? "(none)"}`;
  return [`    ${name ?? part}${values}`];
}

export function formatAlarm({ id, kind, state, number, count, differences, obstacle }: FeedAlarm): string[] {
  const subject = count === undefined ? (number ?? "a record") : `${count} records`;
  const note = obstacle === undefined ? "" : `; it cannot be accepted: ${obstacle.code}`;
  return [`  Alarm ${id} (${state}${note}), ${subject}: ${kindTexts[kind]}`, ...differences.flatMap(formatDifference)];
}

export function formatFeed({
  name,
  settings,
  proposed,
  lastNight,
  overdueSince,
  openAlarms,
  waiting,
}: FeedState): string[] {
  const inactive = proposed === undefined ? "stopped" : "not approved yet";
  const approval =
    proposed?.settings.target === "cases"
      ? `another custodian's approval: attestry feed approve ${name} ${proposed.proposal}`
      : `the officers' approval of a change of the rules, ${proposed?.proposal ?? "which has lapsed; set the feed again"}.`;
  return [
    `Feed ${name}: ${settings === undefined ? inactive : "approved"}. Open alarms: ${openAlarms}.`,
    ...(proposed ? [`  ${proposed.ledgerWait?.message ?? `Its new settings wait for ${approval}`}`] : []),
    ...(overdueSince ? [`  No export has been written since ${overdueSince}.`] : []),
    ...(waiting
      ? [`  ${waiting.name} waits: ${waitingTexts[waiting.code]}${waiting.file ? `, ${waiting.file}` : ""}.`]
      : []),
    ...(lastNight ? [`  Last export, ${formatNight(lastNight)}`] : []),
  ];
}
