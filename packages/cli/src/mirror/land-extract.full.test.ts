// A mirror calls an extract of land current only while the office has no recorder's index that could replace it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { createRegisterClient, type Standing } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { mirrorLog } from "@attestry/core/mirror";
import { officeAt, paper, startInstruments } from "../../../registers/test-kit/counter.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { fetchFrom, type MemoryStore, memoryStore, mirrorUrl } from "../../test-kit/mirror.ts";

test("an extract of land at a mirror", async (t) => {
  const server = await startVaultServer(t);
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const holders = [{ name: "Ida Wren", share: [1, 1] as const }];
  const records = [
    { number: "1", holders, parcels: [{ number: "P-7" }] },
    { number: "12-300", holders },
  ];
  await admin.importRecords("land", { records });
  const { rules = "", profile } = (await admin.templates()).find(({ name }) => name === "licenses") ?? {};
  await admin.proposeRules("licenses", rules, profile);
  const { pdf } = await admin.extract("land", "1");
  const { pdf: withoutParcels } = await admin.extract("land", "12-300");
  const trust = await server.notary.ownTrust();
  async function standingAt(store?: MemoryStore, file = pdf): Promise<Standing> {
    const reach = () => reachNotary(store ? { url: mirrorUrl, fetch: fetchFrom(store) } : { url: server.url });
    const context = { trust, pins: { list: () => [], add() {} }, reach };
    return (await judgeContent({ digest: sha256(file), content: contentOf(file) }, context)).standing;
  }
  const unknown = { state: "unknown", cause: "register" };
  const store = memoryStore();

  await t.test("it is not known while the mirror lacks the rules that the log names", async () => {
    const withOtherRules: typeof fetch = async (url, init) =>
      String(url).endsWith("/licenses/rules") ? Response.json({ text: `${rules}\n` }) : fetch(url, init);
    await mirrorLog({ url: server.url, store, fetch: withOtherRules });
    assert.deepEqual(await standingAt(store), unknown);
  });

  await t.test("it is in force in an office without an index, also at a mirror's mirror", async () => {
    await mirrorLog({ url: server.url, store });
    assert.deepEqual(await standingAt(store), { state: "in_force" });
    assert.deepEqual(await standingAt(store, withoutParcels), { state: "in_force" });
    const second = memoryStore();
    await mirrorLog({ url: mirrorUrl, fetch: fetchFrom(store), store: second });
    assert.deepEqual(await standingAt(second), { state: "in_force" });
  });

  await t.test("it is not known once the office has opened an index", async () => {
    const { record } = officeAt(server.url, await startInstruments(server));
    const lines = ["P-7", "12-300"].map((name) => ({ role: "parcel", name }));
    await record(await paper("lien"), "lien", "", "", { lines });
    await mirrorLog({ url: server.url, store });
    for (const file of [pdf, withoutParcels]) {
      assert.equal((await standingAt(undefined, file)).state, "ended");
      assert.deepEqual(await standingAt(store, file), unknown);
    }
  });
});
