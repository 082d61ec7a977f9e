// A token has no more rights than its owner has now. The owner is its maker, until an administrator takes it over.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type AccessClient, createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { generateSecret, hashSecret } from "../../../../notary/src/access/secrets.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

test("tokens and their owners", async (t) => {
  const server = await startTestServer(t, { registers: [] });
  const { url } = server;
  const staff = createStaffClient({ url, token: server.token });
  async function hire(name: string, ...roles: string[]) {
    const { link, person } = await staff.invite(name, ["administrator", ...roles]);
    const member = await acceptLink(url, link);
    return { ...member, id: person.id, access: createAccessClient({ url, fetch: member.fetch }) };
  }
  async function addToken(maker: AccessClient, name: string, ...roles: string[]) {
    const { id, token = "" } = await maker.addToken({ name, roles });
    return { id, token, access: createAccessClient({ url, token }) };
  }
  async function rolesOf({ token }: { token: string }): Promise<string[] | "refused"> {
    const response = await fetch(`${url}/v1/session`, { headers: { authorization: `Bearer ${token}` } });
    return response.status === 401 ? "refused" : (await response.json()).roles;
  }
  const deputy = await hire("Deputy");
  const readChecklist = async () => (await deputy.access.checklist()).items;

  await t.test("a demoted administrator's token does not give them the role back", async () => {
    const ana = await hire("Ana", "reader");
    const token = await addToken(ana.access, "by Ana", "administrator", "reader");
    const child = await addToken(token.access, "by her token", "custodian");
    const { link } = await createStaffClient({ url, token: token.token }).invite("Friend", ["administrator"]);
    await staff.setRoles(ana.id, ["reader"]);
    assert.deepEqual(await rolesOf(token), ["reader"]);
    assert.equal(await rolesOf(child), "refused");
    await assert.rejects(acceptLink(url, link), { code: "POLICY_SIGN_IN" });
    assert.partialDeepStrictEqual(await server.checks.list(), [
      { code: "token-limited", names: ["by Ana", "by her token"] },
    ]);

    const takenOver = await deputy.access.takeOverToken(token.id);
    assert.equal(takenOver.madeBy, "Ana");
    assert.equal(takenOver.owner, "Deputy");
    assert.deepEqual(await rolesOf(child), ["custodian"]);
    await staff.remove(ana.id);
    assert.deepEqual(await rolesOf(token), ["administrator", "reader"]);
    const listed = (await staff.list()).find(({ id }) => id === deputy.id);
    assert.deepEqual(listed?.tokens, ["by Ana", "by her token"]);
  });

  await t.test("a role that an administrator loses is lost to their tokens, but not one they never had", async () => {
    const ben = await hire("Ben", "custodian");
    const token = await addToken(ben.access, "by Ben", "custodian", "auditor");
    await staff.setRoles(ben.id, ["administrator"]);
    assert.deepEqual(await rolesOf(token), ["auditor"]);
    await staff.remove(ben.id);
  });

  await t.test("a revoked token's tokens stop, and no token takes over itself or its maker", async () => {
    const first = await addToken(deputy.access, "first", "administrator");
    const second = await addToken(first.access, "second", "administrator");
    const third = await addToken(second.access, "third", "reader");
    for (const { id } of [first, second])
      await assert.rejects(second.access.takeOverToken(id), { code: "POLICY_FORBIDDEN" });
    await deputy.access.revokeToken(first.id);
    assert.equal(await rolesOf(third), "refused");
    for (const id of [first.id, "A".repeat(16)])
      await assert.rejects(deputy.access.takeOverToken(id), { code: "NOT_FOUND" });
    for (const { id } of [second, third]) await deputy.access.revokeToken(id);
  });

  await t.test("whoever keeps a leaver's token takes it over, unless they are the leaver", async () => {
    const [cy, dan] = [await hire("Cy"), await hire("Dan")];
    const token = await addToken(cy.access, "by Cy", "reader");
    await dan.staff.remove(cy.id, [token.id]);
    assert.deepEqual(await rolesOf(token), ["reader"]);
    await assert.rejects(dan.staff.remove(dan.id, [token.id]), { code: "POLICY_FORBIDDEN" });
    await dan.staff.remove(dan.id);
    assert.equal(await rolesOf(token), "refused");
  });

  await t.test("a new passkey revives no token that has lost its rights", async () => {
    const flo = await hire("Flo");
    const token = await addToken(flo.access, "by Flo", "administrator");
    await staff.setRoles(flo.id, []);
    await staff.resetPasskey(flo.id, undefined, [token.id]);
    assert.equal(await rolesOf(token), "refused");
    await staff.remove(flo.id);
  });

  await t.test("the accounts that a person let in are listed with them", async () => {
    const eva = await hire("Eva");
    await acceptLink(url, (await eva.staff.invite("Second Eva", ["administrator"])).link);
    assert.deepEqual((await staff.remove(eva.id)).invitedPeople, ["Second Eva"]);
  });

  await t.test("an earlier version's token outlasts its maker, and is listed until it is taken over", async () => {
    const [id, token] = ["B".repeat(16), `atk_${generateSecret()}`];
    const maker = { kind: "sso", id: "entra:gone", name: "entra:gone", roles: new Set([]) } as const;
    const facts = { id, kind: "token", name: "Old", roles: ["reader"], expiresAt: null, certificate: null };
    await server.access.actions.record(maker, "token-added", facts, { key: hashSecret(token) });
    assert.deepEqual(await rolesOf({ token }), ["reader"]);
    assert.partialDeepStrictEqual(await readChecklist(), [{ code: "owners-missing", names: ["Old"] }]);
    await deputy.access.takeOverToken(id);
    assert.partialDeepStrictEqual(await readChecklist(), [{ code: "owners-known" }]);
  });
});
