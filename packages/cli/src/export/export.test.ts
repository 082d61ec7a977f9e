import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startSuite } from "../../test-kit/program.ts";
import { createOutput } from "../terminal/output.ts";
import { createProgress } from "../terminal/progress.ts";
import { connectExportSource, type ExportSource } from "./export-source.ts";
import { writeExport } from "./write-export.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

test("a new notary's export is complete, and another log never takes over its folder", async () => {
  const first = await run(["export", "out", ...notaryArgs], { home });
  assert.match(first.stdout, /0 records with 0 versions, 0 stored files and 0 cases\.\nThe export is complete/);
  assert.match(readFileSync(join(home, "out/tables/links.csv"), "utf8"), /^\ufeffregister,record,kind,/);
  writeFileSync(join(home, "out/.attestry-export.json"), '{"origin":"other.example/log"}');
  const second = await run(["export", "out", ...notaryArgs], { home });
  assert.equal(second.code, 2);
  assert.match(second.stderr, /contains an export of another log, other\.example\/log/);
});

test("files that the signed summary does not list are refused, and an earlier export stays as it is", async () => {
  const folder = join(home, "kept");
  const source = await connectExportSource({ server: notary.url, data: notary.data }, createOutput(false));
  const progress = createProgress("", false);
  await writeExport(folder, source, progress);
  const paths = ["README.html", "export.json", "export.json.proof", "inventory.jsonl", "tables/links.csv"];
  const readAll = (): Buffer[] => paths.map((path) => readFileSync(join(folder, path)));
  const before = readAll();
  const forgedParts = ["tables/links.csv", "vault/added.pdf"].map((path) => ({
    line: JSON.stringify({ path, size: 6, sha256: hash("sha256", "forged") }),
    content: btoa("forged"),
  }));
  const readPage: ExportSource["readPage"] = async (cursor, isResuming) => {
    const page = await source.readPage(cursor, isResuming);
    return { ...page, parts: [...page.parts, ...forgedParts] };
  };
  await assert.rejects(
    writeExport(folder, { ...source, readPage }, progress),
    /not those that its signed summary lists/,
  );
  assert.deepEqual(readAll(), before);
  assert.equal((await writeExport(folder, source, progress)).problemCount, 0);
  assert.deepEqual(globSync(["**/added.pdf", "unfinished"], { cwd: folder }), []);
});
