/** What a service costs. The portal and the notary both ask here. Amounts are whole numbers of the smallest unit. */
import { AttestryError } from "../../errors.ts";
import { getOwn } from "./profile-labels.ts";
import type { Bracket, Fee, FeeSchedule, FeeTable, LocalizedText, Rate, Rounding } from "./register-profile.ts";

export interface ClaimedExemption {
  /** Its name in the table. */
  readonly name: string;
  readonly reason: string;
}

export interface FeeQuery {
  /** A step, or a kind of certificate. */
  readonly serviceName: string;
  /** The office's day, like 2026-12-31. */
  readonly day: string;
  readonly pageCount?: number | undefined;
  readonly nameCount?: number | undefined;
  readonly parcelCount?: number | undefined;
  /** How many earlier instruments it names. */
  readonly referenceCount?: number | undefined;
  /** By field. */
  readonly fieldValues?: Readonly<Record<string, string>> | undefined;
  /** What a rate is charged on: the price of a sale, or the amount of a loan. */
  readonly price?: number | undefined;
  readonly exemptions?: readonly ClaimedExemption[] | undefined;
}

export interface BillLine {
  readonly label: LocalizedText;
  readonly count: number;
  /** For all of `count`. */
  readonly amount: number;
  /** For a tax: what it was charged on. */
  readonly price?: number | undefined;
  /** Why its amount is 0. */
  readonly exemption?: { readonly label: LocalizedText; readonly reason: string } | undefined;
}

export interface Bill {
  readonly currency: string;
  readonly lines: readonly BillLine[];
  readonly total: number;
}

/** The table that is in force on that day. */
export function feeTableOn(fees: FeeSchedule, day: string): FeeTable {
  return fees.later?.findLast(({ from }) => from <= day) ?? fees;
}

/** The fees that the service and the fields' values call for, whatever the pages, names and price. */
export function listApplicableFees(fees: FeeSchedule, { serviceName, day, fieldValues = {} }: FeeQuery): Fee[] {
  const hasValue = ([field, values]: [string, readonly string[]]): boolean =>
    values.includes(String(fieldValues[field]).toLowerCase());
  return feeTableOn(fees, day).items.filter(
    ({ for: services, when, unless = {} }) =>
      services.includes(serviceName) && Object.entries(when).every(hasValue) && !Object.entries(unless).some(hasValue),
  );
}

/** @throws MALFORMED_REQUEST with the `day`, and the fault `price`, `exemption` or `exemption_reason` */
export function calculateFees(fees: FeeSchedule, query: FeeQuery): Bill {
  const {
    day,
    pageCount = 0,
    nameCount = 0,
    parcelCount = 0,
    referenceCount = 0,
    price,
    exemptions: claims = [],
  } = query;
  const counts = { page: pageCount, name: nameCount, parcel: parcelCount, reference: referenceCount };
  const feeError = (message: string, fault: string): AttestryError =>
    new AttestryError("MALFORMED_REQUEST", message, { data: { fault, day } });
  const items = listApplicableFees(fees, query);
  for (const { name, reason } of claims) {
    if (!items.some(({ waivedBy }) => waivedBy?.includes(name)))
      throw feeError(`No fee of this document has the exemption "${name}". Leave it out.`, "exemption");
    if (reason.trim() === "") throw feeError("An exemption needs a reason.", "exemption_reason");
  }
  const { exemptions: exemptionLabels } = feeTableOn(fees, day);

  function toLine({ label, amount, per, after, rate, waivedBy }: Fee): BillLine {
    const count = per === undefined ? 1 : counts[per] - after;
    const claim = claims.find(({ name }) => waivedBy?.includes(name));
    if (claim !== undefined) {
      const exemptionLabel = getOwn(exemptionLabels, claim.name) ?? { en: claim.name };
      return { label, count, amount: 0, exemption: { label: exemptionLabel, reason: claim.reason.trim() } };
    }
    if (rate === undefined) return { label, count, amount: count * amount };
    if (price === undefined) throw feeError(`"${label.en}" depends on the price. Give it, or an exemption.`, "price");
    return { label, count, amount: calculateTax(rate, BigInt(price)), price };
  }

  const isTaxed = items.some((item) => item.rate !== undefined && toLine(item).amount > 0);
  const lines = items
    .filter(({ ifTaxed = isTaxed }) => ifTaxed === isTaxed)
    .map(toLine)
    .filter(({ count }) => count > 0);
  const total = lines.reduce((sum, { amount }) => sum + amount, 0);
  if (!Number.isSafeInteger(total)) throw feeError("The price is too large. Check it.", "price");
  return { currency: fees.currency, lines, total };
}

/** A percentage has at most six decimals, so it is a whole number of these parts of one. */
const percentDenominator = 100_000_000n;

function calculateTax({ unit, rounding, marginal, brackets }: Rate, price: bigint): number {
  const denominator = unit === undefined ? percentDenominator : BigInt(unit);
  const numeratorOf = ({ amount, percent = 0 }: Bracket): bigint => BigInt(amount ?? Math.round(percent * 1e6));
  const base = unit === undefined ? price : divide(price, denominator, rounding) * denominator;
  let product = 0n;
  let taxedPart = 0n;
  for (const bracket of brackets) {
    if (bracket.upTo === undefined || (marginal ? base : price) <= bracket.upTo) {
      product += (base - taxedPart) * numeratorOf(bracket);
      break;
    }
    if (!marginal) continue;
    product += (BigInt(bracket.upTo) - taxedPart) * numeratorOf(bracket);
    taxedPart = BigInt(bracket.upTo);
  }
  return Number(divide(product, denominator, unit === undefined ? rounding : "nearest"));
}

function divide(dividend: bigint, divisor: bigint, rounding: Rounding): bigint {
  return (dividend + { up: divisor - 1n, nearest: divisor / 2n, down: 0n }[rounding]) / divisor;
}
