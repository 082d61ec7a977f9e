// What a person gave out is listed, and ends when they leave, lose a passkey or lose a role.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";

test("what a person gave out", async (t) => {
  const server = await startDiscloser(t, { registers: ["land"] });
  const { url } = server;
  const staff = createStaffClient({ url, token: server.token });
  const access = createAccessClient({ url, token: server.token });
  const exhibit = (await server.store(randomContent(10))).id;
  async function hire(name: string) {
    const { link, person } = await staff.invite(name, ["administrator", "custodian"]);
    return { ...(await acceptLink(url, link)), id: person.id };
  }
  const deputy = await hire("Deputy");
  const post = (path: string, body: object, send = fetch): Promise<Response> =>
    send(url + path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
  const invitationWorks = async (link: string): Promise<boolean> =>
    (await post("/auth/invitation", { secret: new URL(link).hash.slice(1) })).ok;

  async function hireGiver(name: string) {
    const member = await hire(name);
    const options = { url, fetch: member.fetch };
    const token = await createAccessClient(options).addToken({ name: `by ${name}`, roles: ["administrator"] });
    const invitation = await member.staff.invite(`Friend of ${name}`, ["administrator"]);
    await post("/v1/devices/codes", { name: `camera of ${name}` }, member.fetch);
    const { link = "" } = await createDisclosureSenderClient(options).disclose(wishFor([exhibit]));
    const [linkId = "", secret] = new URL(link).hash.slice(1).split(".");
    async function working(): Promise<string[]> {
      const states = {
        token: (await fetch(`${url}/v1/session`, { headers: { authorization: `Bearer ${token.token}` } })).ok,
        link: (await post(`/receive/${linkId}/link`, { secret })).ok,
        invitation: await invitationWorks(invitation.link),
      };
      return Object.entries(states).flatMap(([kind, works]) => (works ? [kind] : []));
    }
    return { ...member, token, linkId, working };
  }
  const kindsOf = ({ givenOut }: { givenOut: readonly { kind: string }[] }): string[] =>
    givenOut.map(({ kind }) => kind);

  const ana = await hireGiver("Ana");

  await t.test("is listed, without a recipient's name for those who read no records", async () => {
    const { token = "" } = await access.addToken({ name: "only administers", roles: ["administrator"] });
    const listedBy = async (client: typeof staff) =>
      (await client.list()).find(({ id }) => id === ana.id)?.givenOut.map(({ kind, name }) => `${kind} ${name}`);
    const others = ["invitation Friend of Ana", "enrollment-code camera of Ana"];
    assert.deepEqual(await listedBy(staff), ["token by Ana", "disclosure-link D. Counsel", ...others]);
    assert.equal((await listedBy(createStaffClient({ url, token })))?.[1], "disclosure-link ");
    await staff.setRoles(ana.id, ["administrator"]);
    assert.deepEqual(await ana.working(), ["token", "link", "invitation"]);
  });

  await t.test("after a lost passkey, invitations stay ended, and the administrator chooses the rest", async () => {
    const ben = await hireGiver("Ben");
    const { link, person } = await deputy.staff.resetPasskey(ben.id);
    assert.deepEqual(kindsOf(person), ["token", "disclosure-link"]);
    const renewed = await acceptLink(url, link);
    assert.deepEqual(await ben.working(), ["token", "link"]);
    assert.ok(await invitationWorks((await renewed.staff.invite("Later friend", [])).link));
    await deputy.staff.resetPasskey(ben.id, undefined, [ben.linkId]);
    assert.deepEqual(await ben.working(), ["link"]);
  });

  await t.test("after a lost role, invitations stay ended even if the role comes back", async () => {
    await staff.setRoles(ana.id, ["reader"], [ana.token.id]);
    assert.deepEqual(kindsOf(await staff.setRoles(ana.id, ["administrator"])), ["token"]);
    assert.deepEqual(await ana.working(), ["token"]);
  });

  await t.test("leaving ends all that is not kept, and a wrong id changes nothing", async () => {
    const dan = await hireGiver("Dan");
    await assert.rejects(staff.remove(dan.id, ["mistyped"]), { code: "CONFLICT_EXISTS" });
    assert.deepEqual(await dan.working(), ["token", "link", "invitation"]);
    assert.deepEqual(kindsOf(await staff.remove(dan.id, [dan.token.id])), ["token"]);
    assert.deepEqual(await dan.working(), ["token"]);
    const { link } = await createStaffClient({ url, token: dan.token.token ?? "" }).invite("By token", []);
    assert.ok(await invitationWorks(link));
    assert.equal((await server.ask("POST", `/v1/staff/${dan.id}/leave`)).status, 200, "without a body");
    assert.deepEqual(await dan.working(), ["token"]);
    await access.revokeToken(dan.token.id);
    assert.equal(await invitationWorks(link), false);
  });

  await t.test("a request without a body ends everything, but no link that an earlier request kept", async () => {
    const [flo, gus] = [await hireGiver("Flo"), await hireGiver("Gus")];
    await staff.remove(gus.id, [gus.linkId]);
    for (const { id } of [flo, gus]) await server.ask("POST", `/v1/staff/${id}/leave`);
    assert.deepEqual(await flo.working(), []);
    assert.deepEqual(await gus.working(), ["link"]);
  });

  await t.test("an administrator who resets their own passkey can use the link", async () => {
    const eva = await hire("Eva");
    assert.ok(await invitationWorks((await eva.staff.resetPasskey(eva.id)).link));
  });
});
