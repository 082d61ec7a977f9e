// What the notary signs for programs, and the events that follow from it.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { encodeHex, parseProofFile } from "@attestry/core";
import { actionContentType } from "../../../../notary/src/access/action-event.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { openBareFeatures } from "../../../test-kit/bare-features.ts";
import { createIssuer, now, randomDigest } from "../../../test-kit/notary.ts";
import { type Anchor, withAnchors } from "../../../test-kit/webhook-fixture.ts";
import { type ApiClientRequest, createApiClientSigning, type NotarizeResult } from "./api-client-signing.ts";
import { createEventFeeds, readApiClientEntries } from "./event-feeds.ts";

const conflict = { code: "CONFLICT_EXISTS" };
const newFile = () => ({ digest: randomDigest(), subject: randomUUID() });

test("the entries of a program", async (t) => {
  const { notary, apiClients } = await openBareFeatures(t);
  const { keys, signing } = apiClients;
  async function addApiClient(name: string): Promise<ApiClientRequest> {
    await keys.ensureKey(localPrincipal, name);
    return {
      program: await keys.getApiClient({ name, kind: "token", id: name, roles: new Set() }),
      idempotencyKey: undefined,
    };
  }
  const [permits, namesake] = [await addApiClient("Permits"), await addApiClient("Permits 2")];
  const size = () => notary.status.head.size;
  const statusesOf = async (...made: NotarizeResult[]) =>
    notary.statusesOf(await Array.fromAsync(made, ({ index }) => notary.entry(index)));
  async function refusesUnchanged(act: () => Promise<unknown>, error: object): Promise<void> {
    const before = size();
    await assert.rejects(act(), error);
    assert.equal(size(), before);
  }

  await t.test("take neither a subject nor a content type of the notary", async () => {
    for (const claims of [{ subject: "register:land/1" }, { subject: "guard:x" }, { contentType: actionContentType }])
      await refusesUnchanged(() => signing.notarize(permits, { ...newFile(), ...claims }), {
        code: "POLICY_AUTHORITY",
      });
  });

  await t.test("are the same only for the same idempotency key, which the log does not show", async () => {
    const file = newFile();
    const made = await Array.fromAsync(["order 17", "order 17", "order 18"], (idempotencyKey) =>
      signing.notarize({ ...permits, idempotencyKey }, file),
    );
    assert.deepEqual(
      made.map(({ index }) => index),
      [size() - 2, size() - 2, size() - 1],
    );
    assert.ok(made.every(({ proof }) => !Buffer.from(proof).includes("order 1")));
    assert.notDeepEqual(permits.program.toRequestTag("order 17"), namesake.program.toRequestTag("order 17"));
  });

  await t.test("show their revocation in the proof for a repeated request", async () => {
    const [asking, file] = [{ ...permits, idempotencyKey: "a" }, newFile()];
    await signing.endEntry(permits, (await signing.notarize(asking, file)).index, "error");
    assert.equal(parseProofFile((await signing.notarize(asking, file)).proof).later.length, 1);
  });

  for (const [verb, by] of [
    ["revoked", undefined],
    ["superseded", { digest: randomDigest() }],
  ] as const) {
    await t.test(`cannot be ${verb} by another program, nor if they are a revocation`, async () => {
      const { index } = await signing.notarize(permits, newFile());
      await refusesUnchanged(() => signing.endEntry(namesake, index, "mine", by), { code: "POLICY_FORBIDDEN" });
      const revocation = await signing.endEntry(permits, index, "error");
      await refusesUnchanged(() => signing.endEntry(permits, revocation.index, "undo", by), conflict);
    });

    await t.test(`are ${verb} with all copies, but not those of other content or another program`, async () => {
      const file = newFile();
      const notarize = (changes = {}, asking = permits) => signing.notarize(asking, { ...file, ...changes });
      const copies = [await notarize(), await notarize(), await notarize()] as const;
      const others = [await notarize({ digest: randomDigest(), addPage: true }), await notarize({}, namesake)];
      const before = size();
      const ended = await signing.endEntry(permits, copies[1].index, "error", by);
      assert.deepEqual(await statusesOf(...copies, ...others), [verb, verb, verb, ...others.map(() => "in_force")]);
      assert.deepEqual([size(), ended.index], [before + 3, before + 2]);
      assert.deepEqual(
        [(await signing.endEntry(permits, copies[1].index, "again", by)).index, size()],
        [ended.index, before + 3],
      );
    });
  }

  await t.test("that have ended, and their revocations, are not ended again with a new copy", async () => {
    const file = newFile();
    await signing.endEntry(permits, (await signing.notarize(permits, file)).index, "error");
    const { index } = await signing.notarize(permits, { ...file, revive: true });
    await signing.endEntry(permits, index, "error again");
    assert.equal(size(), index + 2);
  });

  await t.test("that were revoked cannot be superseded, not even by the same content", async () => {
    const file = newFile();
    const { index } = await signing.notarize(permits, file);
    await signing.endEntry(permits, index, "error");
    for (const digest of [file.digest, randomDigest()])
      await refusesUnchanged(() => signing.endEntry(permits, index, "corrected", { digest }), conflict);
  });

  await t.test("that were superseded can still be revoked, and so can the new version", async () => {
    const first = await signing.notarize(permits, newFile());
    const second = await signing.endEntry(permits, first.index, "corrected", { digest: randomDigest() });
    for (const { index } of [first, second]) await signing.endEntry(permits, index, "fraud");
    assert.deepEqual(await statusesOf(first, second), ["revoked", "revoked"]);
  });

  await t.test("are revoked though a stranger has claimed to revoke them", async () => {
    const [file, stranger] = [newFile(), createIssuer()];
    const made = await signing.notarize(permits, file);
    await notary.issuers.addKey(stranger.signer.publicKey);
    const relation = { kind: "revokes", target: (await notary.entry(made.index)).leafHash, reason: "x" } as const;
    await notary.register([await stranger.statement({ ...file, relation })]);
    await signing.endEntry(permits, made.index, "error");
    assert.deepEqual(await statusesOf(made), ["revoked"]);
  });

  await t.test("get one successor if two requests come at once", async () => {
    const { index } = await signing.notarize(permits, newFile());
    const supersede = () => signing.endEntry(permits, index, "corrected", { digest: randomDigest() });
    await Promise.all([supersede(), assert.rejects(supersede(), conflict)]);
  });

  await t.test("have the same revocation at two notaries that are asked at once", async () => {
    const { index } = await signing.notarize(permits, newFile());
    const both = [signing, createApiClientSigning(notary, now)];
    const ended = await Promise.all(both.map((notary) => notary.endEntry(permits, index, "error")));
    assert.deepEqual(
      ended.map((made) => made.index),
      [index + 1, index + 1],
    );
  });

  await t.test("give an event about the very version that has ended", async () => {
    const [file, [feed]] = [newFile(), createEventFeeds(notary, now)];
    const first = await signing.notarize(permits, file);
    const second = await signing.endEntry(permits, first.index, "corrected", { digest: randomDigest() });
    const third = await signing.endEntry(permits, first.index, "fraud");
    const events = await Array.fromAsync([first, second, third], async ({ index }) => {
      const event = await feed?.eventOf(await notary.entry(index));
      return event && [event.type, event.data];
    });
    const about = { entry: first.index, sha256: encodeHex(file.digest), subject: file.subject };
    assert.deepEqual(events, [
      undefined,
      ["entry.superseded", { ...about, by: second.index, reason: "corrected" }],
      ["entry.revoked", { ...about, by: third.index, reason: "fraud" }],
    ]);
  });

  await t.test("give no event about another program's entry", async () => {
    const [file, [feed]] = [newFile(), createEventFeeds(notary, now)];
    const foreign = await notary.entry((await signing.notarize(namesake, file)).index);
    const own = await notary.entry((await signing.notarize(permits, file)).index);
    const relation = { kind: "revokes", target: foreign.leafHash, reason: "x" } as const;
    assert.equal(await feed?.eventOf({ ...own, statement: { ...own.statement, relation } }), undefined);
  });

  await t.test("are found within a range, without those that only mention its name", async () => {
    const from = size();
    for (const asking of [permits, permits, namesake, permits, permits])
      await signing.notarize(asking, { ...newFile(), subject: "Permits", addPage: true });
    assert.deepEqual(await readApiClientEntries(notary, "Permits", { from: from + 1, to: from + 4 }), {
      indexes: [from + 1, from + 3],
      nextIndex: from + 4,
    });
  });

  await t.test("count as anchored by the furthest ledger, and by time stamps only without a ledger", () => {
    const limitWith = (...anchors: Anchor[]) =>
      createEventFeeds(
        withAnchors(notary, () => anchors),
        now,
      )[1]?.endIndex();
    assert.equal(limitWith(), 0);
    assert.equal(limitWith(["authority", 5]), 5);
    assert.equal(limitWith(["ledger", undefined], ["authority", 5]), 0);
    assert.equal(limitWith(["ledger", 2], ["ledger", 3], ["authority", 5]), 3);
    assert.equal(limitWith(["ledger", size() + 1]), size());
  });
});
