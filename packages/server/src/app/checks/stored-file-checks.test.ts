import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import {
  access,
  localLocation,
  openTestVault,
  sampleContent,
  sampleSubtitles,
  temporaryFolder,
} from "../../../../vault/test-kit/sample-vault.ts";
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

test("a disposal that keeps failing no longer fails the check once its approval is taken back", async (t) => {
  const vault = await openTestVault(t, { clock: { now: Date.now() - 9 * 86_400_000 } });
  const check = () => runChecks(storedFileChecks, { vault, registers: undefined, ownersUpgrade: undefined });
  const { id } = await vault.store(sampleContent(50), { subject: "report 7" });
  await vault.approveDisposal(id, access);
  vault.clock.now += 8 * 86_400_000;
  using db = new DatabaseSync(join(vault.folder, "vault.db"));
  db.exec("CREATE TRIGGER full BEFORE INSERT ON vault_custody BEGIN SELECT raise(abort, 'disk full'); END");
  assert.deepEqual([await vault.disposeApproved(), await vault.disposeApproved()], [0, 0]);
  assert.partialDeepStrictEqual(await check(), [{ result: "fail", code: "erasure-failed", names: [id] }]);
  db.exec("DROP TRIGGER full");
  await vault.stopDisposal(id, access);
  assert.deepEqual(await check(), []);
});

for (const way of ["order", "disposal"])
  test(`an erasure by ${way} that breaks off after the recording is finished, except for what was kept since`, async (t) => {
    let vault = await openTestVault(t, { clock: { now: Date.now() - 9 * 86_400_000 } });
    let seed = 0;
    const store = async (extension: string) =>
      (await vault.store(sampleSubtitles(++seed), { subject: `dock/K.${extension}` })).id;
    const check = async () =>
      (await runChecks(storedFileChecks, { vault, registers: undefined, ownersUpgrade: undefined }))
        .map(({ result, code, about }) => `${result} ${code} ${about}`)
        .sort();
    const [video, left, held, filed] = [await store("MP4"), await store("SRT"), await store("CSV"), await store("GPX")];
    if (way === "disposal") await vault.approveDisposal(video, access);
    using db = new DatabaseSync(join(vault.folder, "vault.db"));
    const refuseEventsOf = (id: string) =>
      db.exec(`DROP TRIGGER IF EXISTS full; CREATE TRIGGER full BEFORE INSERT ON vault_custody
        WHEN new.object_id = '${id}' BEGIN SELECT raise(abort, 'disk full'); END`);
    vault.clock.now += 8 * 86_400_000;
    const erase = () =>
      way === "order" ? assert.rejects(vault.erase(video, "order 1", access)) : vault.disposeApproved();

    refuseEventsOf(video);
    await erase();
    assert.deepEqual(await check(), [], "nothing follows from an erasure that is not in the log");
    await erase();
    assert.deepEqual(await check(), way === "order" ? [] : ["fail erasure-failed dock/K.MP4"], "it keeps failing");
    refuseEventsOf(left);
    await erase();
    await vault.hold(held, "suit 7", access);
    await vault.addCase(filed, "7", access);
    await vault.setCase("7", false, access);
    const later = await store("XML");
    const kept = way === "order" ? ["fail erasure-part-kept dock/K.CSV", "fail erasure-part-kept dock/K.GPX"] : [];
    assert.deepEqual(await check(), ["fail erasure-failed dock/K.SRT", ...kept]);

    db.exec("DROP TRIGGER full");
    vault = await vault.reopen();
    await vault.release(held, "suit 7", access);
    assert.deepEqual(await check(), kept);
    const states = await Array.fromAsync([left, held, filed, later], async (id) => (await vault.readObject(id)).state);
    assert.deepEqual(states, ["erased", "whole", "whole", "whole"]);
    const order = way === "order" ? "order 1" : "approved disposal";
    assert.partialDeepStrictEqual((await vault.readCustodyEvents(left)).at(-1)?.event, { who: access.who, order });
    for (const id of [held, filed]) await vault.erase(id, "order 1", access);
    assert.deepEqual(await check(), []);
  });
