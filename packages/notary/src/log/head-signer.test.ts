import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { parseNote } from "@attestry/core";
import { randomDigest, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createHeadSigner, type LogKeys, openLogKeys } from "./head-signer.ts";
import type { SignedHead } from "./store/log-store.ts";

const origin = "log.example.gov/1";
const createKeys = (t: TestContext): Promise<LogKeys> => openLogKeys(temporaryFolder(t), { create: true });

/** A head that an earlier process has signed. */
async function signHead(keys: LogKeys, changes: Partial<SignedHead> = {}): Promise<SignedHead> {
  const head = { size: 7, rootHash: randomDigest(), time: 1_800_000_000, ...changes };
  return { ...head, ...(await createHeadSigner(origin, keys).sign(head)) };
}

test("a stored head's checkpoint is signed once, and again only after a failure", async (t) => {
  const keys = await createKeys(t);
  const head = await signHead(keys);
  const sign = t.mock.fn(keys.mlDsa44.sign);
  const signer = createHeadSigner(origin, { ...keys, mlDsa44: { ...keys.mlDsa44, sign } });
  sign.mock.mockImplementationOnce(() => Promise.reject(new Error("no key")));
  await assert.rejects(signer.noteOf(head), /no key/);
  await Promise.all([signer.noteOf(head), signer.noteOf({ ...head })]);
  await signer.checkCurrent({ ...head, note: await signer.noteOf(head) });
  assert.equal(sign.mock.callCount(), 2);
});

test("a checkpoint is not used for another tree or time of that size, nor under other keys", async (t) => {
  const [keys, newKeys] = [await createKeys(t), await createKeys(t)];
  const signer = createHeadSigner(origin, keys);
  const head = await signHead(keys);
  const note = await signer.noteOf(head);

  const restored = await signHead(keys);
  await signer.checkCurrent({ ...restored, note: await signer.noteOf(restored) });

  const timeOf = (note: Uint8Array) => Buffer.from(parseNote(note).signatures[1]?.signature ?? []).readBigUInt64BE();
  const later = await signHead(keys, { rootHash: head.rootHash, time: head.time + 1 });
  assert.equal(timeOf(await signer.noteOf(later)), timeOf(note) + 1n);

  const newSigner = createHeadSigner(origin, { ...keys, mlDsa44: newKeys.mlDsa44 });
  await newSigner.checkCurrent({ ...head, note: await newSigner.noteOf(head) });
});
