/**
 * Compares a value with its earlier one, after its column got another type. A difference is a change only if the
 * conversion is known to lose nothing. Otherwise, as for every pair of types that is unknown here, it is not checked.
 */
import { listEarlierTexts, timePattern } from "./earlier-texts.ts";
import { type DecimalType, type Dialect, type FloatType, parseValueType, type ValueType } from "./value-type.ts";

export type Comparison = "same" | "changed" | "not-checked";

export interface ColumnType {
  readonly type: string;
  /** MySQL only: the character set of a text. */
  readonly charset?: string | null | undefined;
}

export interface Conversion {
  /** The texts that the value may have had before, its present one first. */
  listEarlierTexts(text: string): string[];
  /** Whether a value that was only converted to this one certainly had one of those texts. */
  isReversible(text: string | null): boolean;
  /** @param wasText whether the earlier value had that text */
  compare(text: string | null, wasText: (text: string | null) => boolean): Comparison;
}

/** @returns undefined if the type is the same */
export function createConversion(before: ColumnType, after: ColumnType, dialect: Dialect): Conversion | undefined {
  const mayLackCharacters =
    Boolean(before.charset && after.charset) && before.charset !== after.charset && after.charset !== "utf8mb4";
  if (before.type === after.type && !mayLackCharacters) return undefined;
  const from = parseValueType(before.type, dialect);
  const to = parseValueType(after.type, dialect);
  const earlierTextsOf = (text: string): string[] => listEarlierTexts(text, from, to);
  // A server that is not strict writes a question mark for a character that the new set lacks.
  const isReversible = (text: string | null): boolean =>
    !(mayLackCharacters && text?.includes("?")) && (before.type === after.type || losesNothing(from, to, text));
  const isOnlyRezoned =
    from.family === "time" && to.family === "time" && losesNothing(from, { ...to, isZoned: from.isZoned }, null);
  // The stream may have written a cell while its column had yet another scale, between two migrations.
  const anyScale = from.family === "decimal" ? { ...from, scale: Infinity } : undefined;
  const mayBeShifted = createZoneTest();
  return {
    listEarlierTexts: earlierTextsOf,
    isReversible,
    compare(text, wasText) {
      const wasValue = (value: string): boolean =>
        earlierTextsOf(value).some(wasText) ||
        (anyScale !== undefined && listEarlierTexts(value, anyScale, to).some(wasText));
      if (text === null ? wasText(null) : wasValue(text)) return "same";
      const isChanged = isReversible(text) || (isOnlyRezoned && !mayBeShifted(text, wasValue));
      return isChanged ? "changed" : "not-checked";
    },
  };
}

/** @param text the value after the conversion, which shows whether it was cut to fit */
function losesNothing(from: ValueType, to: ValueType, text: string | null): boolean {
  switch (to.family) {
    case "decimal":
    case "float":
      if (from.family === "boolean") return true;
      return (from.family === "decimal" || from.family === "float") && keepsNumber(from, to, text);
    case "text":
      if (from.family === "text" && from.capacity <= to.capacity) return from.isPadded || !to.isPadded;
      if (to.isPadded && from.family === "text") return false;
      return keepsText(from) && [...(text ?? "")].length < to.capacity;
    case "bytes":
      if (from.family !== "bytes") return false;
      return from.capacity <= to.capacity || (text?.length ?? 0) / 2 - 1 < to.capacity;
    case "time":
      return (
        from.family === "time" &&
        from.hasDate === to.hasDate &&
        from.isZoned === to.isZoned &&
        from.precision <= to.precision
      );
    case "enum":
      return from.family === "enum" && from.members.every((member) => to.members.includes(member));
    case "set":
      // A set's text lists its members in the type's order.
      return (
        from.family === "set" &&
        to.members.filter((member) => from.members.includes(member)).join() === from.members.join()
      );
    case "array":
      return from.family === "array" && keepsElements(from.element, to.element);
    case "affinity":
      return from.family === "affinity" && keepsSqliteValue(from.affinity, to.affinity, text ?? "");
    default:
      return false;
  }
}

function keepsNumber(from: DecimalType | FloatType, to: DecimalType | FloatType, text: string | null): boolean {
  if (to.scale < from.scale || (to.family === "decimal" && to.notation === "bits")) return false;
  const value = Number(text?.replace(/[$,]/g, "") ?? Number.NaN);
  // A server that is not strict puts a number that does not fit at the end of the range, which a float may just miss.
  const margin = to.family === "float" ? 1 - 2 ** -22 : 1;
  if ((to.max < from.max && value >= to.max * margin) || (to.min > from.min && value <= to.min * margin)) return false;
  if (from.family === "float")
    return to.family === "float"
      ? from.isSingle || !to.isSingle
      : Number.isFinite(from.scale) && hasDigits(value, to.scale, 15);
  return to.family === "decimal" || hasDigits(value, from.scale, to.isSingle ? 6 : 15);
}

/** Whether a number with that scale has at most that many digits. */
function hasDigits(value: number, scale: number, digits: number): boolean {
  return Number.isFinite(scale) && !(Math.abs(value) * 10 ** scale >= 10 ** digits);
}

/** Whether the text that a value becomes is its own, in any session. */
function keepsText(from: ValueType): boolean {
  if (from.family === "decimal") return from.notation === "plain";
  return ["text", "enum", "set", "boolean", "literal"].includes(from.family);
}

function keepsElements(from: ValueType, to: ValueType): boolean {
  if (from.family === "decimal" && to.family === "decimal")
    return from.notation === to.notation && (from.scale === to.scale || to.scale === Infinity);
  return (
    from.family === "text" && to.family === "text" && !from.isPadded && !to.isPadded && from.capacity <= to.capacity
  );
}

/** Text that reads as a number loses its spelling, a fraction that becomes text its last digits, and so may a huge number. */
function keepsSqliteValue(from: string, to: string, text: string): boolean {
  const value = text.trim() === "" ? Number.NaN : Number(text);
  if (to === "none" || (from === "text" && to === "text") || (Number.isNaN(value) && !/^-?Inf$/.test(text)))
    return true;
  if (to === "text") return /^-?\d+$/.test(text);
  return from === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
}

/** Returns a test whether some time zone moves a time to the earlier one. */
function createZoneTest(): (text: string | null, wasValue: (text: string) => boolean) => boolean {
  const offsetsMs = Array.from({ length: 113 }, (_, index) => (index - 56) * 900_000);
  return (text, wasValue) => {
    if (text === null) return false;
    const [, day, time = "00:00:00", fraction = ""] = timePattern.exec(text) ?? [];
    const timeMs = Date.parse(`${day}T${time}Z`);
    // Until 1980 some zones were no multiple of a quarter of an hour. MySQL writes a time out of range as zero.
    if (!(timeMs >= Date.UTC(1980, 0))) return true;
    const shift = (offsetMs: number): string => `${new Date(timeMs + offsetMs).toISOString().slice(0, 19)}.${fraction}`;
    const index = offsetsMs.findIndex((offsetMs) => wasValue(shift(offsetMs)));
    if (index > 0) offsetsMs.unshift(...offsetsMs.splice(index, 1)); // the next row is probably in the same zone
    return index >= 0;
  };
}
