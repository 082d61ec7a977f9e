/** Records an instrument that a restore has lost, under its old number and time (docs/operate/restore.md). */

import { AttestryError, decodeBase64Url, encodeBase64Url, parseTrustFile } from "@attestry/core";
import type { CounterAnswer, NewInstrument, ScanAnswer } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { type FeeSchedule, findLostRange } from "@attestry/core/internal/register";
import { type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import { type Hash, writeMoney } from "@attestry/core/register";
import { evictUnlisted } from "../applications/stranger-applications.ts";
import { listLostNumbers } from "../records/lost-numbers.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { checkStampedCopy, peekStampFacts, type StampedCopy } from "./check-stamped-copy.ts";
import { readRecordedValues, registerCounterStep } from "./counter-steps.ts";
import { stampFormatMark } from "./describe-stamp.ts";
import { buildRecordStep, type CounterContext, counterRefusalError } from "./record-instrument.ts";
import { checkRepeated } from "./repeated-step.ts";
import type { Scan } from "./scan-store.ts";

/** What the notary has verified. The clerk's page sends it back with the index, under the notary's seal. */
interface Ticket extends Pick<StampedCopy, "number" | "recorded" | "paid" | "isWithheld"> {
  readonly statement: string;
}

const ticketSchema: Schema<Ticket> = v.object({
  number: v.string(),
  recorded: v.string(),
  paid: v.optional(v.number()),
  isWithheld: v.boolean(),
  statement: v.string(),
});

const sealedContentOf = (register: string, scan: Hash, text: string) =>
  ["lost instrument", register, scan, text] as const;

async function isLost(context: ReadContext, register: string, number: string): Promise<boolean> {
  return findLostRange(await listLostNumbers(context, register), number) !== undefined;
}

function notLostError(number: string): AttestryError {
  const message = `${number} is not among the lost numbers, so it cannot be recorded again. If the last number was given too low, an administrator corrects that first.`;
  return counterRefusalError(message, "not_lost");
}

/** @returns whether that recording is in the index @throws CONFLICT_EXISTS if another has its number */
async function isRecorded(context: ReadContext, register: string, copy: Pick<Ticket, "number" | "recorded">) {
  const { number, recorded } = copy;
  const record = await context.reader.readRecord(register, number);
  if (record === undefined) return false;
  const values = await readRecordedValues(context, record);
  if (values["recorded"] === recorded && values["counter-scan"] !== undefined) return true;
  throw new AttestryError("CONFLICT_EXISTS", `The index has another entry under ${number}. Nothing was recorded.`, {
    data: { fault: "number_taken" },
  });
}

/** Whether the file says that it is the stamped copy of one of the register's lost numbers. */
export async function claimsLostNumber({ context, register }: CounterContext, file: Uint8Array): Promise<boolean> {
  if ((await context.gaps.list(register)).length === 0) return false;
  const facts = peekStampFacts(file);
  if (facts?.register !== register || !(await isLost(context, register, facts.number))) return false;
  return (await context.reader.readRecord(register, facts.number)) === undefined;
}

/**
 * Verifies the copy, and stores its pages as a scan.
 * @param trustFile the one that the notary publishes
 * @throws MALFORMED_REQUEST, CONFLICT_EXISTS
 */
export async function receiveStampedCopy(
  { context, register }: CounterContext,
  file: Uint8Array,
  trustFile: string,
  storeScan: (scan: Uint8Array) => Promise<{ readonly id: Hash; readonly pages: number }>,
): Promise<ScanAnswer> {
  const copy = await checkStampedCopy(file, register, parseTrustFile(trustFile), context.issuer.notaryState);
  const { number, recorded, paid, isWithheld } = copy;
  const isInIndex = await isRecorded(context, register, copy);
  if (!isInIndex && !(await isLost(context, register, number))) throw notLostError(number);
  const { id, pages } = await storeScan(copy.scan);
  if (isInIndex) return { scan: id, pages, number };
  const facts: Ticket = { number, recorded, paid, isWithheld, statement: encodeBase64Url(copy.statement) };
  const text = JSON.stringify(facts);
  const ticket = `${await context.issuer.seal(sealedContentOf(register, id, text))} ${text}`;
  return { scan: id, pages, lost: { number, recorded, isWithheld, ticket } };
}

async function openTicket({ context, register }: CounterContext, scan: Hash, ticket: string): Promise<Ticket> {
  const [, seal, text = ""] = /^(\S+) (.*)$/.exec(ticket) ?? [];
  const isSealed = await context.issuer.isSealed(sealedContentOf(register, scan, text), seal);
  const facts = isSealed ? tryParseJson(text, ticketSchema) : undefined;
  if (facts !== undefined) return facts;
  throw counterRefusalError("The ticket is not for this scan. Drop the stamped copy again.", "ticket");
}

/**
 * Safe to repeat. It charges nothing, and withholds an image that was not wholly public before.
 * @param ticket from `receiveStampedCopy`
 * @throws as `recordInstrument`
 */
export async function recordAgain(
  counter: CounterContext,
  instrument: NewInstrument,
  ticket: string,
  scan: Scan,
): Promise<CounterAnswer> {
  const { context, register, profile, clerk } = counter;
  const { number, recorded, paid, isWithheld, statement } = await openTicket(counter, instrument.scan, ticket);
  const { price: _price, exemptions: _exemptions, ...indexed } = instrument;
  const step = await buildRecordStep(counter, { ...indexed, ...(isWithheld && { isWithheld }) }, scan, {
    isRepeated: await isRecorded(context, register, { number, recorded }),
  });
  if (step.fieldValues["counter-pages"] !== undefined)
    throw counterRefusalError("A document is recorded again with the pages that were stamped.", "page");
  const { currency } = profile.fees as FeeSchedule;
  const bill = JSON.stringify({ currency, lines: [], total: 0, paidEarlier: paid ?? 0, ...stampFormatMark });
  const fieldValues = { ...step.fieldValues, fee: writeMoney({ amount: 0, currency }), "counter-bill": bill, recorded };
  await evictUnlisted(context);
  const isRepeated = await context.transact(async (tx) => {
    if (await isRecorded(tx, register, { number, recorded })) {
      await checkRepeated(tx, register, number, step);
      return true;
    }
    if (!(await isLost(tx, register, number))) throw notLostError(number);
    // With an entry in this log, the owner's copy is found here, and ends if the instrument is later made void. The
    // entry comes first, so that no crash leaves the record without it. A key that was replaced registers nothing.
    await tx.issuer.submit(decodeBase64Url(statement)).catch(fallbackIf(hasCode("POLICY_ISSUER_REVOKED"), undefined));
    const firstStep = { ...step, register, record: number, version: 0, clerk, fieldValues };
    await registerCounterStep(tx, { ...firstStep, idempotencyKey: scan.saltedHash });
    return false;
  });
  return { number, isRepeated };
}
