/** A feed's state, nights and alarms as lines of text. */
import type { FeedAlarm, FeedDifference, FeedNight, FeedState } from "@attestry/core/client";
import { isUnanswered } from "../server/model/feed-conditions.ts";
import { formatProgress } from "./feed-progress.ts";
import { formatUnread } from "./format-refusals.ts";

const waitingTexts: Readonly<Record<NonNullable<FeedState["waiting"]>["code"], string>> = {
  no_folder: "the server's folder for feeds (attestry up --feeds) has no such folder",
  no_table: "it lacks a table",
  no_done_file: "it lacks its last file",
  changing: "it is still changing",
  failed: "an error interrupted it; see the server's log",
};

const kindTexts: Readonly<Record<FeedAlarm["kind"], string>> = {
  changed: "changed",
  file: "another file, or none",
  vanished: "vanished",
};

const publicationTexts: Readonly<Record<NonNullable<FeedState["publication"]>["shows"], string>> = {
  nothing: "nothing. Only those who may see a record can check its files",
  proofs: "proofs only. Anyone who has a file can check it, and nothing can be searched or downloaded",
  records: "its records. Anyone can look them up, and see the details that the rules make public",
  images: "its records and images. Anyone can search the names, see the images and download certified copies",
};

const tableFaultTexts: Readonly<Record<NonNullable<FeedNight["unreadableTable"]>["code"], string>> = {
  xml: "is XML, which is not read. Export CSV, text with fixed widths, or a workbook (.xlsx)",
  other_kind: "is not a table that can be read. Export CSV, text with fixed widths, or a workbook (.xlsx)",
  sheet: 'lacks the sheet, or has several that fit. Name one with "sheet" in the mapping',
  too_large: "is too large to unpack. Export the table as plain text",
  damaged: "is damaged, is empty or has a password",
};

export function formatNight({ name, state, counts, missingColumn, unreadableTable }: FeedNight): string {
  if (unreadableTable !== undefined)
    return `${name}: nothing was imported, since ${unreadableTable.file} ${tableFaultTexts[unreadableTable.code]}.`;
  if (missingColumn !== undefined)
    return `${name}: nothing was imported, since ${missingColumn.file} has no column "${missingColumn.column}".`;
  if (state === "running") return `${name}: it is being imported.`;
  const parts = Object.entries(counts).flatMap(([outcome, count]) => (count > 0 ? `${count} ${outcome}` : []));
  const note = state === "older" ? " It is older than an export that was imported before." : "";
  return `${name}: ${parts.join(", ") || "no records"}.${note}`;
}

function formatDifference({ part, name, before, after }: FeedDifference): string[] {
  if (part === "file" && name === "withheld") return ["    The export no longer has its file."];
  if (part === "record" || part === "file") return [];
  const values = (before ?? after) === undefined ? "" : `: ${before ?? "(none)"} -> ${after ?? "(none)"}`;
  return [`    ${name ?? part}${values}`];
}

function describeGroup({ kind, state, isUniform, isLoss, remainingCount }: FeedAlarm): string[] {
  if (state === "accepted")
    return remainingCount
      ? [
          `    ${remainingCount} are left. They follow when the server imports their export again, or the next export that has them.`,
        ]
      : [];
  if (!isUniform) return ["    One decision cannot cover them, so accepting raises an alarm for each."];
  if (kind === "vanished") return ["    Accepting removes them all. If the export was merely cut short, reject."];
  if (kind === "changed") return ["    They all differ in the same way. Accepting changes them all."];
  return isLoss
    ? ["    Their files are missing. Accepting erases nothing, and withholds public images."]
    : ["    Only their files differ. Accepting takes the new files unseen, and the earlier ones stay valid."];
}

export function formatAlarm(alarm: FeedAlarm): string[] {
  const { id, kind, state, number, count, reviewCount, differences, obstacle, adoption, isRestored } = alarm;
  const subject =
    count === undefined
      ? (number ?? "a record")
      : `${count} records${reviewCount ? `, ${reviewCount} under review` : ""}`;
  const note = obstacle === undefined ? "" : `; it cannot be accepted: ${obstacle.code}`;
  return [
    `  Alarm ${id} (${state}${note}), ${subject}: ${kindTexts[kind]}`,
    ...differences.flatMap(formatDifference),
    ...(alarm.sample ?? []).flatMap((record) => [
      `    For example ${record.number}`,
      ...record.differences.flatMap(formatDifference).map((line) => `  ${line}`),
    ]),
    ...(count === undefined || isRestored ? [] : describeGroup(alarm)),
    ...(isRestored
      ? ["    Later exports have settled it, so it keeps nothing under review, and cannot be accepted."]
      : []),
    ...(adoption
      ? ["    A parent has changed. If that is an adoption, accept it with --adoption, which seals the original."]
      : []),
  ];
}

export function formatFeed({
  name,
  settings,
  proposed,
  lastNight,
  overdueSince,
  openAlarms,
  openRefusals,
  unread = [],
  awaitedRecords,
  waiting,
  publication,
  counter,
  progress,
}: FeedState): string[] {
  const isCutOff = lastNight?.state === "running" && waiting?.code === "failed";
  const inactive = proposed === undefined ? "stopped" : "not approved yet";
  const approval =
    proposed?.settings.target === "cases"
      ? `another custodian's approval: attestry feed approve ${name} ${proposed.proposal}`
      : `the officers' approval of a change of the rules, ${proposed?.proposal ?? "which has lapsed; set the feed again"}.`;
  return [
    `Feed ${name}: ${settings === undefined ? inactive : "approved"}. Open alarms: ${openAlarms}.`,
    ...(proposed ? [`  ${proposed.ledgerWait?.message ?? `Its new settings wait for ${approval}`}`] : []),
    ...(publication ? [`  The register publishes ${publicationTexts[publication.shows]}.`] : []),
    ...(publication?.needsChoice && proposed?.settings.publishes === undefined
      ? ['  Choose what the public gets: set the feed again, with "publishes": "proofs" (recommended) or "records".']
      : []),
    ...(settings && isUnanswered(proposed?.settings ?? settings)
      ? [
          `  A deleted file may raise no alarm. Does each export repeat all files? Answer with feed set --repeats-files.`,
        ]
      : []),
    ...(counter === "closed"
      ? ["  Its recording desk issues no numbers, since your own system may use the same ones."]
      : []),
    ...(openRefusals ? [`  Not imported, and still open: ${openRefusals}.`] : []),
    ...unread.map((item) => `  ${formatUnread(item)}`),
    ...(awaitedRecords ? [`  Accepted, and waiting for an export that has them: ${awaitedRecords} records.`] : []),
    ...(overdueSince ? [`  No complete export has been written since ${overdueSince}.`] : []),
    ...(waiting
      ? [`  ${waiting.name} waits: ${waitingTexts[waiting.code]}${waiting.file ? `, ${waiting.file}` : ""}.`]
      : []),
    ...(lastNight && !isCutOff ? [`  Last export, ${formatNight(lastNight)}`] : []),
    ...(progress ? [`  ${formatProgress(progress)}`] : []),
  ];
}
