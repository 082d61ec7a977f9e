/** The text of a value of MySQL or MariaDB. It loses nothing, and depends on no setting of the server. */
import { createTableFault, textOfBytes } from "../snapshot.ts";

export interface MysqlColumn {
  readonly name: string;
  /** Without its size, such as `varchar`. */
  readonly dataType: string;
  /** Null for a column that has no text. */
  readonly charset: string | null;
}

const binaryTypePattern = /binary$|blob$|^geom|point$|linestring$|polygon$|^vector$/;

export function quoteIdentifier(name: string): string {
  return `\`${name.replaceAll("`", "``")}\``;
}

/** A text in SQL. It is hexadecimal, so no mode of the server changes how it is read. */
export function toSqlLiteral(text: string): string {
  return `_utf8mb4 x'${Buffer.from(text).toString("hex")}'`;
}

/** The SQL that reads a column. */
export function selectExpressionOf({ name, dataType, charset }: MysqlColumn): string {
  const column = quoteIdentifier(name);
  // The server prints a FLOAT with six digits, and a DOUBLE(M,D) with D decimals.
  if (dataType === "float" || dataType === "double") return `${column} + 0e0`;
  if (dataType === "bit") return `CAST(${column} AS UNSIGNED)`;
  if (charset === null || charset === "binary" || charset.startsWith("utf8")) return column;
  // A byte that its character set does not define would become a question mark. A function gives NULL for a value
  // beyond max_allowed_packet.
  const unicode = `CONVERT(${column} USING utf8mb4)`;
  const isExact = `CAST(CONVERT(${unicode} USING ${quoteIdentifier(charset)}) AS BINARY) = CAST(${column} AS BINARY)`;
  const text = `IF(${isExact}, ${unicode}, CONCAT(${toSqlLiteral("\\x")}, LOWER(HEX(${column}))))`;
  return `COALESCE(${text}, CONCAT('sha256:', SHA2(${column}, 256)))`;
}

/** Turns what `selectExpressionOf` has read into text. Bytes become `\x` and hexadecimal digits. */
export function createTextReader({ dataType }: MysqlColumn): (value: Buffer | null) => string | null {
  const isBytes = binaryTypePattern.test(dataType);
  return (value) => {
    if (value === null) return null;
    return isBytes ? `\\x${value.toString("hex")}` : textOfBytes(value);
  };
}

/** The SQL that tests whether a column may have that text. It may hold for other values too. */
export function mayEqualSql({ name, dataType }: MysqlColumn, text: string): string {
  if (["float", "double", "bit", "json"].includes(dataType)) return "TRUE";
  const [, hex] = /^\\x((?:[0-9a-f]{2})*)$/.exec(text) ?? [];
  if (hex === undefined) return `${quoteIdentifier(name)} = ${toSqlLiteral(text)}`;
  return dataType.endsWith("binary") ? `${quoteIdentifier(name)} = x'${hex}'` : "TRUE";
}

/**
 * The SQL for `column = value`. For a number the value is checked here, since the server would read any word as 0.
 * @throws USAGE
 */
export function equalsSql({ name, dataType }: MysqlColumn, value: string): string {
  if (!/^(\w*int|decimal|float|double|bit|year)$/.test(dataType) || dataType.endsWith("point"))
    return `${quoteIdentifier(name)} = ${toSqlLiteral(value)}`;
  if (/^(true|false|-?\d+(\.\d+)?(e[+-]?\d+)?)$/i.test(value)) return `${quoteIdentifier(name)} = ${value}`;
  throw createTableFault(`"${value}" is no value of the column ${name}, which has numbers.`);
}
