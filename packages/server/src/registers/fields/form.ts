/** Record numbers and values that a new record may not have, because they could not be displayed afterwards. */
import type { Step } from "@attestry/core/register";
import { measureJson } from "../../system/json-shape.ts";
import { isOutlineField, maxOutlineDepth } from "./places.ts";

/** Browsers and proxies resolve these in an address, even when they are escaped (RFC 3986 §5.2.4). */
function isDotSegment(number: string): boolean {
  return number === "." || number === "..";
}

/** The step's own record if it is new, and the successors that it opens. */
export function newNumbersOf({ record, version, change }: Step): string[] {
  return [...(version === 0 ? [record] : []), ...change.flatMap((one) => (one.verb === "open" && one.record) || [])];
}

/** Why these record numbers or values are refused: the end of a sentence. */
export function findFault(
  numbers: readonly string[],
  values: readonly { readonly field: string; readonly value: string }[],
): string | undefined {
  const number = numbers.find(isDotSegment);
  if (number !== undefined) return `the number "${number}" cannot be part of an address; choose another`;
  const isDeep = values.some(({ field, value }) => isOutlineField(field) && measureJson(value).depth > maxOutlineDepth);
  return isDeep ? `its outline is nested deeper than ${maxOutlineDepth} levels` : undefined;
}
