import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync, truncateSync, utimesSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import type { VaultObject } from "../../../vault/src/vault.ts";
import { createWorkingFiles } from "./working-files.ts";

const content = Buffer.from("a bare face ".repeat(50_000));

async function start(t: TestContext) {
  const folder = temporaryFolder(t);
  const keys = new Map(["a", "b"].map((id) => [id, randomBytes(32)]));
  const files = createWorkingFiles(folder, {
    deriveKey: async (id) => keys.get(id) ?? Promise.reject(new AttestryError("POLICY_ERASED")),
    readObject: async (id) => ({ state: keys.has(id) ? "whole" : "erased" }) as VaultObject,
  });
  const store = (id: string, name = "copy", getFacts = (): unknown => "a secret") =>
    files.store(id, name, Readable.from([content]), getFacts);
  await store("a");
  return { folder, keys, files, store, path: join(folder, "a.copy"), list: () => readdirSync(folder).sort() };
}

test("a working file is encrypted, and is read by range", async (t) => {
  const { folder, files, list } = await start(t);
  for (const name of list()) assert.doesNotMatch(readFileSync(join(folder, name), "latin1"), /bare face|secret/);
  const { facts, size, read } = (await files.find("a", "copy")) ?? assert.fail();
  assert.deepEqual([facts, size], ["a secret", content.length]);
  assert.deepEqual(await buffer(read(262_000, 530_000)), content.subarray(262_000, 530_000));
});

test("one that is cut short, changed or another's counts as missing", async (t) => {
  const { folder, files, store, path } = await start(t);
  for (const part of ["", ".facts"]) writeFileSync(join(folder, `a.other${part}`), readFileSync(path + part));
  assert.equal(await files.find("a", "other"), undefined);
  truncateSync(path, 1000);
  assert.equal(await files.find("a", "copy"), undefined);
  await store("a");
  writeFileSync(path, readFileSync(path).fill(0, 300_000, 300_010));
  const { read } = (await files.find("a", "copy")) ?? assert.fail();
  await assert.rejects(buffer(read(0, content.length)), { code: "FATAL_CORRUPT" });
  assert.equal(await files.find("a", "copy"), undefined);
});

test("the sweep deletes what was erased elsewhere, what a crash left, and what is long unused", async (t) => {
  const { folder, keys, files, store, list } = await start(t);
  await Promise.all([store("b"), store("a", "killed"), store("a", "old")]);
  keys.delete("b");
  await assert.rejects(files.find("b", "copy"), { code: "POLICY_ERASED" });
  rmSync(join(folder, "a.killed.facts"));
  utimesSync(join(folder, "a.old.facts"), 1000, 1000);
  await files.sweep();
  assert.deepEqual(list(), ["a.copy", "a.copy.facts"]);
});

test("nothing stays of a file whose disk fills up, or whose object is erased while it is written", async (t) => {
  const { keys, store, path, list } = await start(t);
  await assert.rejects(
    store("b", "copy", () => keys.delete("b")),
    { code: "POLICY_ERASED" },
  );
  await using file = await open(path);
  t.mock.method(Object.getPrototypeOf(file), "writeFile", async () => {
    throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  });
  await assert.rejects(store("a", "second"), { code: "UNAVAILABLE_STORAGE" });
  assert.deepEqual(list(), ["a.copy", "a.copy.facts"]);
});
