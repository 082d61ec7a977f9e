// A token that is kept at a change of staff goes on working, or the change is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type AccessClient, createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { generateSecret, hashSecret } from "../../../../notary/src/access/secrets.ts";
import { openOffice } from "../../../test-kit/access/office.ts";

test("a kept token", async (t) => {
  const clock = { ms: Date.now() };
  const { server, staff, hire } = await openOffice(t, { registers: [], clock: () => clock.ms });
  const { url } = server;
  const access = createAccessClient({ url, token: server.token });
  async function addToken(maker: AccessClient, name: string, role = "creator") {
    const { id, token = "" } = await maker.addToken({ name, roles: [role] });
    return { id, token, access: createAccessClient({ url, token }) };
  }
  async function hireWithDock(name: string, ...roles: string[]) {
    const member = await hire(name, "administrator", ...roles);
    const ownAccess = createAccessClient({ url, fetch: member.fetch });
    return { ...member, access: ownAccess, dock: await addToken(ownAccess, `Dock of ${name}`) };
  }
  const statusOf = async ({ token }: { token: string }): Promise<number> =>
    (await fetch(`${url}/v1/session`, { headers: { authorization: `Bearer ${token}` } })).status;
  const ownerOf = async ({ id }: { id: string }) => (await access.listTokens()).find((token) => token.id === id)?.owner;
  const cannotKeep = { code: "POLICY_FORBIDDEN", data: { status: 403, fault: "cannot-keep" } };
  const deputy = await hireWithDock("Deputy");

  await t.test("is not taken over if the change is refused", async () => {
    await assert.rejects(staff.setRoles(deputy.id, [], [deputy.dock.id]), { code: "POLICY_LOCK_OUT" });
    assert.equal(await ownerOf(deputy.dock), "Deputy");
  });

  await t.test("outlasts each repetition of the removal, also if it bears the leaver's name", async () => {
    const ana = await hireWithDock("Ana");
    const named = await addToken(access, "Ana");
    const keep = [ana.dock.id, named.id];
    await deputy.staff.remove(ana.id, keep);
    for (const repeatedKeep of [keep, undefined, []]) await staff.remove(ana.id, repeatedKeep);
    assert.equal(await statusOf(ana.dock), 200);
    assert.equal(await statusOf(named), 200);
    assert.equal(await ownerOf(ana.dock), "Deputy");
  });

  await t.test("passes from one leaver to the next, and ends with one who does not pass it on", async () => {
    const [ben, cy, dan] = [await hireWithDock("Ben"), await hireWithDock("Cy"), await hireWithDock("Dan")];
    await cy.staff.remove(ben.id, [ben.dock.id]);
    await dan.staff.remove(cy.id, [ben.dock.id]);
    const { givenOut } = await dan.staff.remove(cy.id, [ben.dock.id]);
    assert.partialDeepStrictEqual(givenOut, [{ id: ben.dock.id, isTakenOver: true }]);
    await staff.remove(dan.id);
    assert.equal(await statusOf(ben.dock), 401);
  });

  await t.test("still ends with the person whose name it bears", async () => {
    const [eva, flo] = [await hireWithDock("Eva"), await hire("Flo")];
    const named = await addToken(eva.access, "Flo");
    await staff.remove(eva.id, [named.id]);
    await staff.remove(flo.id);
    assert.equal(await statusOf(named), 401);
  });

  await t.test("keeps a role that an administrator loses, or gives up", async () => {
    const [gus, hal] = [await hireWithDock("Gus", "creator"), await hireWithDock("Hal", "creator")];
    const unaffected = await addToken(gus.access, "Reports", "auditor");
    await deputy.staff.setRoles(gus.id, ["administrator"], [gus.dock.id, unaffected.id]);
    await hal.staff.setRoles(hal.id, ["administrator"], [hal.dock.id]);
    assert.equal(await statusOf(gus.dock), 200);
    assert.equal(await statusOf(hal.dock), 200);
    assert.equal(await ownerOf(unaffected), "Gus");
  });

  await t.test("refuses the change, which does nothing, if the caller's own rights end with it", async () => {
    const ida = await hireWithDock("Ida");
    const script = await addToken(ida.access, "Script", "administrator");
    const byScript = createStaffClient({ url, token: script.token });
    for (const client of [ida.staff, byScript]) {
      await assert.rejects(client.setRoles(ida.id, ["reader"], [ida.dock.id]), cannotKeep);
      await assert.rejects(client.remove(ida.id, [ida.dock.id]), cannotKeep);
    }
    await assert.rejects(byScript.remove(ida.id, [script.id]), cannotKeep);
    const child = await addToken(script.access, "Child of the script");
    await assert.rejects(byScript.resetPasskey(ida.id, undefined, [child.id]), cannotKeep);
    assert.deepEqual((await ida.session()).roles, ["administrator"]);
    assert.equal(await statusOf(script), 200);
    await byScript.setRoles(ida.id, ["creator"], [ida.dock.id]);
    assert.equal(await statusOf(ida.dock), 200, "it needs no new owner while she has its role");
  });

  await t.test("does not save the tokens that it made, even if the first attempt fails", async (t) => {
    const jo = await hireWithDock("Jo");
    const parent = await addToken(jo.access, "Parent", "administrator");
    const child = await addToken(parent.access, "Child");
    t.mock.method(server.access.actions, "perform", () => Promise.reject(new Error("disk full")), { times: 1 });
    await assert.rejects(staff.remove(jo.id, [jo.dock.id, parent.id]));
    await staff.remove(jo.id, [jo.dock.id, parent.id]);
    assert.equal(await statusOf(parent), 200);
    assert.equal(await statusOf(child), 401);
  });

  async function addScriptForADay(maker: AccessClient, name: string) {
    const expiresAt = new Date(clock.ms + 86_400_000);
    const { token = "", ...script } = await maker.addToken({ name, roles: ["administrator"], expiresAt });
    return { ...script, staff: createStaffClient({ url, token }), access: createAccessClient({ url, token }) };
  }

  await t.test("outlasts a script that expires, since it passes to the script's owner", async () => {
    const [max, nia] = [await hireWithDock("Maxine"), await hireWithDock("Nia")];
    const script = await addScriptForADay(nia.access, "For a day");
    const helper = await addToken(script.access, "Helper of the script", "administrator");
    const { givenOut } = await createStaffClient({ url, token: helper.token }).remove(max.id, [max.dock.id]);
    assert.equal(givenOut[0]?.ownerExpiresAt, undefined);
    assert.equal(await ownerOf(max.dock), "Nia");
    await access.revokeToken(script.id);
    assert.equal(await statusOf(max.dock), 200);
    await staff.remove(nia.id);
    assert.equal(await statusOf(max.dock), 401);
  });

  await t.test("ends with that script, and says when, if it would prolong the script's own rights", async () => {
    const oda = await hireWithDock("Oda");
    const script = await addScriptForADay(access, "For another day");
    const administrator = await addToken(oda.access, "Administers", "administrator");
    const named = await addToken(script.access, "Oda", "administrator");
    const ofScript = await addToken(named.access, "Made by way of the script");
    await oda.staff.setRoles(oda.id, ["administrator", "reader"]);
    const stopped = await addToken(oda.access, "Stopped", "reader");
    await staff.setRoles(oda.id, ["administrator"]);
    const keep = [administrator.id, ofScript.id, stopped.id];
    const { givenOut } = await script.staff.remove(oda.id, keep);
    assert.deepEqual(
      givenOut.map(({ id, ownerExpiresAt }) => [id, ownerExpiresAt]),
      keep.map((id) => [id, script.expiresAt ?? assert.fail()]),
    );
  });

  await t.test("goes on signing if it bears the leaver's name", async () => {
    const pia = await hire("Pia");
    const program = await addToken(access, "Pia", "issuer");
    const sign = async (): Promise<number> => {
      const headers = { authorization: `Bearer ${program.token}`, "content-type": "application/json" };
      const body = JSON.stringify({ sha256: hashSecret(generateSecret()) });
      return (await fetch(`${url}/v1/notarize`, { method: "POST", headers, body })).status;
    };
    const before = await sign();
    assert.ok(before < 300);
    assert.deepEqual((await staff.list()).find(({ id }) => id === pia.id)?.keys, []);
    await staff.remove(pia.id, [program.id]);
    assert.equal(await sign(), before);
  });

  await t.test("works again if it had stopped, which the list shows", async () => {
    const kim = await hireWithDock("Kim");
    assert.partialDeepStrictEqual((await staff.setRoles(kim.id, [])).givenOut, [{ lostRoles: ["creator"] }]);
    await staff.setRoles(kim.id, [], [kim.dock.id]);
    assert.equal(await statusOf(kim.dock), 200);
  });

  await t.test("is its keeper's if 0.5.0 logged the keeping", async () => {
    const lou = await hireWithDock("Lou");
    await staff.setRoles(lou.id, []);
    const facts = { id: lou.dock.id, kind: "token", name: "Dock of Lou", roles: ["creator"] };
    await server.access.actions.record(localPrincipal, "token-taken-over", facts, { kept: true });
    await staff.remove(lou.id);
    assert.equal(await statusOf(lou.dock), 200);
  });

  await t.test("without an owner outlasts a repetition, unlike one that was logged after the leaving", async () => {
    const max = await hire("Max", "administrator");
    async function addOwnerless(name: string) {
      const [id, token] = [name.padEnd(16, "A"), `atk_${generateSecret()}`];
      const maker = { kind: "person", id: max.id, name: "Max", roles: new Set([]) } as const;
      const facts = { id, kind: "token", name, roles: ["creator"], expiresAt: null, certificate: null };
      await server.access.actions.record(maker, "token-added", facts, { key: hashSecret(token) });
      return { id, token };
    }
    const kept = await addOwnerless("Kept");
    await server.access.people.offboard(localPrincipal, max.id, async () => {}); // 0.5.0 logged no keeping of these
    clock.ms += 1000;
    const late = await addOwnerless("Late");
    await staff.remove(max.id);
    assert.equal(await statusOf(kept), 200);
    assert.equal(await statusOf(late), 401);
    await deputy.staff.remove(max.id, [kept.id]);
    assert.equal(await ownerOf(kept), "Deputy");
  });
});
