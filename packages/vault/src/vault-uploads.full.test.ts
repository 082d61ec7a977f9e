// Needs a process of its own: it measures the memory of this process.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AttestryError, encodeHex, equalBytes, sha256 } from "@attestry/core";
import * as fc from "fast-check";
import { runs } from "../../core/test-kit/runs.ts";
import { refusal } from "../../server/test-kit/notary.ts";
import {
  access,
  collect,
  finishUpload,
  inPieces,
  localLocation,
  openTestVault,
  sampleContent,
  type TestVault,
  temporaryFolder,
} from "../test-kit/sample-vault.ts";
import { firstPlaintextLength, plaintextLength } from "./format/segment-geometry.ts";
import { newObjectId, type ObjectStore } from "./objects/object-store.ts";

/** Content that breaks off like a lost connection. */
async function* brokenOff(content: Uint8Array): AsyncGenerator<Uint8Array> {
  yield* inPieces(content);
  throw new Error("the line was dropped");
}

function replace(objects: ObjectStore, changes: Partial<ObjectStore>): void {
  Object.assign(objects, changes);
}

type Wait = PromiseWithResolvers<void>;

async function readBack(vault: TestVault, id: string, content: Uint8Array): Promise<void> {
  const object = await vault.commitUpload(id, await vault.statementOf(content), access);
  assert.deepEqual(object.contentHash, sha256(content));
  assert.ok(equalBytes(await collect((await vault.read(id, access)).content), content));
}

/**
 * Checks that no segment index of an object is encrypted with two different plaintexts, which would reuse its nonce.
 */
function watchSeals({ objects }: TestVault, sealed: Map<string, string> = new Map()): Map<string, string> {
  const { writeSegment } = objects;
  replace(objects, {
    writeSegment(id, index, segment) {
      const hash = encodeHex(sha256(segment));
      assert.equal(sealed.get(`${id} ${index}`) ?? hash, hash, `segment ${index} was sealed twice`);
      sealed.set(`${id} ${index}`, hash);
      return writeSegment(id, index, segment);
    },
  });
  return sealed;
}

test("an upload that is interrupted anywhere and resumed has the same content", async (t) => {
  let vault = await openTestVault(t);
  const sealed = watchSeals(vault);
  const cut = fc.record({
    at: fc.integer({ min: 0, max: 4_000_000 }),
    after: fc.constantFrom("go on", "restart", "drop"),
  });
  const edges = [firstPlaintextLength, firstPlaintextLength + plaintextLength, 3_000_000];
  const size = fc.oneof(fc.constantFrom(...edges), fc.integer({ min: 0, max: 3_500_000 }));
  await fc.assert(
    fc.property(size, fc.array(cut, { maxLength: 4 }), fc.boolean(), async (length, cuts, isDeclared) => {
      const content = sampleContent(length, length);
      const { id } = await vault.beginUpload({ who: "clerk", size: isDeclared ? length : undefined });
      for (const { at, after } of cuts) {
        const { offset, content: whole } = await vault.readUpload(id);
        if (whole !== undefined) break;
        const part = content.subarray(offset, Math.max(offset, at));
        if (after === "drop") await vault.appendToUpload(id, offset, brokenOff(part)).catch(() => {});
        else await vault.appendToUpload(id, offset, inPieces(part));
        if (after !== "restart") continue;
        vault = await vault.reopen();
        watchSeals(vault, sealed);
      }
      if ((await vault.readUpload(id)).content === undefined) await finishUpload(vault, id, content);
      const { content: whole } = await vault.readUpload(id);
      assert.deepEqual([whole?.hash, whole?.size], [sha256(content), length]);
      await readBack(vault, id, content);
    }),
    { numRuns: runs(12) },
  );
});

test("every byte received before a lost connection is kept", async (t) => {
  const vault = await openTestVault(t);
  const content = sampleContent(2_500_000);
  const { id } = await vault.beginUpload({
    who: "clerk",
    size: content.length,
    metadata: "name film.mp4",
    contentType: "video/mp4",
  });
  await assert.rejects(vault.appendToUpload(id, 0, brokenOff(content.subarray(0, 1_234_567))), /dropped/);
  assert.equal((await vault.readUpload(id)).offset, 1_234_567);
  const again = await vault.reopen();
  const upload = await again.readUpload(id);
  assert.deepEqual(
    [upload.offset, upload.size, upload.metadata, upload.contentType, upload.who],
    [1_234_567, 2_500_000, "name film.mp4", "video/mp4", "clerk"],
  );
  const complete = await again.appendToUpload(id, upload.offset, inPieces(content.subarray(upload.offset)));
  assert.deepEqual(complete.content?.hash, sha256(content));
  await readBack(again, id, content);
});

test("an upload continues only at its offset, up to its declared length", async (t) => {
  const vault = await openTestVault(t);
  const content = sampleContent(2000);
  const { id } = await vault.beginUpload({ who: "clerk", size: 1500 });
  await vault.appendToUpload(id, 0, [content.subarray(0, 1000)]);
  for (const offset of [0, 999, 1001, 5000]) {
    await assert.rejects(vault.appendToUpload(id, offset, [content]), (error: Error & { data?: object }) => {
      assert.deepEqual(error.data, { offset: 1000 });
      return refusal("CONFLICT_UPLOAD")(error);
    });
  }
  await assert.rejects(vault.completeUpload(id), refusal("CONFLICT_UPLOAD"));
  await assert.rejects(vault.appendToUpload(id, 1000, [content.subarray(1000)]), refusal("POLICY_TOO_LARGE"));
  assert.equal((await vault.readUpload(id)).offset, 1000);
  await vault.appendToUpload(id, 1000, [content.subarray(1000, 1500)]);
  await assert.rejects(vault.appendToUpload(id, 1500, [content.subarray(1500)]), refusal("CONFLICT_UPLOAD"));
  assert.deepEqual((await vault.completeUpload(id)).content, (await vault.completeUpload(id)).content);
  await readBack(vault, id, content.subarray(0, 1500));
  for (const missing of [
    () => vault.appendToUpload(newObjectId(), 0, []),
    () => vault.readUpload(newObjectId()),
    () => vault.completeUpload(id),
  ]) {
    await assert.rejects(missing(), refusal("NOT_FOUND"));
  }
});

test("an upload has one writer, which loses its lock after a minute of inactivity", async (t) => {
  const vault = await openTestVault(t);
  const content = sampleContent(2_400_000);
  const { id } = await vault.beginUpload({ who: "clerk" });
  const [silence, isSilent, stored] = [1, 2, 3].map(() => Promise.withResolvers<void>()) as [Wait, Wait, Wait];
  const { writeSegment } = vault.objects;
  replace(vault.objects, { writeSegment: (...args) => writeSegment(...args).finally(stored.resolve) });
  async function* slow(): AsyncGenerator<Uint8Array> {
    yield content.subarray(0, 1_200_000);
    await stored.promise;
    isSilent.resolve();
    await silence.promise;
    yield sampleContent(1_500_000, 99);
  }
  const first = vault.appendToUpload(id, 0, slow());
  first.catch(() => {});
  await isSilent.promise;
  await assert.rejects(vault.appendToUpload(id, 0, [content]), refusal("CONFLICT_LOCKED"));
  await assert.rejects(vault.readUpload(id), refusal("CONFLICT_LOCKED"));
  vault.clock.now += 61_000;
  const { offset } = await vault.readUpload(id);
  assert.equal(offset, firstPlaintextLength); // the first writer's unsaved data is lost
  const rest = vault.appendToUpload(id, offset, inPieces(content.subarray(offset)), { isLast: true });
  silence.resolve();
  await assert.rejects(first, refusal("CONFLICT_LOCKED"));
  await rest;
  await readBack(vault, id, content);
});

test("a client that polls the offset continuously does not block a writer", async (t) => {
  const vault = await openTestVault(t);
  const { id } = await vault.beginUpload({ who: "clerk" });
  // Each query holds the lock across a turn of the event loop, so a writer's timer never finds it free by chance.
  const isAsking = Promise.withResolvers<void>();
  replace(vault.objects, {
    async stat() {
      isAsking.resolve();
      await nextTurn();
      return undefined;
    },
  });
  let isOver = false;
  const ask = async (): Promise<void> => {
    while (!isOver) await vault.readUpload(id).catch((error: unknown) => assert.ok(refusal("CONFLICT_LOCKED")(error)));
  };
  const asking = ask();
  await isAsking.promise;
  const upload = await vault.appendToUpload(id, 0, [sampleContent(10)]).finally(() => {
    isOver = true;
    return asking;
  });
  assert.equal(upload.offset, 10);
});

for (const { length, last, where } of [
  { length: 10_000_000, last: 7, where: "with more to seal" },
  { length: 1_500_000, last: 0, where: "with nothing more to seal" },
])
  test(`a writer that hung in the storage until its lock expired, ${where}, stores nothing once another has taken over`, async (t) => {
    const folder = temporaryFolder(t);
    const objects = { ...(await localLocation(folder).openObjects()), writesAtOnce: 8 };
    const vault = await openTestVault(t, { folder, objects });
    const sealed = watchSeals(vault);
    const content = sampleContent(length);
    const { id } = await vault.beginUpload({ who: "clerk" });
    const { writeSegment } = vault.objects;
    const [hang, hangs] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    replace(vault.objects, {
      async writeSegment(of, index, segment) {
        const copy = segment.slice();
        if (index === last) hangs.resolve();
        await hang.promise;
        return writeSegment(of, index, copy);
      },
    });
    const first = vault.appendToUpload(id, 0, [content], { isLast: true });
    first.catch(() => {});
    await hangs.promise;
    vault.clock.now += 61_000;
    const { lockUpload } = vault.catalogue;
    Object.assign(vault.catalogue, {
      lockUpload: async (...args: Parameters<typeof lockUpload>) => {
        const row = await lockUpload(...args);
        setImmediate(hang.resolve); // by then the second writer has taken over, and waits for the write in flight
        return row;
      },
    });
    const second = vault.readUpload(id);
    await assert.rejects(first, refusal("CONFLICT_LOCKED"));
    const { offset } = await second;
    assert.equal(offset, firstPlaintextLength + last * plaintextLength);
    await vault.appendToUpload(id, offset, inPieces(content.subarray(offset)), { isLast: true });
    await readBack(vault, id, content);
    const whole = Math.ceil(length / plaintextLength);
    assert.equal(sealed.size, last + 1 + whole, "what the first one stored was copied: it may have sealed more");
  });

test("after a gap in the stored segments different content may follow", async (t) => {
  const vault = await openTestVault(t);
  watchSeals(vault);
  const content = sampleContent(5_000_000);
  const { writeSegment } = vault.objects;
  for (const isSame of [true, false]) {
    const { id } = await vault.beginUpload({ who: "clerk" });
    const arrived = Promise.withResolvers<void>();
    replace(vault.objects, {
      async writeSegment(of, index, segment) {
        if (index === 1) {
          await arrived.promise;
          throw new AttestryError("UNAVAILABLE_STORAGE", "injected");
        }
        await writeSegment(of, index, segment);
        if (index === 2) arrived.resolve();
      },
    });
    await assert.rejects(vault.appendToUpload(id, 0, inPieces(content)), refusal("UNAVAILABLE_STORAGE"));
    replace(vault.objects, { writeSegment });
    assert.ok((await vault.objects.readSegment(id, 2)) !== undefined, "segment 2 arrived");
    const { offset } = await vault.readUpload(id);
    assert.equal(offset, firstPlaintextLength);
    const other = Uint8Array.from(content);
    if (!isSame) other[3_000_000] = (other[3_000_000] ?? 0) ^ 1;
    const rest = vault.appendToUpload(id, offset, inPieces(other.subarray(offset)), { isLast: true });
    await rest;
    await readBack(vault, id, other);
    assert.equal(await vault.objects.stat(id), undefined, "nothing is left where it was begun");
  }
});

test("an upload continues once a full disk has room again", async (t) => {
  const vault = await openTestVault(t);
  const content = sampleContent(4_000_000);
  const { id } = await vault.beginUpload({ who: "clerk", size: content.length });
  const { writeSegment, seal } = vault.objects;
  const full = async (): Promise<void> => {
    throw new AttestryError("UNAVAILABLE_STORAGE", "injected");
  };
  replace(vault.objects, {
    writeSegment: (of, index, segment) => (index < 2 ? writeSegment(of, index, segment) : full()),
  });
  await assert.rejects(vault.appendToUpload(id, 0, inPieces(content)), refusal("UNAVAILABLE_STORAGE"));
  replace(vault.objects, { writeSegment, seal: full });
  const { offset } = await vault.readUpload(id);
  assert.equal(offset, firstPlaintextLength + plaintextLength);
  await assert.rejects(
    vault.appendToUpload(id, offset, inPieces(content.subarray(offset))),
    refusal("UNAVAILABLE_STORAGE"),
  );
  replace(vault.objects, { seal });
  assert.equal((await vault.readUpload(id)).offset, content.length);
  await vault.appendToUpload(id, content.length, []);
  await readBack(vault, id, content);
});

test("abandoned uploads are removed after their time, complete ones too", async (t) => {
  const vault = await openTestVault(t, { uploadTtlMs: 86_400_000 });
  const content = sampleContent(2_000_000);
  const { id: old } = await vault.beginUpload({ who: "clerk" });
  await vault.appendToUpload(old, 0, [content], { isLast: true });
  vault.clock.now += 86_000_000;
  const { id: young } = await vault.beginUpload({ who: "clerk" });
  await vault.appendToUpload(young, 0, [content]);
  const orphan = newObjectId();
  await vault.objects.writeSegment(orphan, 0, sampleContent(100));
  const { id: kept } = await vault.store(content);
  assert.deepEqual(await vault.sweep(), { uploads: 0, orphans: 1 });
  vault.clock.now += 1_000_000;
  assert.deepEqual(await vault.sweep(), { uploads: 1, orphans: 0 });
  assert.deepEqual(await vault.objects.list(undefined, 10), [young, kept].sort());
  await assert.rejects(vault.readUpload(old), refusal("NOT_FOUND"));
  await vault.cancelUpload(young);
  await vault.cancelUpload(young);
  assert.deepEqual(await vault.objects.list(undefined, 10), [kept]);
  await assert.rejects(vault.appendToUpload(young, 0, [content]), refusal("NOT_FOUND"));
});

test("a temporary upload is kept while its server lives, and removed soon afterwards", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const vault = await openTestVault(t);
  const { id: resumable } = await vault.beginUpload({ who: "clerk" });
  const { id } = await vault.beginTemporaryUpload({ who: "clerk" });
  await vault.appendToUpload(id, 0, [sampleContent(2_000_000)]);

  vault.clock.now += 600_000; // the sender is silent
  t.mock.timers.tick(15_000);
  while ((await vault.catalogue.readUpload(id))?.touchedAt !== vault.clock.now) await nextTurn();
  assert.equal(await vault.sweepTemporaryUploads(), 0);

  vault.clock.now += 121_000; // no timer runs, as if the server had died
  assert.equal(await vault.sweepTemporaryUploads(), 1);
  assert.deepEqual(await vault.objects.list(undefined, 10), []);
  assert.equal((await vault.readUpload(resumable)).offset, 0);
});

test("stored segments are read back only to resume another process's upload", async (t) => {
  let vault = await openTestVault(t);
  const content = sampleContent(3_500_000);
  const ids = [await vault.beginUpload({ who: "clerk" }), await vault.beginUpload({ who: "clerk" })].map(
    ({ id }) => id,
  );
  for (const [round, id] of ids.entries()) {
    let reads = 0;
    const { readSegment } = vault.objects;
    replace(vault.objects, {
      readSegment(...args) {
        reads += 1;
        return readSegment(...args);
      },
    });
    await vault.appendToUpload(id, 0, inPieces(content), { isLast: true });
    assert.equal(reads > 0, round === 1);
    await readBack(vault, id, content);
    vault = await vault.reopen();
  }
});

test("simultaneous uploads share the limit of segments in memory, and all complete", async (t) => {
  const folder = temporaryFolder(t);
  const objects = { ...(await localLocation(folder).openObjects()), writesAtOnce: 3 };
  const vault = await openTestVault(t, { folder, objects });
  const { writeSegment } = vault.objects;
  let [running, most, failing] = [0, 0, 4];
  replace(vault.objects, {
    async writeSegment(...args) {
      most = Math.max(most, ++running);
      await writeSegment(...args).finally(() => void running--);
      if (failing-- > 0) throw new AttestryError("UNAVAILABLE_STORAGE", "injected");
    },
  });
  const contents = Array.from({ length: 5 }, (_, seed) => sampleContent(3_500_000, seed));
  const store = async (content: Uint8Array): Promise<void> => {
    const { id } = await vault.beginUpload({ who: "clerk", size: content.length });
    for (let isComplete = false; !isComplete;) {
      const { offset } = await vault.readUpload(id);
      const appended = vault.appendToUpload(id, offset, inPieces(content.subarray(offset)));
      isComplete = await appended.then(
        () => true,
        (error: unknown) => !refusal("UNAVAILABLE_STORAGE")(error),
      );
    }
    await readBack(vault, id, content);
  };
  await Promise.all(contents.map(store));
  assert.equal(most, 3);
});

test("memory use does not depend on the content's length", async (t) => {
  const vault = await openTestVault(t);
  let written = 0;
  replace(vault.objects, {
    writeSegment: async (_id, _index, segment) => {
      written += segment.length;
    },
    stat: async () => ({ sealed: undefined, written: 0 }),
    readSegment: async () => undefined,
    seal: async () => {},
  });
  const block = sampleContent(1_000_003);
  const mebibytes = 400;
  let peak = 0;
  let before = 0;
  function* long(): Generator<Uint8Array> {
    for (let i = 0; i < mebibytes; i++) {
      if (i === 40) before = process.memoryUsage().rss;
      peak = Math.max(peak, process.memoryUsage().rss);
      yield block;
    }
  }
  const { id } = await vault.beginUpload({ who: "clerk" });
  await vault.appendToUpload(id, 0, long(), { isLast: true });
  assert.ok(written > mebibytes * block.length);
  const grown = Math.round((peak - before) / 2 ** 20);
  t.diagnostic(`${mebibytes} MB through, memory grew by ${grown} MiB`);
  assert.ok(grown < 64, `memory grew by ${grown} MiB`);
});

test("an invalid upload is refused before anything is written", async (t) => {
  const vault = await openTestVault(t);
  const bad = [
    { who: "" },
    { who: "a\nb" },
    { who: "x", size: -1 },
    { who: "x", size: 1.5 },
    { who: "x", contentType: "" },
  ];
  for (const options of bad) await assert.rejects(vault.beginUpload(options), refusal("MALFORMED_REQUEST"));
  await assert.rejects(vault.beginUpload({ who: "x", size: 2 ** 53 - 1 }), refusal("POLICY_TOO_LARGE"));
  await assert.rejects(vault.beginUpload({ who: "x", metadata: "m".repeat(20_000) }), refusal("POLICY_TOO_LARGE"));
  const { id } = await vault.beginUpload({ who: "clerk" });
  await vault.appendToUpload(id, 0, [sampleContent(5)], { isLast: true });
  const statement = await vault.statementOf(sampleContent(5));
  for (const who of [
    { who: "", purpose: "x" },
    { who: "x", purpose: "" },
    { who: "x", purpose: "\u202e" },
  ]) {
    await assert.rejects(vault.commitUpload(id, statement, who), refusal("MALFORMED_REQUEST"));
  }
  await assert.rejects(vault.readObject("no id"), refusal("MALFORMED_REQUEST"));
  await assert.rejects(vault.readObject("ab".repeat(32)), refusal("NOT_FOUND"));
});

test("retention counts from when an object is stored, however long its registration takes", async (t) => {
  const vault = await openTestVault(t, { recordClasses: new Map([["deed", 1000]]) });
  const { register } = vault.notary;
  Object.assign(vault.notary, {
    register(...statements: Parameters<typeof register>) {
      vault.clock.now += 2000;
      return register(...statements);
    },
  });
  const { storedAt, retainUntil } = await vault.store(sampleContent(10), { recordClass: "deed" });
  assert.equal(retainUntil - storedAt, 1000);
});
