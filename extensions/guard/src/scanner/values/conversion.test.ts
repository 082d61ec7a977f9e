import assert from "node:assert/strict";
import { test } from "node:test";
import { type Comparison, createConversion } from "./conversion.ts";
import type { Dialect } from "./value-type.ts";

const [local, zoned] = ["timestamp without time zone", "timestamp with time zone"];

type Case = readonly [was: string, is: string, earlier: string | null, text: string | null, expected: Comparison];

const cases: Record<Dialect, readonly Case[]> = {
  postgres: [
    ["integer", "numeric(9,2)", "-10", "-10.00", "same"],
    ["integer", "numeric(9,2)", "5.0000", "5.00", "same"],
    ["integer", "numeric(9,2)", "10", "10.50", "changed"],
    ["integer", "bigint", "10", "-10", "changed"],
    ["integer", "bigint", "1", "100", "changed"],
    ["integer", "bigint", "1", null, "changed"],
    ["numeric(9,2)", "numeric(12,4)", "10.50", "10.5000", "same"],
    ["numeric(9,2)", "integer", "10.00", "10", "same"],
    ["numeric(9,2)", "integer", "10.50", "11", "not-checked"],
    ["numeric", "numeric(9,2)", "10.500", "10.50", "same"],
    ["money", "numeric", "-$1,234.50", "-1234.50", "same"],
    ["money", "numeric", "$1,234.50", "1234.51", "changed"],
    ["character(4)", "text", "é𝄞  ", "é𝄞", "same"],
    ["character(4)", "character(6)", "ab  ", "ab    ", "same"],
    ["text", "character(4)", "ab", "ab  ", "same"],
    ["character varying(9)", "text", "10", "10.0", "changed"],
    ["character varying(9)", "text", "ab", "ab ", "changed"],
    ["character varying(9)", "text", "true", "t", "changed"],
    ["character varying(9)", "character varying(3)", "abcd", "abc", "not-checked"],
    ["character varying(9)", "character varying(3)", "abcd", "ab", "changed"],
    ["integer", "text", "7", "007", "changed"],
    ["boolean", "text", "f", "false", "same"],
    ["integer", "boolean", "1", "t", "same"],
    ["integer", "boolean", "2", "t", "not-checked"],
    ["real", "double precision", "0.1", "0.10000000149011612", "same"],
    ["real", "double precision", "1e+06", "1000000", "same"],
    ["real", "double precision", "0.1", "0.100000001", "changed"],
    ["numeric", "double precision", "0.1", "0.10000000149011612", "not-checked"],
    ["bigint", "double precision", "9007199254740993", "9.007199254740992e+15", "not-checked"],
    ["date", local, "2020-01-02", "2020-01-02 00:00:00", "same"],
    ["date", local, "2020-01-02", "2020-01-02 00:00:01", "changed"],
    [local, "date", "2020-01-02 00:00:00", "2020-01-02", "same"],
    [local, "date", "2020-01-02 10:00:00", "2020-01-02", "not-checked"],
    [local, zoned, "2020-01-02 03:04:05.5", "2020-01-02 03:04:05.5+00", "same"],
    [zoned, local, "2020-01-02 03:04:05+00", "2020-01-02 03:04:05", "same"],
    [local, zoned, "2020-01-02 12:00:00.5", "2020-01-02 17:45:00.5+00", "not-checked"],
    [local, zoned, "2020-01-02 12:00:00.5", "2020-01-03 02:00:00.5+00", "not-checked"],
    [local, zoned, "2020-01-02 12:00:00.5", "2020-01-03 02:15:00.5+00", "changed"],
    [local, zoned, "2020-01-02 12:00:00.5", "2020-01-02 12:01:00.5+00", "changed"],
    [local, zoned, "2020-01-02 12:00:00.5", "2020-01-02 13:00:00.6+00", "changed"],
    [local, zoned, "2020-01-02 12:00:00.5", null, "changed"],
    [local, zoned, "1880-01-02 12:00:00", "1880-01-02 17:50:36+00", "not-checked"],
    ["date", zoned, "2020-01-02", "2020-01-02 05:00:00+00", "not-checked"],
    ["date", zoned, "2020-01-02", "2020-01-05 05:00:00+00", "changed"],
    ["integer[]", "bigint[]", "{1}", "{2}", "changed"],
    ["public.grade", "public.mark", "a", "b", "not-checked"],
    ["public.grade", "public.mark", null, null, "same"],
  ],
  mysql: [
    ["datetime", "datetime(6)", "2020-01-02 03:04:05", "2020-01-02 03:04:05.000000", "same"],
    ["datetime", "datetime(6)", "2020-01-02 03:04:05", "2020-01-02 03:04:05.000001", "changed"],
    ["time(2)", "time(3)", "-100:00:00.50", "-100:00:00.500", "same"],
    ["float(9,2)", "decimal(9,2)", "1.100000023841858", "1.10", "same"],
    ["float(9,2)", "decimal(9,2)", "1.100000023841858", "0.00", "changed"],
    ["float", "double", "16777216", "16777217", "changed"],
    ["int(5) unsigned zerofill", "int(10) unsigned", "00042", "42", "same"],
    ["int(11)", "tinyint(4)", "300", "127", "not-checked"],
    ["int(11)", "tinyint(4)", "30", "126", "changed"],
    ["enum('due','paid')", "enum('due','paid','void')", "due", "paid", "changed"],
    ["enum('due','paid')", "enum('paid')", "due", "", "not-checked"],
    ["set('a','b')", "set('b','a')", "a,b", "b,a", "not-checked"],
    ["varchar(9)", "varbinary(9)", "é", "\\xc3a9", "same"],
  ],
  sqlserver: [
    ["int(4,10,0)", "decimal(9,12,2)", "10", "10.00", "same"],
    ["varchar(9,0,0)", "nvarchar(-1,0,0)", "a", "b", "changed"],
    ["date(3,10,0)", "datetime2(8,27,7)", "2020-01-02", "2020-01-02T00:00:00", "same"],
    ["datetime(8,23,3)", "datetime2(8,27,7)", "2020-01-02T00:00:00.003", "2020-01-02T00:00:00.0033333", "not-checked"],
  ],
  sqlite: [
    ["INT", "BIGINT", "1", "2", "changed"],
    ["TEXT", "INTEGER", "007", "7", "not-checked"],
    ["REAL", "TEXT", "42", "42.0", "same"],
  ],
  other: [
    ["long", "currency", "5", "5.0000", "same"],
    ["text(100)", "memo", "a", "b", "changed"],
  ],
};

for (const [dialect, dialectCases] of Object.entries(cases))
  for (const [was, is, earlier, text, expected] of dialectCases)
    test(`${dialect}: the ${was} ${earlier}, which is now the ${is} ${text}, is ${expected}`, () => {
      const conversion = createConversion({ type: was }, { type: is }, dialect as Dialect);
      for (const _ of ["first", "again"])
        assert.equal(
          conversion?.compare(text, (candidate) => candidate === earlier),
          expected,
        );
    });

test("a smaller character set explains only question marks", () => {
  const convert = (from: string, to: string) =>
    createConversion({ type: "text", charset: from }, { type: "text", charset: to }, "mysql");
  const comparisons = ["a?", "ab"].map((text) => convert("utf8mb4", "latin1")?.compare(text, () => false));
  assert.deepEqual([comparisons, convert("latin1", "utf8mb4")], [["not-checked", "changed"], undefined]);
});
