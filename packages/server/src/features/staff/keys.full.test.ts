// The keys with which a person notarizes end when they leave.

import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { signStatement } from "@attestry/core";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { claimsOf, createIssuer } from "../../../test-kit/notary.ts";

test("leaving withdraws the keys that bear a person's name or were enrolled for them, and no others", async (t) => {
  const { server, staff, hire } = await openOffice(t);
  const [ana, dora] = [await hire("Ana", "administrator"), await hire("Dora Clerk", "administrator")];
  const notary = createNotaryClient({ url: server.url, fetch: dora.fetch });
  const anybody = createNotaryClient({ url: server.url });
  async function enroll(names: { readonly issuer?: string; readonly holder?: string }) {
    const { signer, name } = createIssuer();
    const { id, issuer = name } = await notary.addIssuer({ key: signer.publicKey, ...names });
    const register = async (): Promise<string> => {
      const [outcome = assert.fail()] = await anybody.register([await signStatement(claimsOf(issuer), signer)]);
      return "error" in outcome ? outcome.error.code : "registered";
    };
    return { id, issuer, register };
  }
  const hers = [
    await enroll({ issuer: "dora clerk" }),
    await enroll({ issuer: "Deeds", holder: "Dora Clerk" }),
    await enroll({ holder: "Dora Clerk" }),
  ];
  const others = [
    await enroll({ issuer: "Deeds", holder: "Ana" }),
    await enroll({ issuer: "Dora Clerk", holder: "Ana" }),
    await enroll({ issuer: "Scanner" }),
  ];
  for (const key of hers) assert.equal(await key.register(), "registered");
  const listed = (await staff.list())[1]?.keys;

  const left = await ana.staff.remove(dora.id);
  for (const key of hers) assert.equal(await key.register(), "POLICY_ISSUER_REVOKED", key.issuer);
  for (const key of others) assert.equal(await key.register(), "registered", key.issuer);
  assert.deepEqual([listed, left.keys], [hers.map(({ issuer }) => issuer), []]);
  await staff.remove(dora.id);
  const actions = await createAccessClient({ url: server.url, token: server.token }).listActions();
  assert.deepEqual(
    actions
      .filter(({ action }) => action === "issuer-revoked")
      .map(({ who, facts }) => [who, facts["id"], facts["since"]]),
    hers.map(({ id }) => ["Ana", id, undefined]).reverse(),
  );
  assert.doesNotMatch(JSON.stringify(await anybody.listIssuers()), /"Ana"/, "a holder's name is not public");
});

test("while an action is missing, leaving does not claim that all of a person's tokens have ended", async (t) => {
  const { server, hire } = await openOffice(t);
  const dora = await hire("Dora", "reader");
  await createAccessClient({ url: server.url, token: server.token }).addToken({ name: "Dora", roles: ["reader"] });
  await server.close();
  {
    using db = new DatabaseSync(dataFolder(server.data).access);
    db.exec("DELETE FROM actions WHERE entry_index = (SELECT max(entry_index) FROM actions)");
  }
  const { staff } = await openOffice(t, { data: server.data });
  await assert.rejects(staff.remove(dora.id), { code: "UNAVAILABLE_MISMATCH", message: /Dora has left, but/ });
  assert.equal((await staff.list())[0]?.state, "left");
});
