/**
 * The texts that a value may have had under its column's earlier type. A stored cell is only a hash, so they are tried
 * one by one. Each is another spelling of the same value: a text that merely rounds to it would hide a forgery.
 */
import { isUtf8 } from "node:buffer";
import type { DecimalType, FloatType, StringType, ValueType } from "./value-type.ts";

const decimalPattern = /^(-?)0*(\d+)(?:\.(\d*?)0*)?(?:e([+-]?\d{1,3}))?$/i;
const booleanSpellings = [
  ["t", "true", "1"],
  ["f", "false", "0"],
];
/** How many zeros a number may have ended with, if its type left that open. */
const maxTrailingZeros = 20;

/** A day, a time of day, or both; the fraction has no trailing zeros. */
export const timePattern: RegExp = /^(\d{4}-\d\d-\d\d)?[ T]?(?:(-?\d{2,3}:\d\d:\d\d)(?:\.(\d*?)0*)?(?:\+00)?)?$/;

/** @param text as the type `to` has it */
export function listEarlierTexts(text: string, from: ValueType, to: ValueType): string[] {
  const values = decode(text, from, to);
  return [...new Set([text, ...values.flatMap((value) => [value, ...respell(value, from, to)])])];
}

/** Takes off what only the new type has put on. */
function decode(text: string, from: ValueType, to: ValueType): string[] {
  if (to.family === "decimal") return [to.notation === "currency" ? text.replace(/[$,]/g, "") : text];
  if (to.family === "text" && to.isPadded) return [trimEnd(text, " ")];
  const isBytes = to.family === "bytes" || (to.family === "affinity" && to.affinity === "none");
  if (!isBytes || from.family === "bytes" || !text.startsWith("\\x")) return [text];
  const bytes = Buffer.from(text.slice(2), "hex");
  const decoded = bytes.toString(isUtf8(bytes) ? "utf8" : "latin1");
  return [to.family === "bytes" && to.isPadded ? trimEnd(decoded, "\0") : decoded];
}

function respell(value: string, from: ValueType, to: ValueType): string[] {
  if ([from, to].some((type) => type.family === "boolean" || (type.family === "affinity" && type.isBoolean)))
    return booleanSpellings.find((spellings) => spellings.includes(value)) ?? [];
  if (from.family === "bytes") return spellBytes(value, to);
  const padded = from.family === "text" && from.isPadded ? [padText(value, from)] : [];
  // In a text, another spelling is another value.
  if (to.family === "text" || to.family === "bytes") return padded;
  if (to.family === "time") return spellTime(value, from);
  if (to.family === "literal") return [...padded, value.toUpperCase(), value.toLowerCase()];
  if (to.family === "affinity") return to.affinity === "text" && value.endsWith(".0") ? [value.slice(0, -2)] : [];
  if (to.family !== "decimal" && to.family !== "float") return padded;
  if (from.family === "float") return spellFloat(Number(value), from, to);
  const numbers = to.family === "float" && to.isSingle ? [value, shortestSingleOf(Number(value))] : [value];
  const texts = numbers.flatMap((number) => spellDecimal(number, from.family === "decimal" ? from : undefined));
  return from.family === "text" && from.isPadded ? texts.flatMap((text) => [text, padText(text, from)]) : texts;
}

function trimEnd(text: string, character: string): string {
  let end = text.length;
  while (text[end - 1] === character) end--;
  return text.slice(0, end);
}

function padText(text: string, { capacity }: StringType): string {
  return Number.isFinite(capacity) ? text + " ".repeat(Math.max(0, capacity - [...text].length)) : text;
}

function spellBytes(value: string, to: ValueType): string[] {
  if (to.family !== "bytes") return [`\\x${Buffer.from(value).toString("hex")}`];
  const texts = [value];
  for (let text = value; to.isPadded && text.endsWith("00");) {
    text = text.slice(0, -2);
    texts.push(text);
  }
  return texts;
}

/** A number's digits before and after the point, without needless zeros or an exponent. */
function parseDecimal(text: string): { sign: string; whole: string; fraction: string } | undefined {
  const [, sign = "", whole, fraction = "", exponent] = decimalPattern.exec(text) ?? [];
  if (whole === undefined) return undefined;
  if (exponent === undefined) return { sign, whole, fraction };
  const point = whole.length + Number(exponent);
  const digits = "0".repeat(Math.max(0, 1 - point)) + (whole + fraction).padEnd(point, "0");
  return parseDecimal(`${sign}${digits.slice(0, Math.max(1, point))}.${digits.slice(Math.max(1, point))}`);
}

/** @param type undefined if the number was text */
function spellDecimal(text: string, type: DecimalType | undefined): string[] {
  const { sign, whole, fraction = "" } = parseDecimal(text) ?? {};
  if (whole === undefined) return [];
  const { scale = Infinity, width = 0, notation } = type ?? {};
  const scales = Number.isFinite(scale)
    ? [scale]
    : Array.from({ length: maxTrailingZeros + 1 }, (_, zeros) => fraction.length + zeros);
  const lead = notation === "currency" ? `$${BigInt(whole).toLocaleString("en-US")}` : whole;
  return scales.map((digits) =>
    `${sign}${lead}.${fraction.padEnd(digits, "0")}`.replace(/\.$/, "").padStart(width, "0"),
  );
}

/** The fewest digits that read as this number in single precision. */
function shortestSingleOf(number: number): string {
  const single = Math.fround(number);
  const digits = [1, 2, 3, 4, 5, 6, 7, 8].find((count) => Math.fround(Number(single.toPrecision(count))) === single);
  return String(Number(single.toPrecision(digits ?? 9)));
}

function spellFloat(number: number, from: FloatType, to: DecimalType | FloatType): string[] {
  if (!Number.isFinite(number)) return [];
  const single = Math.fround(number);
  const shortest = Number(shortestSingleOf(single));
  const rounded = Number(single.toFixed(Math.max(0, Math.min(to.scale, 100))));
  // Only what a conversion makes of a single counts as that single, and not every number near it.
  const isSingle = from.isSingle ? [single, shortest, rounded].includes(number) : to.family === "float" && to.isSingle;
  return (isSingle ? [single, shortest] : [number]).flatMap((value) => {
    const exponential = value.toExponential();
    return [
      ...spellDecimal(exponential, undefined).slice(0, 1),
      exponential.replace("+", ""),
      exponential.replace(/(?<=[+-])\d$/, "0$&"),
      value.toExponential(16).replace(/\d+$/, (exponent) => exponent.padStart(3, "0")),
    ];
  });
}

function spellTime(value: string, from: ValueType): string[] {
  const [match, day, time = "00:00:00", fraction = ""] = timePattern.exec(value) ?? [];
  if (!match) return [];
  const precisions = from.family === "time" ? [0, from.precision] : [0, 3, 6];
  const times = precisions.map((digits) => `${time}.${fraction.padEnd(digits, "0")}`.replace(/\.$/, ""));
  if (day === undefined) return times;
  const texts = times.flatMap((text) => [`${day} ${text}`, `${day} ${text}+00`, `${day}T${text}`]);
  return time === "00:00:00" && fraction === "" ? [day, ...texts] : texts;
}
