/** Record numbers and values that a new record may not have, because they could not be stored or displayed. */
import type { Step } from "@attestry/core/register";
import { measureJson } from "../../system/json-shape.ts";
import { isOutlineField, maxOutlineDepth } from "./places.ts";

/** Browsers and proxies treat "." and ".." in a URL as path steps, even when they are escaped (RFC 3986 §5.2.4). */
function isDotSegment(number: string): boolean {
  return number === "." || number === "..";
}

/** The step's own record if it is new, and the successors that it opens. */
export function newNumbersOf({ record, version, change }: Step): string[] {
  return [...(version === 0 ? [record] : []), ...change.flatMap((one) => (one.verb === "open" && one.record) || [])];
}

/** The parcels of the records that the step opens. */
export function newParcelsOf({ change }: Step): { readonly number: string }[] {
  return change.flatMap((one) => (one.verb === "open" && one.parcels) || []);
}

/** Why these record numbers or values are refused: the end of a sentence. */
export function findFault(
  numbers: readonly string[],
  values: readonly { readonly field: string; readonly value: string }[],
  parcels: readonly { readonly number: string }[] = [],
): string | undefined {
  // SQL Server takes "Q1 " for "Q1", in keys too. The rule holds on every store, so that a register can move there.
  const padded = [...numbers, ...parcels.map(({ number }) => number)].find((one) => one.endsWith(" "));
  if (padded !== undefined) return `the number "${padded}" ends with a space; remove it`;
  const number = numbers.find(isDotSegment);
  if (number !== undefined) return `the number "${number}" cannot be part of an address; choose another`;
  const isDeep = values.some(({ field, value }) => isOutlineField(field) && measureJson(value).depth > maxOutlineDepth);
  return isDeep ? `its outline is nested deeper than ${maxOutlineDepth} levels` : undefined;
}
