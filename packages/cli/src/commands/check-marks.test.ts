import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { run, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);

/** The exit code, and the marks of the files that passed. */
async function runForMarks(...args: string[]): Promise<string> {
  const { code, stdout } = await run([...args, ...notaryArgs], { home });
  return `${code} ${stdout.match(/[✓·]/g)?.join("")}`;
}

test("notarize, seal and proof refresh print a check mark only if they exit with 0", async () => {
  for (const name of ["a.pdf", "b.pdf", "c.pdf"]) writeFileSync(join(home, name), testPdf(name));
  for (const name of ["junk.pdf", "junk.proof"]) writeFileSync(join(home, name), "junk");

  assert.equal(await runForMarks("notarize", "a.pdf", "b.pdf"), "0 ✓✓");
  assert.equal(await runForMarks("seal", "a.pdf"), "0 ✓");
  assert.equal(await runForMarks("proof", "refresh", "a.pdf.proof"), "0 ✓");

  writeFileSync(join(home, "a.pdf"), testPdf("changed"));
  assert.equal(await runForMarks("notarize", "c.pdf", "a.pdf"), "1 ·");
  assert.equal(await runForMarks("seal", "b.pdf", "junk.pdf"), "2 ·");
  assert.equal(await runForMarks("proof", "refresh", "b.pdf.proof", "junk.proof"), "1 ·");
});
