// A session reads as an official only if that official's own passkey opened it, and only while passkey and office last.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createAccessClient, createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { sealKind } from "@attestry/core/internal/register";
import { hashSecret } from "../../../../notary/src/access/secrets.ts";
import { createBrowser } from "../../../../notary/test-kit/access/browser.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { countyAt, opening } from "../../../../registers/test-kit/county.ts";
import { caption, openCourt, register } from "../../../../registers/test-kit/court.ts";
import { createPerson, hashOf, passOf } from "../../../../registers/test-kit/register.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";

test("a judge's session and a sealed order", async (t) => {
  const data = temporaryFolder(t);
  const { server, staff, hire } = await openOffice(t, { data, registers: [register] });
  const { url } = server;
  const county = countyAt(server);
  const [ana, ben, eva] = [await hire("Ana"), await hire("Ben", "administrator"), await hire("Eva")];
  const carmen = await hire("Carmen");
  const [judge, clerk] = [createPerson(), createPerson()];
  const judges = [judge.party, ana.party, ben.party];
  await county.admin.proposeOfficials(register, { judge: [...judges, eva.party], clerk: [clerk.party, carmen.party] });
  const court = await openCourt(server, { judge, clerk });
  await court.enter("PO-1");
  await court.take("PO-1", "seal-record", { change: [{ verb: "add", kind: sealKind }] });

  const clientWith = (send: typeof fetch): RegisterClient => createRegisterClient({ url, fetch: send });
  const withHeaders = (send: typeof fetch, headers: Record<string, string>): RegisterClient =>
    clientWith((address) => send(address, { headers }));
  const withSession = (id: string): RegisterClient => withHeaders(fetch, { cookie: `attestry-session=${id}` });
  const checkReads = async (client: RegisterClient): Promise<void> =>
    assert.equal((await client.record(register, "PO-1")).number, "PO-1");
  const checkHidden = (client: RegisterClient): Promise<void> =>
    assert.rejects(client.record(register, "PO-1"), { code: "NOT_FOUND" });

  await t.test("she reads it without a role or a pass", () => checkReads(clientWith(ana.fetch)));

  await t.test("the browser may cache nothing that her session has read", async () => {
    assert.equal((await ana.fetch(`${url}/v1/entries?subject=PO-1`)).headers.get("cache-control"), "no-store");
  });

  await t.test("she finds a waiting order, and only her signature approves it", async () => {
    const request = { about: [register, "PO-2", "enter"], change: [opening], set: caption } as const;
    const waiting = await county.apply(request, clerk);
    const client = clientWith(ana.fetch);
    const { applications } = await client.applications(register, { party: ana.party });
    assert.equal(applications[0]?.application, waiting.application);
    await assert.rejects(client.approve(register, waiting.application, ana.approve("0".repeat(64))));
    const repeated = await client.approve(register, waiting.application, await clerk.sign(hashOf(waiting)));
    assert.equal(repeated.state, "waiting");
    const approved = await client.approve(register, waiting.application, ana.approve(hashOf(waiting)));
    assert.equal(approved.state, "registered");
  });

  await t.test("a citizen's pass at her desk does not get her office", async () => {
    await checkHidden(withHeaders(ana.fetch, { "x-attestry-pass": await passOf(server, createPerson()) }));
  });

  await t.test("another site's page does not get her office", () =>
    checkHidden(withHeaders(ana.fetch, { "sec-fetch-site": "cross-site" })),
  );

  await t.test("the operator's link has every role, and no official's key", async () => {
    const browser = createBrowser();
    await browser.fetch(server.makePortalLink());
    const request = { about: [register, "PO-3", "enter"], change: [opening], set: caption } as const;
    await county.apply(request, { party: carmen.party, sign: async (hash) => carmen.approve(hash) });
    const countOwn = async (send: typeof fetch): Promise<number> =>
      (await clientWith(send).applications(register, { own: true })).applications.length;
    assert.equal(await countOwn(carmen.fetch), 1);
    assert.equal(await countOwn((address, init) => browser.fetch(String(address), init)), 0);
  });

  await t.test("a judge's own token does not count", async () => {
    await checkReads(clientWith(ben.fetch));
    const access = createAccessClient({ url, fetch: ben.fetch });
    const { token = "" } = await access.addToken({ name: "Ben", roles: ["administrator"] });
    await checkHidden(createRegisterClient({ url, token }));
  });

  await t.test("single sign-on under her name does not count", async () => {
    const id = await server.access.sessions.start({ name: "agency:Ana", roles: ["reader"], provider: "agency" });
    await checkHidden(withSession(id));
  });

  await t.test("a passkey that an administrator makes for her does not count, and ends her session", async () => {
    const { link } = await staff.resetPasskey(ana.id);
    const impostor = await acceptLink(url, link);
    assert.equal((await impostor.session()).name, "Ana");
    await checkHidden(clientWith(impostor.fetch));
    await checkHidden(clientWith(ana.fetch));
  });

  await t.test("a judge who leaves office stays signed in, and reads no more", async () => {
    await checkReads(clientWith(eva.fetch));
    const { proposal } = await county.admin.proposeOfficials(register, { judge: judges });
    assert.ok(proposal);
    for (const { sign } of [judge, clerk])
      await county.anybody.approveRules(register, proposal.id, await sign(proposal.id));
    assert.equal((await eva.session()).signedIn, true);
    await checkHidden(clientWith(eva.fetch));
  });

  await t.test("a session's row that is edited to name a judge's passkey does not count", async () => {
    const id = await server.access.sessions.start({ name: "administrator", roles: ["administrator"] });
    using db = new DatabaseSync(join(data, "access.db"), { timeout: 10_000 });
    const edit = db.prepare("UPDATE sessions SET provider = ? WHERE key = ?");
    assert.equal(edit.run(`passkey ${ben.id} ${ben.party}`, hashSecret(id)).changes, 1);
    await checkHidden(withSession(id));
  });
});
