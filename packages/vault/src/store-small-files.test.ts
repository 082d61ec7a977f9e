import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, leafHash, sha256 } from "@attestry/core";
import { auditSample } from "../test-kit/sample-papers.ts";
import {
  access,
  collect,
  localLocation,
  openTestVault,
  sampleContent,
  sampleSubtitles,
  type TestVault,
  temporaryFolder,
} from "../test-kit/sample-vault.ts";
import { type Reach, tellSteps } from "../test-kit/steps.ts";
import { createVault } from "./create-vault.ts";
import type { SmallFile, Vault } from "./vault.ts";

async function openWatched(t: TestContext, reach: Reach = () => {}): Promise<TestVault> {
  const folder = temporaryFolder(t);
  const location = localLocation(folder);
  return openTestVault(t, {
    folder,
    catalogue: tellSteps("catalogue", await location.openCatalogue(), reach),
    objects: tellSteps("objects", await location.openObjects(), reach),
    recordClasses: new Map([
      ["general", 0],
      ["deeds", 3600],
    ]),
  });
}

/** Another notary's vault: it shares the log and the storage, but no lock or cache. */
const openSecond = ({ catalogue, objects, keys, notary, issuer, clock }: TestVault): Promise<Vault> =>
  createVault({ catalogue, objects, keys, notary, issuer, clock: () => clock.now });

async function register(vault: TestVault, statement: Uint8Array): Promise<number> {
  const [outcome] = (await vault.notary.register([statement], { revive: true })).outcomes;
  return outcome !== undefined && "index" in outcome ? outcome.index : assert.fail(String(outcome?.error));
}

/** Each call signs a statement of its own. */
async function sampleFile(vault: TestVault, seed: number, size = 1000): Promise<SmallFile> {
  const content = sampleContent(size, seed);
  vault.clock.now += 1000;
  const entryIndex = await register(vault, await vault.statementOf(content, `record ${seed}`));
  const file = { name: `scan ${seed}.tif`, modifiedAt: "2026-05-03T10:00:00.000Z" };
  return { content, entryIndex, file, actor: access };
}

/** The same file, as a resumable upload. */
async function upload(vault: Vault, { content, file, entryIndex, actor }: SmallFile) {
  const { id } = await vault.beginUpload({ who: actor.who, size: content.length });
  await vault.appendToUpload(id, 0, [content]);
  await vault.addLabel(id, { file });
  return vault.commitUpload(id, { entryIndex }, actor);
}

const listObjectIds = async (vault: TestVault) => (await vault.find({ limit: 200 })).objects.map(({ id }) => id).sort();

test("small files share their writes, and each has its event, label and class; a refused one affects no other", async (t) => {
  const steps: string[] = [];
  const vault = await openWatched(t, (step) => steps.push(step));
  const files = await Array.fromAsync({ length: 30 }, async (_, seed) => ({
    ...(await sampleFile(vault, seed, 100 * seed)),
    recordClass: "deeds",
  }));
  const first = files[1] as SmallFile;
  const refused = [
    { ...first, content: sampleContent(5) },
    { ...first, recordClass: "none" },
    { ...first, entryIndex: 1000 },
  ];

  const results = await Promise.allSettled([...refused, ...files].map(vault.storeFile));
  assert.deepEqual(
    results.map((result) => (result.status === "rejected" ? result.reason.code : "stored")),
    ["VERIFY_DIGEST", "MALFORMED_REQUEST", "NOT_FOUND", ...files.map(() => "stored")],
  );
  assert.ok(steps.filter((step) => step === "after objects.writeNew").length < 10);

  for (const { content, file, entryIndex } of files) {
    const { id, ...object } =
      (await vault.find({ contentHash: sha256(content), limit: 2 })).objects[0] ?? assert.fail();
    assert.deepEqual([object.entryIndex, object.retainUntil - object.storedAt], [entryIndex, 3600]);
    assert.deepEqual(await vault.readLabel(id), { file });
    assert.deepEqual(
      (await vault.readCustodyEvents(id)).map(({ event }) => [event.action, event.who]),
      [["stored", access.who]],
    );
    assert.deepEqual(await collect((await vault.read(id, access)).content), content);
  }
  assert.equal((await vault.find({ day: "2026-05-03", limit: 200 })).objects.length, files.length);
  assert.deepEqual(await auditSample(vault), []);
});

test("a file that is stored by two notaries at once, in either way, becomes one object", async (t) => {
  const vault = await openWatched(t);
  const second = await openSecond(vault);
  const ways = [upload, (notary: Vault, file: SmallFile) => notary.storeFile(file)];
  const ids: string[] = [];
  for (const firstWay of ways)
    for (const secondWay of ways)
      for (const isSameEntry of [true, false]) {
        const file = await sampleFile(vault, ids.length);
        const repeat = isSameEntry ? file : await sampleFile(vault, ids.length);
        const [one, other] = await Promise.all([firstWay(vault, file), secondWay(second, repeat)]);
        assert.deepEqual([other.id, (await secondWay(vault, repeat)).id], [one.id, one.id]);
        ids.push(one.id);
      }

  assert.deepEqual(await listObjectIds(vault), ids.sort());
  assert.deepEqual(await vault.objects.list(undefined, 100), ids);
  assert.deepEqual(await vault.catalogue.listUploads(undefined, 100), []);
  assert.deepEqual(await auditSample(vault), []);
});

test("equal bytes are stored again whenever the earlier object cannot stand for them", async (t) => {
  const vault = await openWatched(t);
  const changes: Record<string, (file: SmallFile, id: string, seed: number) => Promise<Partial<SmallFile>>> = {
    "another name": async () => ({ file: { name: "other.tif" } }),
    "another caller": async () => ({ actor: { ...access, who: "somebody else" } }),
    "another class": async () => ({ recordClass: "deeds" }),
    "another record": async ({ content }) => ({
      entryIndex: await register(vault, await vault.statementOf(content, "another record")),
    }),
    erased: (_file, id) => vault.erase(id, "order 8", access).then(() => ({})),
    "approved for disposal": (_file, id) => vault.approveDisposal(id, access).then(() => ({})),
    "content lost": (_file, id) => vault.objects.remove(id).then(() => ({})),
    async "revoked and revived"({ entryIndex }, _id, seed) {
      const { statement } = await vault.notary.entry(entryIndex);
      const relation = { kind: "revokes", target: leafHash(statement.entry), reason: "mistake" } as const;
      const { subject, digest, issuedAt = 0 } = statement;
      await register(vault, await vault.clerk.statement({ subject, digest, issuedAt, relation }));
      return sampleFile(vault, seed);
    },
  };
  for (const [seed, [name, change]] of Object.entries(changes).entries()) {
    const file = await sampleFile(vault, seed);
    const { id } = await vault.storeFile(file);
    const changed = { ...file, ...(await change(file, id, seed)) };
    const copy = await vault.storeFile(changed);
    assert.notEqual(copy.id, id, name);
    assert.equal((await vault.storeFile(changed)).id, copy.id, name);
  }
});

test("a sidecar and its recording become one exhibit, also in one batch", async (t) => {
  const vault = await openWatched(t);
  const files = await Array.fromAsync(["A.MP4", "A.SRT"], async (name, seed) => {
    const content = name === "A.SRT" ? sampleSubtitles(seed) : sampleContent(100);
    const entryIndex = await register(vault, await vault.statementOf(content, `unit-1/${name}`));
    return { content, entryIndex, file: { name }, actor: access };
  });
  const [recording, sidecar] = await Promise.all(files.map(vault.storeFile));
  const { parts } = await vault.readExhibit(recording?.id ?? "");
  assert.deepEqual(
    parts.map(({ id }) => id),
    [sidecar?.id],
  );
});

test("after a failure at any step, storing the files again leaves one object of each and a clean audit", async (t) => {
  let failingStep = "";
  const vault = await openWatched(t, (step) => {
    if (step === failingStep) throw new AttestryError("UNAVAILABLE_STORAGE", "The disk is full.");
  });
  const calls = ["addLabelledUploads", "addFirstEvents", "settleFirstEvents"].map((name) => `catalogue.${name}`);
  const steps = [...calls, "objects.writeNew"].flatMap((call) => [`before ${call}`, `after ${call}`]);
  const ids: string[] = [];
  for (const step of steps) {
    const files = await Array.fromAsync([0, 1, 2], (index) => sampleFile(vault, ids.length + index));
    failingStep = step;
    for (const result of await Promise.allSettled(files.map(vault.storeFile))) assert.equal(result.status, "rejected");

    failingStep = "";
    ids.push(...(await Promise.all(files.map(vault.storeFile))).map(({ id }) => id));
    assert.deepEqual(await auditSample(vault), [], step);
    vault.clock.now += 8 * 86_400_000;
    await vault.sweep();
    assert.deepEqual(await vault.objects.list(undefined, 100), ids.toSorted(), step);
    assert.deepEqual(await listObjectIds(vault), ids.toSorted(), step);
    assert.deepEqual(await vault.catalogue.listPending(100), [], step);
  }
});
