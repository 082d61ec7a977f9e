/**
 * The steps that the notary takes for a clerk at the counter, as the register's keeper (docs/format/register.md). Besides
 * `clerk`, they set these fields:
 * - `record`: those that the profile lists for this step; `recorded`, `pages`, `fee`, `copy`, `protected` (names),
 *   `counter-scan` (the scan's id), and as JSON `counter-bill`, `counter-basis` (the price and the exemptions),
 *   `counter-pages` (if pages are turned or removed) and `counter-hidden` (the black areas).
 * - `reject`: `recorded` and `reason`.
 * - `correct-index`: `note`, the corrected fields, and `counter-wrong`. It also ends and adds entries for indexed names,
 *   and links the order that makes an instrument void.
 * - `rescan`: `note`, `pages`, `copy`, `counter-scan`, `counter-pages` and `counter-hidden`.
 * - `correct-fee`: `note`, `fee` and `counter-bill`; also `counter-basis`, if a clerk has entered a price or exemption.
 * - `shield`: `copy`, `counter-hidden` and `protected`. What is protected is then erased where it was public.
 */

import { AttestryError, tidyText } from "@attestry/core";
import type { IndexLine } from "@attestry/core/client";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import { referenceLinkKind, voidLinkKind } from "@attestry/core/internal/register";
import { formatLocalTime } from "@attestry/core/internal/time-zone";
import { type Change, type Hash, partyField, type RecordState, type Step } from "@attestry/core/register";
import { findFollowedNameTargets } from "../alerts/name-alerts.ts";
import { applyAsNotary } from "../applications/application-actions.ts";
import { correctHistory } from "../model/corrected-history.ts";
import { fieldsSetBy, readFieldValues } from "../records/field-values.ts";
import { scanSubjectOf } from "../records/scan-hashes.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import type { ReadContext, WriteLock } from "../store/state/register-context.ts";
import { logNumberReservation } from "./instrument-numbers.ts";

/** Who changes which version of which record. */
export interface StepHeader extends Pick<Step, "register" | "record" | "version"> {
  readonly clerk: string;
}

export interface CounterStep extends StepHeader, Pick<Step, "name"> {
  readonly fieldValues: Readonly<Record<string, string | undefined>>;
  readonly indexLines?: readonly IndexLine[] | undefined;
  /** The ids of the entries that end. */
  readonly endedEntryIds?: readonly string[] | undefined;
  readonly referencedRecords?: readonly string[] | undefined;
  /** The number of the order that strikes the instrument. */
  readonly voidedBy?: string | undefined;
  /** Its kind is for entitled persons only, so nobody is alerted of its names. */
  readonly isRestricted?: boolean | undefined;
  /** Names that it has already, and whose followers are alerted of this step. */
  readonly alertedNames?: readonly string[];
  /** What the request is recognized by. It is the step's instrument, and is logged first for `listReservedNumbers`. */
  readonly idempotencyKey?: Hash;
}

/** The clock in the agency's zone, with its offset: 2026-12-28T22:04:00-08:00. */
export function toLocalTimeText(seconds: number, zone: string | undefined): string {
  const clock = formatLocalTime(seconds, zone ?? "UTC");
  const offsetMs = Date.parse(`${clock}Z`) - seconds * 1000;
  return clock + (offsetMs < 0 ? "-" : "+") + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
}

/** A protected person's line has no party: nothing in it depends on their name. */
function toIndexChange(draft: ChangeDraft, { role, name, isProtected }: IndexLine): Change {
  return { verb: "add", kind: role, ...(!isProtected && { party: draft.hashValue(partyField, name) }) };
}

/** @throws MALFORMED_REQUEST if the rules do not allow the step */
export async function registerCounterStep(
  tx: WriteLock,
  {
    clerk,
    fieldValues,
    indexLines = [],
    endedEntryIds = [],
    referencedRecords = [],
    voidedBy,
    isRestricted = false,
    alertedNames = [],
    idempotencyKey,
    ...stepHeader
  }: CounterStep,
): Promise<void> {
  const { rules } = await tx.beginRegister(stepHeader.register);
  if (rules.ledger !== undefined)
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "A recording desk gives its numbers at once, so its register cannot be on a ledger. Ask your administrator to follow the warning that the server shows at its start.",
    );
  const draft = createChangeDraft(tidyText);
  const change: Change[] = [
    ...(stepHeader.version === 0 ? [{ verb: "open", holders: [] } as const] : []),
    ...endedEntryIds.map((entry): Change => ({ verb: "end", entry })),
    ...indexLines.map((line) => toIndexChange(draft, line)),
    ...[...new Set(referencedRecords)].map((record) => draft.addLink(referenceLinkKind, record, false)),
    ...(voidedBy === undefined ? [] : [draft.addLink(voidLinkKind, voidedBy, false)]),
    ...Object.entries({ ...fieldValues, clerk }).flatMap(([field, value]) =>
      value === undefined ? [] : draft.setField(field, value),
    ),
  ];
  const step = {
    ...stepHeader,
    rules: rules.hash,
    change,
    instruments: idempotencyKey === undefined ? [] : [idempotencyKey],
    applicant: tx.notaryParty,
    at: { number: 1, time: 0 },
  };
  const followedTargets = await findFollowedNameTargets(tx, stepHeader.register, [
    ...alertedNames,
    ...indexLines.flatMap(({ name, isProtected }) => (isProtected || isRestricted ? [] : name)),
  ]);
  const { register, record: number } = stepHeader;
  const scan = fieldValues["counter-scan"];
  const claims = scan === undefined ? [] : [{ paper: { subject: scanSubjectOf(register, scan) }, register, number }];
  const { application } = await applyAsNotary(tx, step, draft.values, async (received) => {
    const reservation = idempotencyKey && logNumberReservation(tx, register, idempotencyKey, received.number);
    await Promise.all([reservation, tx.vaultPapers?.claim(claims)]);
    return followedTargets.length === 0
      ? received
      : { ...received, notes: [{ kind: "names", followed: followedTargets, time: received.time }] };
  });
  if (application.state !== "registered")
    throw new AttestryError("MALFORMED_REQUEST", `The register's rules do not allow this. ${application.message}`);
}

/** The values before the counter changed any. Shielding and erasure remove every version of a value, so these too. */
export async function readRecordedValues(
  context: ReadContext,
  record: RecordState,
): Promise<Record<string, string | undefined>> {
  const history = await context.reader.readSteps(record.register, record.number);
  const [firstStep] = findRecordCancellation(history) ? history : correctHistory(history);
  if (firstStep === undefined) throw new AttestryError("UNAVAILABLE_MISMATCH");
  return readFieldValues(context, record, fieldsSetBy([firstStep]));
}

export async function readIndexedNames(context: ReadContext, record: RecordState): Promise<string[]> {
  const parties = record.entries.flatMap(({ party }) => party ?? []);
  const findOpening = await (await context.loadSecrets()).decryptAll(parties, undefined, [record]);
  return parties.flatMap((party) => findOpening(party)?.value ?? []);
}
