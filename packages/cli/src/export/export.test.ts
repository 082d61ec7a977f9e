import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);

test("a new notary's export is complete, and another log never takes over its folder", async () => {
  const first = await run(["export", "out", ...notaryArgs], { home });
  assert.match(first.stdout, /0 records with 0 versions, 0 stored files and 0 cases\.\nThe export is complete/);
  assert.match(readFileSync(join(home, "out/tables/links.csv"), "utf8"), /^\ufeffregister,record,kind,/);
  writeFileSync(join(home, "out/.attestry-export.json"), '{"origin":"other.example/log"}');
  const second = await run(["export", "out", ...notaryArgs], { home });
  assert.equal(second.code, 2);
  assert.match(second.stderr, /holds an export of another log, other\.example\/log/);
});
