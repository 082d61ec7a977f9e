import assert from "node:assert/strict";
import { test } from "node:test";
import { postgresErrors } from "../postgres/postgres-errors.ts";
import { isTooWideError } from "../sql/column-widths.ts";
import { mayHaveExecuted, sqlServerErrors } from "../sqlserver/sqlserver-errors.ts";

const fromSqlServer = (number: number) => Object.assign(new Error("no"), { number });
const fromPostgres = (code: string) => Object.assign(new Error("no"), { code });

test("a full log, a full database, a missing right and a lock each have their own message, with the cure", () => {
  for (const [number, sqlState, message] of [
    [9002, undefined, /transaction log is full.*back that log up/],
    [40544, "53100", /database is full.*enlarge/],
    [1105, undefined, /database is full/],
    [229, "42501", /lacks a privilege.*attestry grant/],
    [1222, "55P03", /locked.*end that session/],
    [3906, "25006", /read-only.*primary/],
    [334, undefined, /trigger.*attestry audit/],
    [40613, "57P03", /cannot be reached/],
  ] as const) {
    const errors = [sqlServerErrors.translate(fromSqlServer(number))];
    if (sqlState !== undefined) errors.push(postgresErrors.translate(fromPostgres(sqlState)));
    for (const error of errors) {
      assert.equal(error.code, "UNAVAILABLE_STORAGE");
      assert.match(error.message, message);
    }
  }
});

test("a start tells the same reasons apart", () => {
  const openErrorOf = (number: number) =>
    sqlServerErrors.translateOpen(sqlServerErrors.translate(fromSqlServer(number)));
  assert.match(openErrorOf(9002).message, /transaction log is full/);
  assert.equal(openErrorOf(229).code, "USAGE");
  assert.match(openErrorOf(18452).message, /Windows login/);
});

test("a value that is too wide for its column or index is a definite refusal, and not an outage", () => {
  for (const number of [1946, 2628, 8152]) {
    const error = sqlServerErrors.translate(fromSqlServer(number));
    assert.ok(isTooWideError(error) && !mayHaveExecuted(error), String(number));
  }
  assert.ok(isTooWideError(postgresErrors.translate(fromPostgres("22001"))));
  assert.ok(!isTooWideError(sqlServerErrors.translate(fromSqlServer(102))));
});
