/** A feed's state, nights and alarms as lines of text. */
import { type Output, sanitize } from "@attestry/cli/internal/commands";
import type { FeedAlarm, FeedDifference, FeedNight, FeedState } from "@attestry/core/client";
import { describeGroup, describeProblems } from "../pages/feed-sentences.ts";
import { isUnanswered } from "../server/model/feed-conditions.ts";
import { words } from "../words/en/register-feeds.ts";
import { formatProgress } from "./feed-progress.ts";
import { formatUnread } from "./format-refusals.ts";

const kindTexts: Readonly<Record<FeedAlarm["kind"], string>> = {
  changed: "changed",
  file: "another file, or none",
  vanished: "vanished",
};

export function formatNight({ name, state, counts, missingColumn, unreadableTable }: FeedNight): string {
  if (unreadableTable !== undefined)
    return `${name}: nothing was imported. ${unreadableTable.file}: ${words.mapping.tableFaults[unreadableTable.code]}`;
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
    ...(count === undefined ? [] : describeGroup(words.alarm, alarm).map((sentence) => `    ${sentence}`)),
    ...(isRestored ? [`    ${count === undefined ? words.alarm.restored : words.alarm.manyRestored}`] : []),
    ...(adoption
      ? ["    A parent has changed. If that is an adoption, accept it with --adoption, which seals the original."]
      : []),
  ];
}

export function formatFeed(feed: FeedState): string[] {
  const { name, settings, proposed, lastNight, openAlarms, openRefusals, publication, counter, progress } = feed;
  const { now, names, texts } = words.publication;
  const isCutOff = lastNight?.state === "running" && feed.waiting?.code === "failed";
  const inactive = proposed === undefined ? "stopped" : "not approved yet";
  const approval =
    proposed?.settings.target === "cases"
      ? `another custodian's approval: attestry feed approve ${name} ${proposed.proposal}`
      : `the officers' approval of a change of the rules, ${proposed?.proposal ?? "which has lapsed; set the feed again"}.`;
  return [
    `Feed ${name}: ${settings === undefined ? inactive : "approved"}. Open alarms: ${openAlarms}.`,
    ...(proposed ? [`  ${proposed.ledgerWait?.message ?? `Its new settings wait for ${approval}`}`] : []),
    ...(publication ? [`  ${now} ${names[publication.shows]}. ${texts[publication.shows]}`] : []),
    ...(publication?.needsChoice && proposed === undefined
      ? ['  Its records stay unpublished until its settings have "publishes" and, for court orders, the seal.']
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
    ...(feed.unread ?? []).flatMap((item) => (item.isListed ? `  ${formatUnread(item)}` : [])),
    ...describeProblems(words, feed, String).map((sentence) => `  ${sentence}`),
    ...(lastNight && !isCutOff ? [`  Last export, ${formatNight(lastNight)}`] : []),
    ...(progress ? [`  ${formatProgress(progress)}`] : []),
  ];
}

export function printLines(output: Output, lines: readonly string[]): void {
  for (const line of lines) output.line(sanitize(line));
}

export function printFeed(output: Output, feed: FeedState): 0 {
  output.printJson(feed);
  printLines(output, formatFeed(feed));
  return 0;
}
