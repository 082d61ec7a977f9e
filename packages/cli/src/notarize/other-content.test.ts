import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, startSuite } from "../../test-kit/program.ts";
import { createOtherContentFinder } from "./other-content.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

/** Writes a night's folder, in which each file's name begins with its number. Returns the arguments that notarize it. */
function writeNight(night: string, files: Readonly<Record<string, string>>): string[] {
  mkdirSync(join(home, night));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, night, name), content);
  const rows = Object.keys(files).map((name) => `${join(home, night, name)},${name.split("-")[0]}\n`);
  writeFileSync(join(home, `${night}.csv`), `path,subject\n${rows.join("")}`);
  return ["notarize", "--list", `${night}.csv`, ...notaryArgs];
}

async function listWarnings(args: readonly string[]): Promise<string[]> {
  const { code, values } = await runJson(args, { home });
  assert.equal(code, 0, JSON.stringify(values));
  return values.flatMap(({ otherContent }) => (otherContent ? `${otherContent.subject} ${otherContent.status}` : []));
}

test("a swapped image is named in whichever folder it comes, and a document's pages are not", async () => {
  const pages = { "7-a": "page 1", "7-b": "page 2" };
  assert.deepEqual(await listWarnings([...writeNight("one", { ...pages, "8-a": "deed" }), "--store"]), []);
  assert.deepEqual(await listWarnings(writeNight("two", { ...pages, "8-a": "swapped" })), ["8 same_issuer"]);
  const { code, stderr, stdout } = await run([...writeNight("three", { "8-a": "swapped" }), "--store"], { home });
  assert.equal(code, 0);
  assert.match(stderr, /The record number 8 already has other content than .*8-a: entry \d+ by /);
  assert.match(stdout, /1 file with a record number that has other content/);
  await run(["revoke", "one/8-a", "--reason", "wrong scan", ...notaryArgs], { home });
  assert.deepEqual(await listWarnings(writeNight("four", { "8-a": "swapped" })), []);
});

test("another issuer's use of the number is told apart, and a missing answer is never taken for none", async () => {
  const file = { subject: "7", digest: new Uint8Array(32) };
  const [other] = await createOtherContentFinder(notary.url, "Another office", 1000)([file]);
  assert.equal(other?.status, "other_issuer");
  const [unanswered] = await createOtherContentFinder(`${notary.url}/older-version`, "Clerk", 1000)([file]);
  assert.equal(unanswered?.status, "unchecked");
});
