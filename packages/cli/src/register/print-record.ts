/** Prints a register's record on a terminal. */

import type {
  LinkingRecord,
  RecordLink,
  RecordStanding,
  RegisterEntry,
  RegisterRecord,
  RegisterStep,
  StepChange,
} from "@attestry/core/client";
import { formatParcelArea } from "@attestry/core/internal/area";
import { isNotableChange } from "@attestry/core/internal/day-book";
import {
  describeVoid,
  findVoidingOrder,
  isCanceledRecord,
  listCorrections,
  priorityOf,
} from "@attestry/core/internal/register";
import { describeStanding } from "@attestry/core/internal/report";
import { standingOfVersion } from "@attestry/core/internal/standing";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import { frozenBy, sortByRank } from "@attestry/core/register";
import { warnIfBehind } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatAmount } from "./format-money.ts";

/** @param standing only for a recorded instrument */
export function printRecord(
  record: RegisterRecord,
  output: Output,
  linkedFrom: readonly LinkingRecord[] = [],
  standing?: RecordStanding,
): void {
  const { register, number, version, state, holders, entries, parcels, fields, links = [], steps, decidedBy } = record;
  const recordedState = isCanceledRecord(steps) ? "recorded in error" : state;
  const shownState = record.isUnderReview ? "under review" : recordedState;
  output.line(
    output.style("bold", sanitize(`${register} ${number}`)) + sanitize(`: ${shownState}, version ${version}`),
  );
  warnIfBehind(record, output);
  const voidedBy = findVoidingOrder(links, fields.find(({ name }) => name === "counter-wrong")?.value);
  if (voidedBy !== undefined) output.line(output.style("yellow", sanitize(describeVoid(voidedBy, "en"))));
  if (record.isUnderReview)
    output.line("  It is under review. Until the agency decides, the public gets no image or copy.");
  if (standing !== undefined && voidedBy === undefined && !record.isUnderReview)
    output.line(`  ${sanitize(describeInstrument(standing))}`);
  if (record.ledger?.state === "ahead" || record.ledger?.state === "different")
    output.line(
      output.style("yellow", "Do not rely on this: the register's ledger has another version of the record."),
    );
  for (const { share, name, party } of holders)
    output.line(`  holder      ${share}  ${sanitize(name ?? `(name not shown) ${party}`)}`);
  for (const entry of sortByRank(entries))
    output.line(`  ${sanitize(entry.kind).padEnd(11)} ${sanitize(formatEntry(entry, priorityOf(entry, entries)))}`);
  for (const parcel of parcels)
    output.line(
      `  parcel      ${sanitize([parcel.number, formatParcelArea(parcel, "en")].filter(Boolean).join(", "))}`,
    );
  for (const { name, value } of fields)
    output.line(`  ${sanitize(`${name}: ${(value ?? "(not shown)").slice(0, 200)}`)}`);
  const freezes = links.flatMap((link) => frozenBy([link]).map((frozenRecord) => formatFreeze(frozenRecord, link)));
  for (const freeze of new Set(freezes)) output.line(`  freezes     ${sanitize(freeze)}`);
  for (const linkingRecord of linkedFrom)
    output.line(
      sanitize(
        `  linked from ${linkingRecord.register} ${linkingRecord.record} (${linkingRecord.recordKind ?? linkingRecord.kind})`,
      ),
    );
  for (const {
    version: stepVersion,
    name,
    registeredAt,
    entryIndex,
    application,
    closed: closedRecords,
    opened: openedRecords,
    represented: representation,
    changes = [],
  } of steps) {
    output.line(
      `  version ${String(stepVersion).padEnd(3)} ${sanitize(name)}, application ${application}, ${formatZonedTime(registeredAt)}, entry ${entryIndex} of the log`,
    );
    for (const note of describeCorrections(steps, application)) output.line(`              ${note}`);
    for (const change of changes.filter((candidate) => isNotableChange(candidate, stepVersion, record)))
      output.line(`              ${sanitize(formatStepChange(change))}`);
    if (representation !== undefined) {
      const { office = "representative", party = "", ground } = representation;
      output.line(
        sanitize(`              the ${office} ${party.slice(0, 16)} acted for those without a key, on a ${ground}`),
      );
    }
    const isNew = stepVersion === 1;
    if (closedRecords !== undefined)
      output.line(`              ${isNew ? "out of" : "together with"} ${sanitize(closedRecords.join(", "))}`);
    if (openedRecords !== undefined)
      output.line(`              ${isNew ? "together with" : "into"} ${sanitize(openedRecords.join(", "))}`);
  }
  for (const { application, name, lodgedAt, message } of record.applications)
    output.line(
      `  pending     ${sanitize(`${name}, application ${application} of ${formatZonedTime(lodgedAt)}. ${message}`)}`,
    );
  output.line(`  Decided by ${sanitize(decidedBy)}.`);
}

/** Which entry this one corrects, and which later ones have corrected or canceled it. */
function describeCorrections(steps: readonly RegisterStep[], entry: number): string[] {
  const { corrects, canceledBy } = steps.find(({ application }) => application === entry) ?? {};
  return [
    ...(corrects ? [`${corrects.isCanceled ? "cancels" : "corrects"} application ${corrects.application}`] : []),
    ...listCorrections(steps, entry).map((application) => `corrected by application ${application}`),
    ...(canceledBy === undefined ? [] : [`canceled by application ${canceledBy}`]),
  ];
}

/** `instrumentsChanged` concerns only its extracts. */
function describeInstrument({ instrumentsChanged: _, ...answer }: RecordStanding): string {
  const standing = standingOfVersion("current", { ...answer, isInstrument: true });
  const isOnRecord = standing.state !== "ended" || standing.reason === "released";
  return [isOnRecord && "On record.", describeStanding(standing)].filter(Boolean).join(" ");
}

export function formatStepChange({
  verb,
  role,
  from,
  to,
  share,
  amount,
  currency,
  text,
  correctedAt,
}: StepChange): string {
  if (correctedAt !== undefined) return `${role}: corrected ${formatZonedTime(correctedAt)}`;
  if (verb === "set") return `${role}: ${text}`;
  if (verb === "rekey") return `${to ?? from ?? "a party"} gets a key`;
  const amountText = amount === undefined ? "" : ` of ${formatAmount({ amount, currency })}`;
  const subject = share === undefined ? `${role}${amountText}` : `share ${share}`;
  const parts = [
    verb === "end" ? `${subject} ends` : subject,
    from !== undefined && `${verb === "end" ? "for" : "from"} ${from}`,
    to !== undefined && `to ${to}`,
    verb === "move" && from === undefined && to === undefined && "is transferred",
    text !== undefined && `("${text}")`,
  ];
  return parts.filter(Boolean).join(" ");
}

function formatFreeze(
  { register, number }: { readonly register: string; readonly number: string },
  { frozen, application }: RecordLink,
): string {
  const title = `${register} ${number}`;
  if (application !== undefined)
    return `${title}: ${frozen ? "still frozen" : "not frozen yet"}, application ${application} there waits for a court of that register`;
  return frozen === false ? `${title}: not frozen now` : title;
}

function formatEntry(
  { id, name, text, party, amount, currency, until, order }: RegisterEntry,
  priority?: number,
): string {
  const beneficiary = name ?? party;
  return [
    id,
    ...(beneficiary === undefined ? [] : [beneficiary]),
    ...(text === undefined ? [] : [`"${text}"`]),
    ...(priority === undefined ? [] : [`rank ${priority}`]),
    ...(amount === undefined ? [] : [`amount ${formatAmount({ amount, currency })}`]),
    ...(until === undefined ? [] : [`until ${formatZonedTime(until)}`]),
    ...(order === undefined ? [] : [`by the court's order ${order}`]),
  ].join(", ");
}
