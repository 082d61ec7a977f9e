// A passkey that has ended no longer counts in registers, and no register or notary is locked for good by that.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import type { OfficeChange } from "@attestry/core/internal/staff-client";
import { parseRules } from "@attestry/core/register";
import { acceptLink, type Member } from "../../../../notary/test-kit/access/staff.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { findingsOf } from "../../../test-kit/backup.ts";

const joins = (office: string, { party }: Member): OfficeChange => ({ office, party, how: "joins" });
const leaves = (office: string, { party }: Member): OfficeChange => ({ office, party, how: "leaves" });
const weekMs = 7 * 86_400_000;

/** Ana and Ben are officers, and Eva is the only senior officer. The clock starts a week ago. */
async function setScene(t: TestContext) {
  const clock = { ms: Date.now() - weekMs };
  const office = await openOffice(t, { registers: ["land"], clock: () => clock.ms });
  const [ana, ben, eva] = [await office.hire("Ana"), await office.hire("Ben"), await office.hire("Eva")];
  await office.staff.appoint("land", [joins("officer", ana), joins("officer", ben), joins("senior", eva)]);
  const registers = createRegisterClient({ url: office.server.url });
  return {
    ...office,
    clock,
    ana,
    ben,
    eva,
    async approve(member: Member) {
      const { id } = (await registers.proposals("land")).at(-1) ?? assert.fail();
      return registers.approveRules("land", id, member.approve(id));
    },
    holders: async (name: string) => parseRules((await registers.rules("land")).text).officials[name],
  };
}

test("a leaver approves their own removal, and no other change", async (t) => {
  const { staff, hire, clock, ana, ben, eva, approve, holders } = await setScene(t);
  await staff.remove(ben.id);
  await approve(ben);
  await approve(eva);
  assert.deepEqual(await holders("officer"), [ana.party]);
  await staff.remove(eva.id);
  clock.ms += 1000;
  await staff.appoint("land", [leaves("senior", eva), joins("senior", await hire("Friend"))]);
  await assert.rejects(approve(eva), /passkey has ended/);
});

test("after a week, the operator replaces the only senior officer's lost passkey", async (t) => {
  const { server, staff, hire, clock, ana, ben, eva, approve, holders } = await setScene(t);
  const newEva = await acceptLink(server.url, (await staff.resetPasskey(eva.id)).link);
  await staff.resetPasskey(ben.id);
  const succession = [leaves("senior", eva), joins("senior", newEva)];
  const refused = (changes: OfficeChange[], message: RegExp, client = staff) =>
    assert.rejects(client.recover("land", changes), { code: "POLICY_FORBIDDEN", message });
  clock.ms += weekMs - 1000;
  await refused(succession, /only a week after it ended/);
  clock.ms += 1000;
  const admin = await hire("Admin", "administrator");
  await refused(succession, /Only the data folder's token/, admin.staff);
  await refused(succession, /must approve it first/);
  await approve(ana);
  for (const further of [
    [joins("senior", admin)],
    [joins("officer", admin)],
    [leaves("officer", ana), joins("officer", admin)],
    [leaves("officer", ben)],
  ])
    await refused([...succession, ...further], /each by one successor/);
  assert.equal((await staff.recover("land", succession)).proposal, undefined);
  assert.deepEqual(await holders("senior"), [newEva.party]);
  const actions = await createAccessClient({ url: server.url, token: server.token }).listActions(1);
  assert.partialDeepStrictEqual(actions, [{ action: "office-recovered", facts: { register: "land" } }]);
  await refused([leaves("officer", ben), joins("officer", admin)], /can approve this change/);
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("the data folder's token lets the last administrator back in", async (t) => {
  const { server, staff, hire } = await openOffice(t, { registers: ["land"] });
  const [ana, ben] = [await hire("Ana", "administrator"), await hire("Ben", "administrator")];
  const { link: bensLink } = await ana.staff.resetPasskey(ben.id);
  await assert.rejects(ana.staff.resetPasskey(ana.id), { code: "POLICY_LOCK_OUT" });
  const { link } = await staff.resetPasskey(ana.id);
  await assert.rejects(acceptLink(server.url, bensLink), { code: "POLICY_SIGN_IN" });
  assert.deepEqual((await (await acceptLink(server.url, link)).session()).roles, ["administrator"]);
});
