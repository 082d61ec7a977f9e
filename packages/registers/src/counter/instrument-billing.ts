/** What a recorded instrument was charged, and what it costs as it is now, by the fees that applied at its recording. */

import {
  type Bill,
  type FeeSchedule,
  feeTableOn,
  findBillFor,
  type PresentedInstrument,
  type Profile,
  parseBill,
  toPresentedInstrument,
} from "@attestry/core/internal/register";
import { v } from "@attestry/core/internal/schema";
import { type RecordState, writeMoney } from "@attestry/core/register";
import { parseStoredJson } from "@attestry/platform/internal/system";
import { readFieldValues } from "../records/field-values.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { paidEarlierOf } from "./describe-stamp.ts";

export interface Billing {
  /** Today's profile, with the fees of the recording. */
  readonly profile: Profile & { readonly fees: FeeSchedule };
  /** With its stored price and exemptions. */
  readonly instrument: PresentedInstrument;
  readonly charged: Bill;
  /** Undefined if a tax needs a price that nobody has entered. */
  readonly due: Bill | undefined;
}

/** The fields that follow from a bill. */
export const billFields: readonly string[] = ["fee", "counter-bill"];

const basisSchema = v.object({
  price: v.optional(v.number()),
  exemptions: v.optional(v.array(v.object({ name: v.string(), reason: v.string() }))),
});

/**
 * Undefined if the fee cannot be worked out, and so stays: another system has charged it, the first bill was lost in a
 * restore, or a value that it depends on was erased.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readBilling(context: ReadContext, record: RecordState): Promise<Billing | undefined> {
  const { register, number } = record;
  const [recording] = await context.reader.readSteps(register, number);
  const values = await readFieldValues(context, record);
  const { recorded, "counter-bill": billJson, "counter-basis": basisJson = "{}" } = values;
  if (recording?.parsedStep.name !== "record" || recorded === undefined || billJson === undefined) return undefined;
  if (paidEarlierOf(billJson) !== undefined) return undefined;

  const { fees } = await context.profiles.readParsedAt(register, recording.entry);
  const isErased = (field: string): boolean => Object.hasOwn(values, field) && values[field] === undefined;
  if (fees === undefined || listBilledFields(fees, recorded.slice(0, 10)).some(isErased)) return undefined;

  const profile = { ...(await context.profiles.readParsed(register)), fees };
  const instrument = {
    ...toPresentedInstrument(await readLines(context, record), record.links, values),
    ...parseStoredJson(basisJson, basisSchema, `The price of ${number}`),
  };
  return { profile, instrument, charged: parseBill(billJson), due: findBillFor(profile, instrument) };
}

export function listBilledFields(fees: FeeSchedule, day: string): string[] {
  const conditions = feeTableOn(fees, day).items.flatMap(({ when, unless }) => Object.keys({ ...when, ...unless }));
  return ["pages", "counter-basis", ...conditions];
}

async function readLines(context: ReadContext, record: RecordState): Promise<PresentedInstrument["lines"]> {
  const parties = record.entries.flatMap(({ party }) => party ?? []);
  const findOpening = await (await context.loadSecrets()).decryptAll(parties, undefined, [record]);
  return record.entries.map(({ kind, party }) => ({ role: kind, name: party && findOpening(party)?.value }));
}

/** The order of the lines does not matter. */
export function isSameBill(first: Bill, second: Bill): boolean {
  const keyOf = ({ label, count, amount, price, exemption }: Bill["lines"][number]): string =>
    JSON.stringify([label.en, count, amount, price, exemption?.label.en, exemption?.reason]);
  return first.lines.map(keyOf).sort().join() === second.lines.map(keyOf).sort().join();
}

export function encodeBill(bill: Bill): { readonly fee: string; readonly "counter-bill": string } {
  return { fee: writeMoney({ amount: bill.total, currency: bill.currency }), "counter-bill": JSON.stringify(bill) };
}
