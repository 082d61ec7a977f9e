/**
 * Finds record numbers and values that a step or import must not have: the rules forbid them, or they could not be
 * stored or shown.
 */

import { decodeBase64Url, tidyText } from "@attestry/core";
import type { RegisterValue } from "@attestry/core/client";
import { removedValue } from "@attestry/core/internal/register";
import {
  describeFieldProblem,
  fieldDigest,
  findFieldProblem,
  type Rules,
  type Step,
  valuesIn,
} from "@attestry/core/register";
import { measureJson } from "@attestry/platform/internal/system";
import { isOutlineField, maxOutlineDepth } from "./place-fields.ts";

/** Browsers and proxies treat "." and ".." in a URL as path steps, even when they are escaped (RFC 3986 §5.2.4). */
function isDotSegment(number: string): boolean {
  return number === "." || number === "..";
}

/** The step's own record if it is new, and the successors that it opens. */
export function newNumbersOf({ record, version, change }: Step): string[] {
  return [
    ...(version === 0 ? [record] : []),
    ...change.flatMap((operation) => (operation.verb === "open" && operation.record) || []),
  ];
}

/**
 * Returns why these record numbers or values are refused, as a clause for an error message; undefined if they are
 * valid.
 */
export function findStorageFault(
  numbers: readonly string[],
  values: readonly { readonly field: string; readonly value: string }[],
  parcels: readonly { readonly number: string }[] = [],
): string | undefined {
  // SQL Server treats "Q1 " and "Q1" as equal, even in keys. Trailing spaces are refused on every database, so that a
  // register can be moved to SQL Server.
  const paddedNumber = [...numbers, ...parcels.map(({ number }) => number)].find((candidate) =>
    candidate.endsWith(" "),
  );
  if (paddedNumber !== undefined) return `the number "${paddedNumber}" ends with a space; remove it`;
  const number = numbers.find(isDotSegment);
  if (number !== undefined) return `the number "${number}" cannot be part of an address; choose another`;
  const isDeep = values.some(({ field, value }) => isOutlineField(field) && measureJson(value).depth > maxOutlineDepth);
  return isDeep ? `its outline is nested deeper than ${maxOutlineDepth} levels` : undefined;
}

/** Returns why an imported value breaks its field's rule, as a clause for an error message. */
export function findImportedFault(
  rules: Rules,
  fields: Readonly<Record<string, string>>,
  now: number,
  timeZone: string | undefined,
): Readonly<Record<"field" | "problem" | "why", string>> | undefined {
  for (const [name, rule] of Object.entries(rules.fields)) {
    const problem = Object.hasOwn(fields, name) && findFieldProblem(rule, tidyText(fields[name] ?? ""), now, timeZone);
    if (problem) return { field: name, problem, why: `its ${name} ${describeFieldProblem(rule, problem)}` };
  }
  return undefined;
}

/**
 * Returns why a value of the step breaks its field's rule, as a clause for an error message. The value of a field that
 * has a rule must be supplied, since a hash alone cannot be checked.
 */
export function findFieldFault(
  { fields }: Rules,
  { change }: Step,
  values: readonly RegisterValue[],
  now: number,
  timeZone: string | undefined,
): string | undefined {
  // The rules would check only that the step may set the field.
  if (change.some((item) => item.verb === "set" && item.field !== undefined && item.ranks !== undefined))
    return "one change sets both a field and the order of the charges; make two changes of it";

  for (const { of, name, digest } of valuesIn(change)) {
    const rule = of === "field" ? fields[name] : undefined;
    if (rule === undefined) continue;
    const suppliedValue = values.find(
      ({ salt, field, value }) => field === name && fieldDigest(decodeBase64Url(salt), field, value) === digest,
    );
    if (suppliedValue === undefined) return `the value of "${name}" did not come with it`;
    if (suppliedValue.value === removedValue && rule.required.length > 0)
      return `"${name}" is required, and cannot be removed`;
    if (suppliedValue.value === removedValue) continue;
    const problem = findFieldProblem(rule, suppliedValue.value, now, timeZone);
    if (problem !== undefined) return `"${name}" ${describeFieldProblem(rule, problem)}`;
  }
  return undefined;
}
