import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { encodeHex } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { postJson, randomDigest, startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const postgres = postgresForTests();
const rounds = 8;

test("requests that race on two servers leave one successor, one ending and one file under a number", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const first = await startTestServer(t, { database });
  const created = await first.fetch("/v1/tokens", postJson({ name: "Permits", roles: ["issuer"] }, first.token));
  const { token } = await created.json();
  const data = temporaryFolder(t);
  cpSync(first.data, data, { recursive: true });
  const second = await startTestServer(t, { database, data });

  const post = async (server: TestServer, path: string, body: object): Promise<{ entry?: number; code?: string }> =>
    (await server.fetch(`/v1/${path}`, postJson(body, token))).json();
  const newHash = (): string => encodeHex(randomDigest());
  const reason = "issued in error";
  let recordCount = 0;

  /** The record's entries, oldest first. */
  async function listEntries(subject: string) {
    await first.notary.state.refresh();
    return (await createNotaryClient({ url: first.url }).find({ subject })).entries.toReversed();
  }
  const countInForce = async (subject: string): Promise<number> =>
    (await listEntries(subject)).filter(({ inForce }) => inForce).length;

  function race(name: string, run: (file: { sha256: string; subject: string }) => Promise<void>): Promise<void> {
    return t.test(name, async () => {
      for (let round = 0; round < rounds; round++) await run({ sha256: newHash(), subject: `permit ${recordCount++}` });
    });
  }

  await race("two first files", async ({ subject }) => {
    const answers = await Promise.all(
      [first, second].map((server) => post(server, "notarize", { sha256: newHash(), subject })),
    );
    assert.deepEqual(answers.map(({ code }) => code).sort(), ["POLICY_NUMBER_TAKEN", undefined]);
    assert.equal(await countInForce(subject), 1);
  });

  await race("two replacements, each of another copy", async (file) => {
    const copies = [await post(first, "notarize", file), await post(second, "notarize", file)];
    const answers = await Promise.all(
      [first, second].map((server, at) =>
        post(server, "supersede", { entry: copies[at]?.entry, reason, sha256: newHash() }),
      ),
    );
    assert.deepEqual(answers.map(({ code }) => code).sort(), ["CONFLICT_EXISTS", undefined]);
    const inForce = (await listEntries(file.subject)).filter(({ inForce }) => inForce);
    assert.equal(new Set(inForce.map(({ hash }) => hash)).size, 1);
  });

  await race("the same ending twice", async (file) => {
    const { entry } = await post(first, "notarize", file);
    const replacement = recordCount % 2 === 0 ? { sha256: newHash() } : undefined;
    const [one, other] = await Promise.all(
      [first, second].map((server) =>
        post(server, replacement ? "supersede" : "revoke", { entry, reason, ...replacement }),
      ),
    );
    assert.deepEqual([typeof one?.entry, one?.entry], ["number", other?.entry]);
    assert.equal((await listEntries(file.subject)).length, 2);
  });

  await race("a replacement and a revocation", async (file) => {
    const { entry } = await post(first, "notarize", file);
    await Promise.all([
      post(first, "revoke", { entry, reason }),
      post(second, "supersede", { entry, reason, sha256: newHash() }),
    ]);
    const kinds = (await listEntries(file.subject)).flatMap(({ relation }) => relation?.kind ?? []);
    assert.equal(kinds.indexOf("revokes"), kinds.length - 1, "nothing follows the revocation");
  });

  await race("a revocation and the same file again", async (file) => {
    const { entry } = await post(first, "notarize", file);
    const [revocation] = await Promise.all([post(first, "revoke", { entry, reason }), post(second, "notarize", file)]);
    assert.deepEqual([revocation.code, await countInForce(file.subject)], [undefined, 0]);
  });

  await race("a server that has not yet seen the other's revocation", async (file) => {
    await post(first, "revoke", { entry: (await post(first, "notarize", file)).entry, reason });
    assert.equal((await post(second, "notarize", file)).code, "POLICY_WITHDRAWN");
    assert.equal((await post(second, "notarize", { ...file, sha256: newHash() })).code, undefined);
  });
});
