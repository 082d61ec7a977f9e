/** Reads and writes a mapping as JSON. */
import { AttestryError } from "@attestry/core";
import { type DayOrder, dayOrders } from "./dates.ts";
import { type Mapping, type Part, parts, type Source, waysWithDoubt } from "./mapping.ts";

const otherMembers = ["furtherHolders", "holderSeparator", "doubtfulNames", "inForce"];

/** Parses the text of a mapping file (JSON). @throws USAGE_FILE */
export function parseMapping(text: string, path: string): Mapping {
  const refuse = (what: string): never => {
    throw new AttestryError("USAGE_FILE", `${path}: ${what}`, { data: { path } });
  };
  const readSource = (value: unknown, name: string): Source => {
    if (typeof value === "string") return [value];
    if (isTexts(value)) return value;
    if (isObject(value) && typeof value["text"] === "string" && Object.keys(value).length === 1)
      return { text: value["text"] };
    const date = isObject(value) ? value["date"] : undefined;
    if (isObject(value) && (typeof date === "string" || (isTexts(date) && date.length === 3))) {
      const { order, otherwise } = value;
      if (otherwise !== undefined && (typeof otherwise !== "string" || otherwise === ""))
        return refuse(`"otherwise" must be the name of a field, such as "${name} as written".`);
      if (order === undefined || dayOrders.includes(order as DayOrder))
        return { date, order: order as DayOrder, ...(otherwise !== undefined && { otherwise }) };
      refuse(`"${name}" has the order "${String(order)}". The orders are ${dayOrders.join(" and ")}.`);
    }
    return refuse(
      `"${name}" must be a column's name, a list of them, {"text": "the same for all rows"}, or {"date": "a column of days"}.`,
    );
  };
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch {
    refuse("It is not JSON. A dry run without a mapping proposes one."); // harmless: reported
  }
  if (!isObject(file)) return refuse("It must be one JSON object.");
  const { fields = {}, furtherHolders, holderSeparator, doubtfulNames, inForce, ...given } = file;
  const unknown = Object.keys(given).find((name) => !parts.includes(name as Part));
  if (unknown !== undefined)
    refuse(
      `There is no "${unknown}" to map. The parts are ${[...parts, ...otherMembers].join(", ")}, and fields for all else.`,
    );
  if (given["number"] === undefined) refuse(`It does not say which column has the "number".`);
  for (const name of ["jointHolders", "ignore"])
    if (isObject(given[name])) refuse(`"${name}" must be a list of columns.`);
  if (furtherHolders !== undefined && !(Array.isArray(furtherHolders) && furtherHolders.every(isFurtherHolder)))
    return refuse(`"furtherHolders" must be a list like [{"holder": "OWNER2", "share": "PCT2"}].`);
  if (holderSeparator !== undefined && (typeof holderSeparator !== "string" || holderSeparator === ""))
    return refuse(`"holderSeparator" must be a text such as ";".`);
  const way = waysWithDoubt.find((one) => one === doubtfulNames);
  if (doubtfulNames !== way) refuse(`"doubtfulNames" must be "${waysWithDoubt.join('" or "')}".`);
  if (inForce !== undefined && !(isTexts(inForce) && given["state"] !== undefined))
    return refuse(`"inForce" must list texts of the column "state", as in "state": "STATUS", "inForce": ["A"].`);
  if (!isObject(fields)) return refuse(`"fields" must be an object.`);
  const sources = (from: Readonly<Record<string, unknown>>): Record<string, Source> =>
    Object.fromEntries(Object.entries(from).map(([name, value]) => [name, readSource(value, name)]));
  const { number, ...others } = given;
  const rowPrefix = isObject(number) ? number["row"] : undefined;
  if (rowPrefix !== undefined && typeof rowPrefix !== "string")
    return refuse(`"row" must be the text before each row's number, as in "number": {"row": "B-"}.`);
  const kept = Object.values(sources(fields)).flatMap((source) => ("date" in source && source.otherwise) || []);
  const twice = kept.find((name, at) => name in fields || kept.indexOf(name) < at);
  if (twice !== undefined) refuse(`"otherwise" must name a field of its own, but "${twice}" is in use.`);
  // A proposal that found no column has an empty list. Each row is then refused with the ways to number it.
  const isOpen = Array.isArray(number) && number.length === 0;
  return {
    ...(rowPrefix === undefined ? { number: isOpen ? [] : readSource(number, "number") } : { number: [], rowPrefix }),
    ...sources(others),
    ...(furtherHolders && { furtherHolders: furtherHolders.map((one) => sources(one) as { holder: Source }) }),
    ...(holderSeparator !== undefined && { holderSeparator }),
    ...(way && { doubtfulNames: way }),
    ...(inForce && { inForce }),
    fields: sources(fields),
  };
}

function isTexts(value: unknown): value is string[] {
  return Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === "string");
}

function isFurtherHolder(value: unknown): value is Readonly<Record<string, unknown>> {
  return isObject(value) && "holder" in value && Object.keys(value).every((name) => /^(holder|share)$/.test(name));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Converts a mapping to its form in a mapping file, where a single column is just its name. */
export function mappingJson({
  fields,
  furtherHolders,
  inForce,
  ignore,
  rowPrefix,
  isOwn: _,
  ...rest
}: Mapping): object {
  const write = (sources: object): object =>
    Object.fromEntries(
      Object.entries(sources).map(([name, source]) => [
        name,
        Array.isArray(source) && source.length === 1 ? source[0] : source,
      ]),
    );
  return {
    ...write(rest),
    ...(rowPrefix !== undefined && { number: { row: rowPrefix } }),
    ...(furtherHolders && { furtherHolders: furtherHolders.map(write) }),
    ...(inForce && { inForce }),
    ...(ignore && { ignore }),
    ...(fields && { fields: write(fields) }),
  };
}
