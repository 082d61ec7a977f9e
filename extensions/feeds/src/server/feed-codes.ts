/** The codes of the check of feeds. */

import { type CodeDefinition, fail, pass, stalled, toDo, unknown, warn } from "@attestry/notary/internal/feature";
import type { FeedCondition } from "./model/feed-conditions.ts";

export type FeedCode = `feed-${FeedCondition}`;

export const feedCodes: Readonly<Record<FeedCode, CodeDefinition>> = {
  "feed-working": pass(({ about }) => `The feed ${about} is up to date.`),
  "feed-untried": unknown(({ about }) => [`The feed ${about} has not had its first export yet.`]),
  "feed-unapproved": toDo(({ about }) => [
    `The feed ${about} imports nothing, because it is not approved.`,
    "The register's officers approve it as a change of the rules. If that has lapsed, save the feed again.",
  ]),
  "feed-unchosen": toDo(({ about }) => [
    `Choose what the public gets from the feed ${about} and, for court orders, say which rows are sealed. Until then, its records stay unpublished.`,
    `Change its settings on the feed's page, or set "publishes" to "proofs" (recommended) or "records" in its file. The officers then approve.`,
  ]),
  "feed-unanswered": toDo(({ about }) => [
    `Say whether each export of the feed ${about} repeats all files. Until then, a deleted file may raise no alarm.`,
    "Change its settings on the feed's page, or run attestry feed set NAME --repeats-files yes (or no).",
  ]),
  "feed-overdue": stalled("a nightly export is missing", ({ about, time }) => [
    `The feed ${about} has had no complete new export since ${time}.`,
    "Check that the agency's system still writes every table, and that the export arrives.",
  ]),
  "feed-unreadable": stalled("a nightly export cannot be read", ({ about }) => [
    `The last export of the feed ${about} does not fit its mapping, so nothing in it was imported.`,
    "The feed's page names the column. Correct the export, or the mapping.",
  ]),
  "feed-refused": stalled("a nightly export has refused rows", ({ about, count }) => [
    `The feed ${about} has rows or files that it has not imported: ${count}. It does not monitor those records.`,
    "The feed's page says why. Correct the export or the mapping, or have an officer dismiss them.",
  ]),
  "feed-unread": warn("a part of a nightly export is not read", ({ about }) => [
    `The folder of the feed ${about} has a folder or an archive that the server does not read.`,
    "The feed's page names it. Make it readable, unpack it, or move it away.",
  ]),
  "feed-failed": stalled("a nightly export was interrupted", ({ about }) => [
    `An error stopped the feed ${about} from processing its export.`,
    "The server's log names the error. An export in a folder is tried again each minute. An export from another computer must be sent again.",
  ]),
  "feed-alarm": fail(
    "a feed has raised an alarm",
    ({ about, count }) => [
      `The feed ${about} has alarms that no one has decided: ${count}.`,
      "An officer accepts or rejects each on the feed's page.",
    ],
    { hasOwnNotice: true },
  ),
  "feed-awaited": warn("an accepted alarm waits for an export", ({ about, count }) => [
    `Accepted records of the feed ${about} that are waiting for an export that contains them: ${count}.`,
    "If the next export will not have their rows and images, deliver the export that raised the alarm again. If it was accepted by mistake, reject it.",
  ]),
  "feed-differs": warn("an export still has a rejected change", ({ about, count }) => [
    `The last export of the feed ${about} still has changes that an officer has rejected: ${count}.`,
    "Correct the records in the agency's own system.",
  ]),
};
