/** What a column's type can hold, from the name that its source gives it. */

/** Whose names of types these are. Access's and those of exports are `other`. */
export type Dialect = "postgres" | "mysql" | "sqlserver" | "sqlite" | "other";

interface NumberRange {
  /** The digits after the point; Infinity if the type does not fix them. */
  readonly scale: number;
  readonly min: number;
  readonly max: number;
}

export interface DecimalType extends NumberRange {
  readonly family: "decimal";
  /** To how many characters it is filled with zeros. */
  readonly width: number;
  /** `currency` is written like `-$1,234.50`. `bits` is read as a number, but converted to text as bytes. */
  readonly notation: "plain" | "currency" | "bits";
}

export interface FloatType extends NumberRange {
  readonly family: "float";
  readonly isSingle: boolean;
}

export interface StringType {
  readonly family: "text" | "bytes";
  /** The length up to which every value fits. */
  readonly capacity: number;
  readonly isPadded: boolean;
}

export interface TimeType {
  readonly family: "time";
  readonly hasDate: boolean;
  /** The digits after the second; -1 if it has no time of day. */
  readonly precision: number;
  /** Whether it is a moment, which a conversion reads in the session's time zone. */
  readonly isZoned: boolean;
}

export type ValueType =
  | DecimalType
  | FloatType
  | StringType
  | TimeType
  | { readonly family: "enum" | "set"; readonly members: readonly string[] }
  | { readonly family: "array"; readonly element: ValueType }
  /** SQLite's types only prefer a kind of value (https://sqlite.org/datatype3.html §3.1). */
  | { readonly family: "affinity"; readonly affinity: "number" | "text" | "none"; readonly isBoolean: boolean }
  /** A `literal`, such as a UUID, keeps its text when it becomes text. */
  | { readonly family: "boolean" | "literal" | "unknown" };

const integerBits = new Map(
  Object.entries({ byte: 9, tinyint: 8, smallint: 16, mediumint: 24, int: 32, integer: 32, long: 32, bigint: 64 }),
);
/** MySQL counts these in bytes, and a character may need four. */
const mysqlCapacities = new Map(
  Object.entries({ tinytext: 63, text: 16_383, mediumtext: 2 ** 22 - 1, tinyblob: 255, blob: 65_535 }),
);
const unbounded = { scale: Infinity, min: -Infinity, max: Infinity };
const plainDecimal = { family: "decimal", width: 0, notation: "plain" } as const;

export function parseValueType(type: string, dialect: Dialect): ValueType {
  if (dialect === "sqlite") return { family: "affinity", affinity: affinityOf(type), isBoolean: /^bool/i.test(type) };
  if (type.endsWith("[]")) return { family: "array", element: parseValueType(type.slice(0, -2), dialect) };
  const [, family, list] = /^(enum|set)\((.*)\)$/s.exec(type) ?? [];
  if (list !== undefined) return { family: family as "enum" | "set", members: list.match(/'(?:[^']|'')*'/g) ?? [] };
  const [, sizeList] = /\(([-\d, ]+)\)/.exec(type) ?? [];
  const name = type.replace(/\([-\d, ]+\)| unsigned| zerofill/g, "");
  const declaredSizes = sizeList?.split(",").map(Number) ?? [];
  const sizes = dialect === "sqlserver" ? sqlServerSizesOf(name, declaredSizes) : declaredSizes;
  if (/^(boolean|yes\/no)$/.test(name) || (name === "bit" && dialect === "sqlserver")) return { family: "boolean" };
  if (/^(uuid|uniqueidentifier|guid|jsonb?|xml)$/.test(name)) return { family: "literal" };
  return (
    parseNumberType(name, sizes, type, dialect) ??
    parseStringType(name, sizes, dialect) ??
    parseTimeType(name, sizes, dialect) ?? { family: "unknown" }
  );
}

function affinityOf(type: string): "number" | "text" | "none" {
  if (/int/i.test(type)) return "number";
  if (/char|clob|text/i.test(type)) return "text";
  return /blob|^$|^any$/i.test(type) ? "none" : "number";
}

/** SQL Server's catalogue gives every type a length in bytes, a precision and a scale. Returns those that SQL names. */
function sqlServerSizesOf(name: string, [bytes = -1, precision = 0, scale = 0]: readonly number[]): number[] {
  if (/^(decimal|numeric)$/.test(name)) return [precision, scale];
  if (/^(time|datetime2)$/.test(name)) return [scale];
  if (!/char|binary/.test(name) || bytes < 0) return [];
  return [name.startsWith("n") ? bytes / 2 : bytes];
}

function parseNumberType(
  name: string,
  [digits, scale]: readonly number[],
  type: string,
  dialect: Dialect,
): DecimalType | FloatType | undefined {
  const isUnsigned = type.includes(" unsigned");
  const width = type.includes(" zerofill") ? (digits ?? 0) + Math.sign(scale ?? 0) : 0;
  const bits = integerBits.get(name);
  if (bits !== undefined) {
    const min = isUnsigned ? 0 : -(2 ** (bits - 1));
    return { ...plainDecimal, width, scale: 0, min, max: 2 ** (isUnsigned ? bits : bits - 1) - 1 };
  }
  if (name === "bit" && dialect === "mysql")
    return { ...plainDecimal, notation: "bits", scale: 0, min: 0, max: 2 ** (digits ?? 1) - 1 };
  if (name === "money" && dialect === "postgres")
    return { ...plainDecimal, ...unbounded, notation: "currency", scale: 2 };
  if (/^(money|smallmoney|currency)$/.test(name)) return { ...plainDecimal, ...unbounded, scale: 4 };
  const max = digits === undefined ? Infinity : (10 ** digits - 1) / 10 ** (scale ?? 0);
  const range = { scale: digits === undefined ? Infinity : (scale ?? 0), min: isUnsigned ? 0 : -max, max };
  if (/^(decimal|numeric)$/.test(name)) return { ...plainDecimal, ...range, width };
  if (!/^(real|single|float|double|double precision)$/.test(name)) return undefined;
  const isSingle = name === "float" ? dialect === "mysql" : !name.startsWith("double");
  return { family: "float", ...range, isSingle };
}

function parseStringType(name: string, [length]: readonly number[], dialect: Dialect): StringType | undefined {
  const capacity = length ?? (dialect === "mysql" ? mysqlCapacities.get(name) : undefined) ?? Infinity;
  const isPadded = /^(n?char|character|bpchar|binary)$/.test(name);
  if (/^(n?(var)?char|character( varying)?|bpchar|(n|tiny|medium|long)?text|memo|(.+\.)?citext)$/.test(name))
    return { family: "text", capacity, isPadded };
  return /^((var)?binary|(tiny|medium|long)?blob|bytea|ole)$/.test(name)
    ? { family: "bytes", capacity, isPadded }
    : undefined;
}

function parseTimeType(name: string, [digits]: readonly number[], dialect: Dialect): TimeType | undefined {
  const local = { family: "time", hasDate: true, isZoned: false } as const;
  if (name === "date") return { ...local, precision: -1 };
  if (name.startsWith("date/time")) return { ...local, precision: name.endsWith("extended") ? 7 : 3 };
  // Its `datetime` counts in 300ths of a second, and its `timestamp` is no time.
  if (dialect === "sqlserver" && !/^(time|datetime2)$/.test(name)) return undefined;
  const precision = digits ?? (dialect === "mysql" ? 0 : 6);
  if (/^time( without time zone)?$/.test(name)) return { ...local, hasDate: false, precision };
  if (/^(datetime2?|timestamp without time zone)$/.test(name)) return { ...local, precision };
  return /^timestamp( with time zone)?$/.test(name) ? { ...local, precision, isZoned: true } : undefined;
}
