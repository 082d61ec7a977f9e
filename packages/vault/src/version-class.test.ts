// A new version that names no record class gets the class of the version that it replaces.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { defaultSubject, leafHash, parseStatement, sha256 } from "@attestry/core";
import { createIssuer, type Issuer } from "../../server/test-kit/notary.ts";
import { access, openTestVault, sampleContent } from "../test-kit/sample-vault.ts";

interface Version {
  readonly content: Uint8Array;
  readonly statement: Uint8Array;
  readonly entryIndex: number;
}

interface NewVersion {
  readonly subject?: string | undefined;
  readonly replaces?: Version;
  readonly content?: Uint8Array;
  readonly issuer?: Issuer;
}

async function openOffice(t: TestContext) {
  const recordClasses = new Map(Object.entries({ general: 0, short: 30, permits: 3000 }));
  const vault = await openTestVault(t, { recordClasses });
  let seed = 0;

  async function register(version: NewVersion): Promise<Version> {
    const { replaces, content = sampleContent(10, ++seed), issuer = vault.clerk } = version;
    const digest = sha256(content);
    const target = replaces && leafHash(parseStatement(replaces.statement).entry);
    const statement = await issuer.statement({
      digest,
      subject: version.subject ?? defaultSubject(digest),
      ...(target && { relation: { kind: "supersedes", target, reason: "corrected" } }),
    });
    const [outcome] = (await vault.notary.register([statement])).outcomes;
    assert.ok(outcome !== undefined && "index" in outcome);
    return { content, statement, entryIndex: outcome.index };
  }

  async function inParts({ content, statement }: Version, recordClass?: string): Promise<string> {
    const { id } = await vault.beginUpload({ who: "another clerk", recordClass, size: content.length });
    await vault.appendToUpload(id, 0, [content]);
    return (await vault.commitUpload(id, statement, { ...access, who: "another clerk" })).recordClass;
  }

  async function inBatch({ content, entryIndex }: Version, recordClass?: string): Promise<string> {
    return (await vault.storeFile({ content, entryIndex, recordClass, file: { name: "a" }, actor: access }))
      .recordClass;
  }

  return { vault, register, inParts, inBatch };
}

for (const way of ["inParts", "inBatch"] as const)
  for (const subject of ["SP-1", undefined])
    test(`${way}, with the number ${subject}: a version gets the class of the last one that was stored`, async (t) => {
      const { register, [way]: store, inBatch } = await openOffice(t);
      const first = await register({ subject });
      await inBatch(first, "permits");
      await store(first, "short");
      await store(await register({ subject: "SP-2", content: first.content }), "short");

      const neverStored = await register({ subject, replaces: first });
      const third = await register({ subject, replaces: neverStored });
      assert.equal(await store(third), "permits");

      const fourth = await register({ subject, replaces: third });
      assert.equal(await store(fourth, "general"), "general");
      assert.equal(await store(await register({ subject, replaces: fourth })), "general");
    });

test("a version without a record number is found far back in the log", async (t) => {
  const { vault, register, inBatch } = await openOffice(t);
  const first = await register({});
  await inBatch(first, "permits");
  await vault.notary.register(await Array.fromAsync({ length: 600 }, () => vault.clerk.statement()));
  assert.equal(await inBatch(await register({ subject: "SP-1", replaces: first })), "permits");
});

test("a statement about another issuer's entry learns nothing of its stored file", async (t) => {
  const { vault, register, inBatch } = await openOffice(t);
  const issuer = createIssuer();
  await vault.notary.issuers.addKey(issuer.signer.publicKey);
  const first = await register({ subject: "SP-1" });
  await inBatch(first, "permits");
  assert.equal(await inBatch(await register({ subject: "SP-1", replaces: first, issuer })), "general");
});
