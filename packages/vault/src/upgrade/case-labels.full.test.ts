import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { access, openTestVault, sampleContent, sampleSubtitles, type TestVault } from "../../test-kit/sample-vault.ts";
import { encryptLabel } from "../format/label-encryption.ts";

const retained = { code: "POLICY_RETAINED" };

/** Files an object as earlier versions did. */
async function label({ keys, catalogue }: TestVault, id: string, number: string): Promise<void> {
  const key = await keys.unwrap((await catalogue.readObject(id))?.wrappedKey as Uint8Array, id);
  const part = `case 123 ${"0".repeat(32)}`;
  await catalogue.addLabel(id, part, encryptLabel(key, id, encodeUtf8(JSON.stringify({ [part]: number }))));
}

async function labelled(t: TestContext) {
  const vault = await openTestVault(t);
  assert.equal(vault.upgrade, undefined);
  const video = await vault.store(sampleContent(50, 1), { subject: "unit-1/A.MP4" });
  const subtitles = await vault.store(sampleSubtitles(2), { subject: "unit-1/A.SRT" });
  await label(vault, video.id, "Roe 7");
  return { vault: await vault.reopen(), video, subtitles };
}

const filed = async (vault: TestVault) => (await vault.find({ case: "roe-7", limit: 10 })).objects.map(({ id }) => id);

test("a case number in a label becomes an open case, and keeps the exhibit even before that", async (t) => {
  const { vault, video, subtitles } = await labelled(t);
  await assert.rejects(vault.erase(subtitles.id, "order 1", access), retained);
  await assert.rejects(vault.approveDisposal(video.id, access), retained);
  await vault.upgrade?.();
  assert.deepEqual(await vault.catalogue.findLabels("case "), []);
  assert.deepEqual(
    (await Array.fromAsync(vault.iterateCases())).map(({ number, isOpen }) => [number, isOpen]),
    [["Roe 7", true]],
  );
  assert.deepEqual(await filed(vault), [video.id]);
  await assert.rejects(vault.erase(subtitles.id, "order 1", access), { ...retained, data: { cases: ["Roe 7"] } });

  await vault.removeCase(video.id, "Roe 7", access);
  await label(vault, video.id, "Roe 7");
  await vault.sweep();
  assert.deepEqual(await filed(vault), [], "a label that is put back does not count");
  assert.equal((await vault.erase(video.id, "order 1", access)).state, "erased");
});

test("a label that was copied to another object files nothing, and does not stop the others", async (t) => {
  const { vault, video } = await labelled(t);
  const other = await vault.store(sampleContent(50, 3));
  using db = new DatabaseSync(join(vault.folder, "vault.db"));
  db.prepare("INSERT INTO vault_label SELECT ?, part, sealed FROM vault_label").run(other.id);
  await vault.upgrade?.();
  assert.deepEqual(await filed(vault), [video.id]);
  await assert.rejects(vault.erase(other.id, "order 1", access), retained);
});
