import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createTextReader,
  equalsSql,
  type MysqlColumn,
  mayEqualSql,
  quoteIdentifier,
  selectExpressionOf,
} from "./mysql-values.ts";

const column = (dataType: string, charset: string | null = null): MysqlColumn => ({ name: "c", dataType, charset });

test("no name and no text can end its quotes", () => {
  assert.equal(quoteIdentifier("a`b`"), "`a``b```");
  for (const type of ["varchar", "point"]) assert.equal(equalsSql(column(type), "'\\"), "`c` = _utf8mb4 x'275c'");
  assert.equal(mayEqualSql(column("varchar"), "'\\"), "`c` = _utf8mb4 x'275c'");
});

test("a rule on a column of numbers takes only a number, since the server reads any word as 0", () => {
  for (const type of ["tinyint", "int", "decimal", "float", "double", "bit", "year"]) {
    for (const value of ["TRUE", "false", "-1.5e+3"]) assert.equal(equalsSql(column(type), value), `\`c\` = ${value}`);
    for (const value of ["done", "", "1 OR 1", "c + 1"])
      assert.throws(() => equalsSql(column(type), value), { code: "USAGE", data: { scope: "table" } });
  }
});

test("a key is looked up only where the server compares it exactly", () => {
  for (const type of ["float", "double", "bit", "json"]) assert.equal(mayEqualSql(column(type), "1"), "TRUE");
  assert.equal(mayEqualSql(column("varbinary"), "\\x00ff"), "`c` = x'00ff'");
  assert.equal(mayEqualSql(column("varchar"), "\\x00ff"), "TRUE");
});

test("numbers that the server would round, and texts that it would garble, are converted as they are read", () => {
  for (const type of ["float", "double"]) assert.equal(selectExpressionOf(column(type)), "`c` + 0e0");
  assert.equal(selectExpressionOf(column("bit")), "CAST(`c` AS UNSIGNED)");
  for (const charset of [null, "binary", "utf8mb3"])
    assert.equal(selectExpressionOf(column("varchar", charset)), "`c`");
  assert.match(selectExpressionOf(column("varchar", "latin1")), /USING `latin1`.*HEX.*SHA2/);
});

test("bytes, and text that is not UTF-8, are read in hexadecimal", () => {
  for (const type of ["varbinary", "longblob", "geometry", "multipoint", "linestring", "polygon", "vector"])
    assert.equal(createTextReader(column(type))(Buffer.from("A")), "\\x41", type);
  const values = [Buffer.from("é"), Buffer.of(0xff), Buffer.of(), null];
  assert.deepEqual(values.map(createTextReader(column("text"))), ["é", "\\xff", "", null]);
});
