// Exhibits, cases and disposal, on a real log.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createIssuer } from "../../server/test-kit/notary.ts";
import { access, openTestVault, sampleContent, sampleSubtitles, type TestVault } from "../test-kit/sample-vault.ts";
import type { VaultObject, VaultQuery } from "./vault.ts";

const day = 86_400;
const retained = { code: "POLICY_RETAINED" };
const recordClasses = new Map<string, number | "forever">([
  ["general", 0],
  ["patrol", 30 * day],
  ["homicide", "forever"],
]);

async function storeProof(vault: TestVault, of: string, content: Uint8Array, recordClass = "patrol") {
  const { id } = await vault.beginUpload({
    ...access,
    recordClass,
    contentType: "application/cose",
    size: content.length,
  });
  await vault.appendToUpload(id, 0, [content]);
  const claims = { digest: sha256(content), subject: `${of}.proof`, contentType: "application/cose" };
  const issuedAt = Math.floor(vault.clock.now / 1000);
  return vault.commitUpload(id, await vault.clerk.statement({ ...claims, issuedAt }), access);
}

async function storeSignedBefore(vault: TestVault, days: number, content: Uint8Array, subject: string) {
  const { id } = await vault.beginUpload({ ...access, size: content.length });
  await vault.appendToUpload(id, 0, [content]);
  const issuedAt = Math.floor(vault.clock.now / 1000) - days * day;
  return vault.commitUpload(id, await vault.clerk.statement({ digest: sha256(content), subject, issuedAt }), access);
}

/** A docked video with its subtitles and their proofs, whose retention is over. */
async function dock(t: TestContext) {
  const clock = { now: Date.now() - 100 * day * 1000, unconfirmed: 0 };
  const vault = await openTestVault(t, { recordClasses, clock, unconfirmedSeconds: () => clock.unconfirmed });
  const video = await vault.store(sampleContent(50, 1), { subject: "unit-1/A.MP4", recordClass: "patrol" });
  const subtitles = await vault.store(sampleSubtitles(2), { subject: "unit-1/A.SRT", recordClass: "patrol" });
  const proofs = [
    await storeProof(vault, video.subject, sampleContent(50, 3)),
    await storeProof(vault, subtitles.subject, sampleContent(50, 4)),
  ] as const;
  const pass = (days: number): number => (clock.now += days * day * 1000);
  pass(31);
  const all = [video, subtitles, ...proofs];
  const states = () => Array.fromAsync(all, async ({ id }) => (await vault.readObject(id)).state);
  const found = async (query: Omit<VaultQuery, "limit">) =>
    (await vault.find({ ...query, limit: 10 })).objects.map(({ id }) => id);
  const db = new DatabaseSync(join(vault.folder, "vault.db"));
  t.after(() => db.close());
  return { vault, video, subtitles, proof: proofs[0], all, clock, pass, states, found, db };
}

test("a hold, a class or an open case of any part keeps every part, also one that is stored later", async (t) => {
  const { vault, video, proof, subtitles, all, states } = await dock(t);
  const refusesAll = async (objects: readonly VaultObject[] = all): Promise<void> => {
    for (const { id } of objects) await assert.rejects(vault.erase(id, "order 1", access), retained);
  };
  await vault.hold(proof.id, "suit 7", access);
  const track = await storeSignedBefore(vault, 31, sampleSubtitles(5), "unit-1/A.GPX");
  await refusesAll([...all, track]);
  await vault.release(track.id, "suit 7", access);
  await vault.addCase(subtitles.id, "CR 26/047", access);
  await refusesAll();
  const [exhibit] = await vault.listCaseExhibits("cr-26-47");
  assert.deepEqual([exhibit?.object.id, exhibit?.parts.length, exhibit?.object.holds], [video.id, 4, []]);
  await vault.setCase("cr-26-47", false, access);

  const stranger = createIssuer();
  await vault.notary.issuers.addKey(stranger.signer.publicKey);
  const content = sampleSubtitles(6);
  const { id } = await vault.beginUpload({ ...access, size: 50 });
  await vault.appendToUpload(id, 0, [content]);
  const claims = { digest: sha256(content), subject: "unit-1/A.XML", issuedAt: video.storedAt };
  await vault.commitUpload(id, await stranger.statement(claims), access);
  await vault.erase(video.id, "order 1", access);
  assert.deepEqual(await states(), ["erased", "erased", "erased", "erased"]);
  assert.equal((await vault.readObject(id)).state, "whole", "another signer's file is no sidecar");

  const other = await vault.store(sampleContent(50, 7), { subject: "unit-1/B.MP4" });
  await vault.reclassify(other.id, "homicide", access);
  await refusesAll([await storeProof(vault, other.subject, sampleContent(50, 8), "general")]);
});

test("a file that comes with a recording of its stem is a part of it, stored before or after, also once its row is deleted", async (t) => {
  const { vault, db } = await dock(t);
  const store = (subject: string) => vault.store(sampleSubtitles(subject.length), { subject });
  const early = await store("unit-2/MAX_3.ASS");
  const video = await store("unit-2/MAX_3.MP4");
  const late = await store("unit-2/MAX_3.csv");
  for (const subject of ["unit-2/MAX_30.csv", "unit-2/MAX_3.old.csv", "unit-2/MAX_3.WAV"]) await store(subject);
  const { parts } = await vault.readExhibit(video.id);
  assert.deepEqual(
    parts.map(({ subject }) => subject),
    [early.subject, late.subject],
  );
  await vault.hold(video.id, "suit 7", access);
  for (const { id } of [early, late]) await assert.rejects(vault.erase(id, "order 1", access), retained);

  for (const [stem, order] of [
    ["unit-3/A", ["ulg", "MP4"]],
    ["unit-3/B", ["MP4", "ulg"]],
  ] as const) {
    const objects = await Array.fromAsync(order, (extension) => store(`${stem}.${extension}`));
    db.prepare("DELETE FROM vault_object WHERE subject = ?").run(`${stem}.ulg`);
    const recording = objects[order.indexOf("MP4")] ?? assert.fail();
    assert.equal((await vault.readExhibit(recording.id)).parts[0]?.subject, `${stem}.ulg`);
  }
});

test("of two recordings with one record number, each takes only its own proof with it", async (t) => {
  const vault = await openTestVault(t);
  const contents = [sampleContent(50, 1), sampleContent(50, 2)];
  const videos = await Array.fromAsync(contents, (content) => vault.store(content, { subject: "cam" }));
  const proofs = await Array.fromAsync(videos, async ({ entryIndex }) =>
    storeProof(vault, "cam", await vault.notary.proofFile(entryIndex), "general"),
  );
  await vault.hold(videos[1]?.id ?? "", "suit 7", access);
  await vault.erase(videos[0]?.id ?? "", "order 1", access);
  const states = await Array.fromAsync(proofs, async ({ id }) => (await vault.readObject(id)).state);
  assert.deepEqual(states, ["erased", "whole"]);
});

test("no deleted row frees a part, or shortens a case's list", async (t) => {
  const { vault, video, proof, db } = await dock(t);
  await vault.addCase(video.id, "7", access);
  db.exec("DELETE FROM vault_label");
  db.prepare("DELETE FROM vault_object WHERE id = ?").run(video.id);
  await assert.rejects(vault.erase(proof.id, "order 1", access), retained);
  await assert.rejects(vault.listCaseExhibits("7"), { code: "UNAVAILABLE_MISMATCH" });
  const again = await vault.reopen();
  await assert.rejects(again.erase(proof.id, "order 1", access), { code: "UNAVAILABLE_MISMATCH" });
  await assert.rejects(again.listCaseExhibits("7"), { code: "UNAVAILABLE_MISMATCH" });
});

test("a case whose reopening is deleted is not closed, and the other cases go on", async (t) => {
  const { vault, video, db } = await dock(t);
  const other = await vault.store(sampleContent(50, 9));
  await vault.addCase(video.id, "7", access);
  await vault.addCase(other.id, "8", access);
  await vault.setCase("7", false, access);
  const { id } = await vault.setCase("7", true, access);
  db.prepare("DELETE FROM vault_custody WHERE object_id = ? AND sequence = 2").run(id);
  const again = await vault.reopen();
  await assert.rejects(again.erase(video.id, "order 1", access), { code: "UNAVAILABLE_MISMATCH" });
  assert.equal((await again.listCaseExhibits("8"))[0]?.object.id, other.id);
});

test("what is approved is erased after seven confirmed days, in the custodian's name", async (t) => {
  const { vault, video, proof, clock, pass, states, found } = await dock(t);
  await vault.store(sampleContent(50, 9), { subject: "a deed without retention" });
  const young = await vault.store(sampleContent(50, 10), { subject: "unit-1/B.MP4", recordClass: "patrol" });
  await assert.rejects(vault.approveDisposal(young.id, access), retained);
  assert.deepEqual(await found({ disposal: "due" }), [video.id]);
  await vault.approveDisposal(video.id, { who: "R. Diaz", purpose: "schedule 4" });
  assert.deepEqual([await found({ disposal: "due" }), await found({ disposal: "approved" })], [[], [video.id]]);
  pass(6.9);
  assert.equal(await vault.disposeApproved(), 0);
  pass(2);
  clock.unconfirmed = 2 * day;
  assert.equal(await vault.disposeApproved(), 0);
  clock.unconfirmed = 0;
  assert.equal(await vault.disposeApproved(), 1);
  assert.deepEqual(await states(), ["erased", "erased", "erased", "erased"]);
  const { action, who, purpose } = (await vault.readCustodyEvents(proof.id)).at(-1)?.event ?? {};
  assert.deepEqual([action, who, purpose], ["erased", "R. Diaz", "schedule 4"]);
});

test("whatever keeps an exhibit meanwhile ends the approval, even if it is over before the seventh day", async (t) => {
  const { vault, video, proof, pass, states, found } = await dock(t);
  const setCase = (isOpen: boolean) => vault.setCase("7", isOpen, access);
  const disclosure = { order: `Disclosure ${"0".repeat(20)}`, recipient: "J. Roe" };
  const interruptions: Record<string, (() => Promise<unknown>)[]> = {
    "taken back": [() => vault.stopDisposal(proof.id, access)],
    hold: [() => vault.hold(proof.id, "suit", access), () => vault.release(video.id, "suit", access)],
    filing: [() => vault.addCase(video.id, "7", access), () => setCase(false)],
    reopening: [() => setCase(true), () => setCase(false)],
    disclosure: (["disclosed", "closed"] as const).map(
      (action) => () => vault.logDisclosure(video.id, access, { action, ...disclosure }),
    ),
  };
  for (const [name, steps] of Object.entries(interruptions)) {
    await vault.approveDisposal(video.id, access);
    for (const step of steps) await step();
    pass(8);
    await vault.disposeApproved();
    assert.deepEqual(await states(), ["whole", "whole", "whole", "whole"], name);
    assert.deepEqual(await found({ disposal: "due" }), [video.id], name);
  }
  const order = `disposal of record ${video.id} approved, not before 2020-01-01T00:00:00.000Z`;
  await assert.rejects(vault.hold(video.id, order, access), { code: "MALFORMED_REQUEST" });
});

test("a disposal that breaks off after the recording is finished by the next", async (t) => {
  const { vault, video, proof, pass, states, db } = await dock(t);
  await vault.approveDisposal(video.id, access);
  pass(8);
  db.exec(`CREATE TRIGGER full BEFORE INSERT ON vault_custody WHEN new.object_id = '${proof.id}'
    BEGIN SELECT raise(abort, 'disk full'); END`);
  await vault.disposeApproved();
  assert.deepEqual([(await states())[0], (await states())[2]], ["erased", "whole"]);
  db.exec("DROP TRIGGER full");
  await vault.disposeApproved();
  assert.deepEqual(await states(), ["erased", "erased", "erased", "erased"]);
});

test("a release is an exhibit of its own, in its source's cases and class, also if filing it breaks off", async (t) => {
  const { vault, video, db } = await dock(t);
  await vault.addCase(video.id, "7", access);
  const content = sampleContent(50, 9);
  const release = await vault.beginUpload({ ...access, size: 50 });
  await vault.appendToUpload(release.id, 0, [content]);
  await vault.fileWithSource(release.id, video.id, access);
  db.exec(
    "CREATE TRIGGER full BEFORE INSERT ON vault_custody WHEN new.sequence > 0 BEGIN SELECT raise(abort, 'full'); END",
  );
  await assert.rejects(
    vault.commitUpload(release.id, await vault.statementOf(content, "unit-1/A.redacted-1.MP4"), access),
  );
  db.exec("DROP TRIGGER full");
  await vault.sweep();
  const [made, source] = await vault.listCaseExhibits("7");
  assert.deepEqual([made?.sourceId, made?.parts, made?.object.recordClass], [video.id, [], "patrol"]);
  assert.deepEqual(source?.redactedCopyIds, [release.id]);
});

test("whatever keeps a release keeps its original, and ends the approval of that one's disposal", async (t) => {
  const { vault, video, proof, pass, states, found } = await dock(t);
  const { id } = await vault.store(sampleContent(50, 9), { subject: "unit-1/A.redacted-1.MP4" });
  await vault.fileWithSource(id, video.id, access);
  const note = (action: "disclosed" | "closed") =>
    vault.logDisclosure(id, access, { action, order: `Disclosure ${"0".repeat(20)}`, recipient: "J. Roe" });
  const keepers: Record<string, readonly [() => Promise<unknown>, () => Promise<unknown>]> = {
    hold: [() => vault.hold(id, "suit", access), () => vault.release(id, "suit", access)],
    filing: [() => vault.addCase(id, "7", access), () => vault.setCase("7", false, access)],
    reopening: [() => vault.setCase("7", true, access), () => vault.setCase("7", false, access)],
    disclosure: [() => note("disclosed"), () => note("closed")],
  };
  for (const [name, [begin, end]] of Object.entries(keepers)) {
    await vault.approveDisposal(video.id, access);
    await begin();
    assert.deepEqual([await found({ disposal: "due" }), await found({ disposal: "approved" })], [[], []], name);
    await assert.rejects(vault.approveDisposal(video.id, access), retained);
    for (const one of [video, proof]) await assert.rejects(vault.erase(one.id, "order 1", access), /redacted copy/);
    await end();
    assert.deepEqual(await found({ disposal: "due" }), [video.id], "a later copy in the same class does not keep it");
  }
  await vault.reclassify(id, "homicide", access);
  await assert.rejects(vault.erase(video.id, "order 1", access), retained);
  pass(8);
  await vault.disposeApproved();
  assert.deepEqual(await states(), ["whole", "whole", "whole", "whole"]);
});

test("of two cards' recordings with one subject, each has only its own sidecars", async (t) => {
  const clock = { now: Date.now() - day * 1000 };
  const vault = await openTestVault(t, { clock });
  let seed = 0;
  const storeCard = (...names: readonly string[]): Promise<string[]> => {
    clock.now += 600_000;
    const store = (name: string) => vault.store(sampleSubtitles(++seed), { subject: `unit-1/${name}` });
    return Array.fromAsync(names, async (name) => (await store(name)).id);
  };
  const [first = "", subtitles] = await storeCard("A.MP4", "A.SRT");
  const [track, second = "", others] = await storeCard("A.gpx", "A.MP4", "A.SRT");
  const partsOf = async (id: string) => (await vault.readExhibit(id)).parts.map((part) => part.id);
  assert.deepEqual([await partsOf(first), await partsOf(second)], [[subtitles], [others, track]]);
  await vault.hold(second, "suit 7", access);
  await vault.erase(first, "order 1", access);
  const states = await Array.fromAsync([subtitles, others], async (id = "") => (await vault.readObject(id)).state);
  assert.deepEqual(states, ["erased", "whole"]);
});
