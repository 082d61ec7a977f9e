// Some lists in the map grow with the archive, for example the list of all cases. These tests count bytes, and time nothing.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { emptyRoot, encodeUtf8, keyThumbprint, parseStatement, sha256, signStatement } from "@attestry/core";
import { addEntry, createStateMap, eventsKey, parseEntryList } from "@attestry/core/map";
import { testSigner } from "../../../../core/test-kit/log.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { type LogStateOptions, loadLogState } from "./log-state.ts";
import { openMapFile } from "./map-file.ts";
import { createMismatchTracker } from "./mismatches.ts";

const signer = testSigner("ES256");
const kind = { contentType: "application/vnd.attestry.case", subject: "vault cases" };
const listKey = eventsKey(keyThumbprint(signer.publicKey), kind.contentType, kind.subject);
const saveDelayMs = 5000;

/** The map checks no signatures. */
async function createEvent(number: number): Promise<Uint8Array> {
  const claims = { ...kind, issuer: "urn:example:office", issuedAt: 1, digest: sha256(encodeUtf8(`case ${number}`)) };
  const sign = async (): Promise<Uint8Array> => new Uint8Array(64).fill(1);
  return parseStatement(await signStatement(claims, { publicKey: signer.publicKey, sign })).entry;
}

const events = await Array.fromAsync({ length: 3100 }, (_, number) => createEvent(number));

/** The map of a log that has `eventCount` events. The log hands over each new entry, so no store is needed. */
async function openMap(t: TestContext, eventCount: number, maxHeldBytes?: number) {
  const path = join(temporaryFolder(t), "map.db");
  const logger = { error: (details: unknown) => assert.fail(JSON.stringify(details)) };
  let head = { size: 0, rootHash: emptyRoot };
  const sign = t.mock.fn((bytes: Uint8Array) => signer.sign(bytes));
  const file = { path, signer: { publicKey: signer.publicKey, sign } };
  const options = { head: () => head, file, maxHeldBytes, mismatches: createMismatchTracker(() => 0, logger), logger };
  const state = await loadLogState(options as unknown as LogStateOptions);

  /** Returns the list, as seen by a reader that had to wait for these entries. */
  function append(entries: Uint8Array[]): Promise<Uint8Array | undefined> {
    const from = head.size;
    head = { ...head, size: from + entries.length };
    state.onAppended({ from, entries, covered: head });
    return state.read((map) => map.get(listKey));
  }

  /** Lets the notary be quiet until it has saved the map, if it wants to. */
  async function pause(): Promise<void> {
    t.mock.timers.tick(saveDelayMs);
    await state.hashAhead();
    await state.hashAhead();
  }

  /** What a start after a crash would find. */
  async function readSaved(): Promise<{ size: number | undefined; listLength: number }> {
    const saved = await openMapFile(path, signer);
    const listLength = parseEntryList(createStateMap(saved).get(listKey)).length;
    saved.close();
    return { size: saved.covered?.size, listLength };
  }

  await append(events.slice(0, eventCount));
  return { state, append, pause, readSaved, countSaves: () => sign.mock.callCount() };
}

async function countCopiedBytes(t: TestContext, run: () => Promise<unknown>): Promise<number> {
  const set = t.mock.method(Object.getPrototypeOf(Uint8Array.prototype) as Uint8Array, "set");
  await run();
  const count = set.mock.calls.reduce((sum, call) => sum + call.arguments[0].length, 0);
  set.mock.restore();
  return count;
}

test("an event copies no more bytes when its list is ten times as long", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const [small, large] = await Array.fromAsync([300, 3000], async (eventCount) => {
    const { state, append } = await openMap(t, eventCount);
    await append(events.slice(-2, -1));
    const count = await countCopiedBytes(t, () => append(events.slice(-1)));
    assert.equal(await state.read((map) => parseEntryList(map.get(listKey)).length), eventCount + 2);
    await state.close();
    return count;
  });
  assert.equal(large, small);
});

test("a long list is saved only now and then, and every save has the whole list", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const { state, append, pause, readSaved, countSaves } = await openMap(t, 3000);
  for (const event of events.slice(3000, 3030)) {
    await pause();
    await append([event]);
  }
  assert.ok(countSaves() >= 2 && countSaves() <= 3, `${countSaves()} saves`);
  const { size, listLength } = await readSaved();
  assert.equal(listLength, size);

  await state.close();
  assert.deepEqual(await readSaved(), { size: 3030, listLength: 3030 });
});

test("a root covers a long list's newest events, lists none twice, and keeps its list", async (t) => {
  const { state, append } = await openMap(t, 3000);
  const laterEntries = [...events.slice(2990, 3010), ...events.slice(0, 10)];
  assert.equal(parseEntryList(await append(laterEntries)).length, 3010);
  const snapshot = await state.snapshot();
  await append(events.slice(3005));
  (await state.snapshot()).release();

  const expected = createStateMap();
  for (const [index, entry] of [...events.slice(0, 3000), ...laterEntries].entries()) addEntry(expected, index, entry);
  assert.deepEqual(snapshot.root, expected.root());
  assert.equal(parseEntryList(snapshot.get(listKey)).length, 3010);
  assert.equal(await state.read((map) => parseEntryList(map.get(listKey)).length), events.length);
  await state.close();
});

test("lists that take too much memory are saved at once", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const { state, append, readSaved } = await openMap(t, 1000, 16_000);
  await append(events.slice(1000, 1001));
  await append(events.slice(1001, 1002)); // its save waits for the save before it
  const { size = 0, listLength } = await readSaved();
  assert.ok(size > 1000);
  assert.equal(listLength, size);
  await state.close();
});
