/** The types of Access, and the text of their values. */
import { msPerDay } from "@attestry/core/internal/units";

export interface AccessType {
  readonly name: string;
  /** The type as which the library reads it, if its own reader loses something or changes the file's bytes. */
  readonly readAsType?: number;
  readonly format?: (value: never) => string;
  /** How Access compares it, if not by its text. */
  readonly comparisonKind?: "number" | "boolean" | "time" | "text";
}

const doubleType = 7;
const binaryType = 9;
const bigIntegerType = 19;
const formatHex = (bytes: Buffer): string => `\\x${bytes.toString("hex")}`;
const formatTime = (time: number): string => new Date(time).toISOString().replace("T", " ").slice(0, -1);

/** Ten-thousandths. */
function formatCurrency(value: bigint): string {
  const digits = String(value < 0n ? -value : value).padStart(5, "0");
  return `${value < 0n ? "-" : ""}${digits.slice(0, -4)}.${digits.slice(-4)}`;
}

/** Days since 30 December 1899. Before that day, too, the fraction counts forward from midnight. */
function formatDateTime(days: number): string {
  const time = Date.UTC(1899, 11, 30) + Math.trunc(days) * msPerDay + Math.round(Math.abs(days % 1) * msPerDay);
  return Math.abs(time) <= 8e15 ? formatTime(time).replace(/\.000$/, "") : String(days);
}

/** Digits: days since the year 1, and seconds with seven decimals. */
function formatExtendedDateTime(bytes: Buffer): string {
  const [, days, seconds, fraction] = /^0{12}(\d{7}):0{7}(\d{5})(\d{7}):/.exec(bytes.toString("latin1")) ?? [];
  if (fraction === undefined) return formatHex(bytes);
  const time = Date.parse("0001-01-01T00:00Z") + Number(days) * msPerDay + Number(seconds) * 1000;
  return `${formatTime(time).slice(0, -3)}${fraction}`;
}

function formatGuid(bytes: Buffer): string {
  const part = (from: number, to: number): Buffer => Buffer.from(bytes.subarray(from, to));
  const parts = [part(0, 4).reverse(), part(4, 6).reverse(), part(6, 8).reverse(), part(8, 10), part(10, 16)];
  return parts.map((group) => group.toString("hex")).join("-");
}

const formatText = (value: string): string => (value.isWellFormed() ? value : formatHex(Buffer.from(value, "utf16le")));

/** By their codes. Attachments and lists of values (18) are in hidden tables, and are not read. */
export const accessTypes: Readonly<Record<number, AccessType>> = {
  0: { name: "calculated", readAsType: binaryType, format: formatHex },
  1: { name: "yes/no", comparisonKind: "boolean" },
  2: { name: "byte", comparisonKind: "number" },
  3: { name: "integer", comparisonKind: "number" },
  4: { name: "long", comparisonKind: "number" },
  5: { name: "currency", comparisonKind: "number", readAsType: bigIntegerType, format: formatCurrency },
  6: { name: "single", comparisonKind: "number" },
  7: { name: "double", comparisonKind: "number" },
  8: { name: "date/time", comparisonKind: "time", readAsType: doubleType, format: formatDateTime },
  9: { name: "binary", format: formatHex },
  10: { name: "text", comparisonKind: "text", format: formatText },
  11: { name: "ole", format: formatHex },
  12: { name: "memo", comparisonKind: "text", format: formatText },
  15: { name: "guid", comparisonKind: "text", readAsType: binaryType, format: formatGuid },
  16: { name: "decimal", comparisonKind: "number" },
  19: { name: "bigint", comparisonKind: "number" },
  20: { name: "date/time extended", comparisonKind: "time", readAsType: binaryType, format: formatExtendedDateTime },
};

/** The code as which the library is to read a type. One that is not read must not make it refuse the table. */
export function readTypeOf(code: number): number | undefined {
  return accessTypes[code] === undefined ? binaryType : accessTypes[code].readAsType;
}

/** A form of a text that is the same for values that Access finds equal. Undefined if it is no value of the type. */
export function toComparable({ comparisonKind }: AccessType, value: string): string | undefined {
  if (comparisonKind === "text") return value.trimEnd().toLowerCase();
  if (comparisonKind === "boolean") {
    if (/^(true|yes|-1)$/i.test(value)) return "1";
    return /^(false|no|0)$/i.test(value) ? "0" : undefined;
  }
  if (comparisonKind === "time") {
    const [, date, time = "00:00", seconds = ":00", fraction = ""] =
      /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d)(:\d\d)?(\.\d+)?)?$/.exec(value) ?? [];
    return date && `${date} ${time}${seconds}${fraction.replace(/\.?0*$/, "")}`;
  }
  if (comparisonKind !== "number") return value;
  const [, sign, whole, fraction = ""] = /^(-?)0*(\d+)(\.\d+)?$/.exec(value) ?? [];
  return whole && `${sign}${whole}${fraction.replace(/\.?0*$/, "")}`;
}
