import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { createStorage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { createIssuer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { createNotary } from "../../notary/create-notary.ts";
import { createLogReader } from "../log-reader.ts";
import { openLogStore } from "../store/open-log-store.ts";
import { createDigestIndex, digestIndexKeyOf, subjectIndexKeyOf } from "./digest-index.ts";
import { createMismatchTracker } from "./mismatches.ts";
import { describeStoredItem } from "./stored-item.ts";

test("every entry of a file is found, whatever happens to the index file", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  const notary = await createNotary({ data: folder.folder });
  t.after(() => notary.close());
  const [clerk, other] = [createIssuer(), createIssuer()];
  for (const { signer } of [clerk, other]) await notary.issuers.addKey(signer.publicKey);
  const digestOf = (file: number): Uint8Array => sha256(encodeUtf8(`file ${file}`));
  const heads = [];
  for (let index = 0; index < 10; index++) {
    const claims = { digest: digestOf(index % 3), subject: `record ${index}` };
    await notary.register([await (index === 3 ? other : clerk).statement(claims)]);
    heads.push(notary.status.head);
  }
  const store = await openLogStore(createStorage(folder), { readOnly: true });
  t.after(() => store.close());
  const reads = t.mock.method(store, "readEntries");
  const logger = { error() {} };
  const mismatches = createMismatchTracker(() => 0, logger);
  const alarms: string[] = [];
  mismatches.watch((mismatch) => alarms.push(describeStoredItem(mismatch)));

  /** Opens the index and checks its searches. Returns the lowest index that it had to read from the log. */
  async function search(
    head = notary.status.head,
    signer = clerk.signer,
    scansFirst = false,
  ): Promise<number | undefined> {
    reads.mock.resetCalls();
    const parts = { store, reader: createLogReader(store), head: () => head, mismatches, logger };
    const index = createDigestIndex({ ...parts, file: { path: folder.digests, signer }, blockLength: 4 });
    const all = { from: 0, to: head.size, limit: 10 };
    const below = (indexes: number[]): number[] => indexes.filter((one) => one < head.size);
    const keys = [0, 1, 3].map((file) => digestIndexKeyOf(digestOf(file), clerk.name));
    if (scansFirst) assert.deepEqual(keys.map(await index.openFilter(8)), [true, true, false]);
    assert.deepEqual(await index.lookUp(subjectIndexKeyOf("record 5", clerk.name), all), [5]);
    assert.deepEqual(await index.lookUp(subjectIndexKeyOf("record 5", other.name), all), []);
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(0)), all), below([9, 6, 3, 0]));
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(1)), all), below([7, 4, 1]));
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(2)), all), below([8, 5, 2]));
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(0), other.name), all), [3]);
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(0)), { from: 1, to: 6, limit: 10 }), [3]);
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(1)), { ...all, to: 6, limit: 1 }), [4]);
    assert.deepEqual(await index.lookUp(digestIndexKeyOf(digestOf(3)), all), []);
    const zeros = await index.lookUp(digestIndexKeyOf(new Uint8Array(32)), all);
    assert.ok(zeros.length <= 1, "the unused end of a block is one candidate at most");
    await index.close();
    return Math.min(...reads.mock.calls.map((call) => call.arguments[0]));
  }

  assert.equal(await search(), 0);
  assert.equal(await search(), 8, "finished blocks are saved");
  const saved = readFileSync(folder.digests);
  const flip = (at: number): void => writeFileSync(folder.digests, saved.with(at, Number(saved.at(at)) ^ 1));
  flip(saved.length / 2);
  assert.deepEqual([await search(), alarms], [4, []], "a header is changed");
  flip(-12);
  assert.deepEqual([await search(), alarms], [4, ["the index of files' hashes"]], "a record is changed");
  assert.equal(await search(), 8, "the block is saved again");
  flip(-12);
  assert.deepEqual([await search(undefined, undefined, true), alarms.length], [4, 2], "a scan finds the change too");
  assert.equal(await search(heads[8]), 0, "the log is older than the file");
  assert.equal(await search(notary.status.head, other.signer), 0, "the file is signed by another key");
});
