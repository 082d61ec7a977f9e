import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, createVaultClient } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { tokenWith } from "../../test-kit/register.ts";

test("the vault's readers learn which instrument a scan is, and see its pages", async (t) => {
  const server = await startTestServer(t, { registers: ["land", "instruments"] });
  const { url } = server;
  const registrar = await tokenWith(server, "registrar");
  const custodian = await tokenWith(server, "custodian", "registrar");
  const reader = await tokenWith(server, "reader");
  const clerk = createCounterClient("instruments", { url, token: registrar });
  const vault = createVaultClient({ url, token: custodian });
  const get = (path: string, token = reader) =>
    server.fetch(`/v1/objects/${path}`, { headers: { authorization: `Bearer ${token}` } });
  const instrumentOf = async (id: string, query = "") =>
    (await (await get(`${id}/instrument${query}`)).json()).instrument;
  async function store(title: string): Promise<{ scan: string; id: string }> {
    const { scan } = await clerk.storeScan(testPdf(title));
    return { scan, id: (await vault.find({})).objects[0]?.id ?? "" };
  }
  const lines = [
    { role: "grantor", name: "OAK, BEN" },
    { role: "grantee", name: "KENT BANK" },
  ];
  const [mortgage, deed, abandoned] = [await store("Mortgage"), await store("Deed"), await store("Draft")];
  const first = await clerk.record({ scan: deed.scan, values: { kind: "deed" }, lines });
  const second = await clerk.record({ scan: mortgage.scan, values: { kind: "mortgage" }, lines });

  await t.test("each scan has its own instrument, in whatever order they were recorded", async () => {
    const { number } = second;
    const expected = { register: "instruments", number, title: `Mortgage ${number}`, pages: 1 };
    assert.deepEqual(await instrumentOf(mortgage.id), expected);
    assert.equal((await instrumentOf(mortgage.id, "?language=es")).title, `Hipoteca ${number}`);
    assert.equal((await instrumentOf(deed.id)).number, first.number);
    assert.deepEqual(await (await get(`${abandoned.id}/instrument`, custodian)).json(), {});
  });

  await t.test("looking at a page is in the custody record, with its purpose", async () => {
    assert.equal((await get(`${deed.id}/pages/1?purpose=audit`)).headers.get("content-type"), "image/png");
    assert.partialDeepStrictEqual((await vault.custody(deed.id)).events.at(-1), { action: "read", purpose: "audit" });
    assert.equal((await get(`${deed.id}/pages/2`)).status, 404);
  });

  await t.test("whoever may not read the vault gets neither", async () => {
    for (const path of ["instrument", "pages/1"])
      assert.equal((await get(`${deed.id}/${path}`, registrar)).status, 403);
  });

  await t.test("an erased scan shows no page, though it was shown a moment ago", async () => {
    const headers = { authorization: `Bearer ${custodian}`, "content-type": "application/json" };
    const body = JSON.stringify({ order: "order 7", purpose: "expunged" });
    assert.equal((await server.fetch(`/v1/objects/${deed.id}/erase`, { method: "POST", headers, body })).status, 200);
    assert.partialDeepStrictEqual(await (await get(`${deed.id}/pages/1`)).json(), { code: "POLICY_ERASED" });
  });
});
