import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { AttestryError, errorCatalogue } from "./errors.ts";
import { refusals, waits } from "./register/refusal-reasons.ts";

const page = readFileSync(join(import.meta.dirname, "../../../docs/reference/errors.md"), "utf8");

test("docs/reference/errors.md describes every code as the catalogue does, and no other code", () => {
  const rows = [...page.matchAll(/^\| `([A-Z_0-9]+)` \| (\d+) \| (yes|no) \| (\d) \| (.+) \|$/gm)];
  const written = Object.fromEntries(
    rows.map(([, code, status, retry, exit, meaning]) => [
      code,
      { status: Number(status), retry: retry === "yes", exit: Number(exit), meaning },
    ]),
  );
  assert.deepEqual(written, { ...errorCatalogue });
});

test("docs/reference/errors.md lists every reason of a register's decision with its meaning, and no others", () => {
  const rows = [...page.matchAll(/^\| `([A-Z_]+)` \| ([^|]+) \|$/gm)];
  assert.deepEqual(Object.fromEntries(rows.map(([, code, meaning]) => [code, meaning])), { ...refusals, ...waits });
});

test("an error without a message of its own says what its code means", () => {
  assert.equal(new AttestryError("NOT_FOUND").message, errorCatalogue.NOT_FOUND.meaning);
});
