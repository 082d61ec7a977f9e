import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import {
  access,
  localLocation,
  openTestVault,
  sampleContent,
  temporaryFolder,
} from "../../../test-kit/vault/sample-vault.ts";
import { runChecks } from "./finding.ts";
import { storedFileChecks } from "./stored-file-checks.ts";

test("an erasure fails a check for as long as the storage keeps the content", async (t) => {
  const folder = temporaryFolder(t);
  const store = await localLocation(folder).openObjects();
  let isDown = true;
  const remove: typeof store.remove = (id) =>
    isDown ? Promise.reject(new AttestryError("UNAVAILABLE_STORAGE", "The volume is read-only.")) : store.remove(id);
  const vault = await openTestVault(t, { folder, objects: { ...store, remove } });
  const check = () => runChecks(storedFileChecks, { vault, registers: undefined, ownersUpgrade: undefined });
  const { id } = await vault.store(sampleContent(50), { subject: "report 7" });
  await assert.rejects(vault.erase(id, "order 1", access));
  assert.partialDeepStrictEqual(await check(), [
    { result: "fail", code: "erasure-failed", about: "report 7", names: [id], problem: "The volume is read-only." },
  ]);
  isDown = false;
  assert.deepEqual(await check(), []);
});
