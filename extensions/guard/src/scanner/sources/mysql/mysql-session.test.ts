import assert from "node:assert/strict";
import { test } from "node:test";
import { createTableFault, isTableFault } from "../snapshot.ts";
import { translateMysqlError } from "./mysql-session.ts";

const failure = (members: object): Error => Object.assign(new Error("no"), { sqlState: "42000", ...members });

for (const [what, errors, code, isOfTable, message] of [
  [
    "a refused login",
    [{ errno: 1044 }, { errno: 1049 }, { errno: 1698 }, { sqlState: "28000" }],
    "USAGE",
    false,
    /refuses the login/,
  ],
  [
    "a lost connection",
    [{ sqlState: undefined }, { fatal: true }, { sqlState: "08S01" }, { sqlState: "70100" }],
    "UNAVAILABLE_STORAGE",
    false,
    /was lost/,
  ],
  ["a missing grant", [{ errno: 1142 }, { errno: 1143 }, { errno: 1227 }], "USAGE", true, /GRANT SELECT/],
  ["another error of a statement", [{ errno: 1412 }], "USAGE", true, /scan again/],
] as const)
  test(`${what} ${isOfTable ? "is one table's fault" : "ends the scan"}`, () => {
    for (const members of errors) {
      const error = translateMysqlError(failure(members), "deeds");
      assert.deepEqual([error.code, isTableFault(error)], [code, isOfTable], JSON.stringify(members));
      assert.match(error.message, message);
    }
  });

test("an error outside a table ends the scan, and the guard's own errors stay as they are", () => {
  assert.equal(translateMysqlError(failure({ errno: 1142 })).code, "UNAVAILABLE_STORAGE");
  const own = createTableFault("No such value.");
  assert.equal(translateMysqlError(own), own);
});
