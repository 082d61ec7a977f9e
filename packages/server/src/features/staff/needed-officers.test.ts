// The last needed officer leaves after a successor is in office, unless access must end now.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import type { OfficeChange } from "@attestry/core/internal/staff-client";
import type { Member } from "../../../../notary/test-kit/access/staff.ts";
import { openOffice } from "../../../test-kit/access/office.ts";

const joins = (office: string, { party }: Member): OfficeChange => ({ office, party, how: "joins" });
const refusal = { code: "POLICY_LOCK_OUT", data: { status: 409, fault: "successor-needed" } };

/** Ana is the only officer, and Eva the only senior officer. */
async function setScene(t: TestContext) {
  const { server, staff, hire } = await openOffice(t, { registers: ["land"] });
  const [ana, eva] = [await hire("Ana"), await hire("Eva")];
  await staff.appoint("land", [joins("officer", ana), joins("senior", eva)]);
  const registers = createRegisterClient({ url: server.url });
  return {
    server,
    staff,
    hire,
    ana,
    eva,
    leave: ({ id }: { id: string }) => staff.remove(id, undefined, { requiresSuccessor: true }),
    async approve(...members: readonly Member[]): Promise<void> {
      const { id } = (await registers.proposals("land")).at(-1) ?? assert.fail();
      for (const member of members) await registers.approveRules("land", id, member.approve(id));
    },
  };
}

test("after an election, the officers leave once their successors are in office", async (t) => {
  const { server, staff, hire, ana, eva, leave, approve } = await setScene(t);
  await createAccessClient({ url: server.url, token: server.token }).addToken({ name: "Ana", roles: ["reader"] });
  await assert.rejects(leave(ana), refusal);
  assert.partialDeepStrictEqual((await staff.list())[0], { state: "active", tokens: ["Ana"] });
  const [ben, flo] = [await hire("Ben"), await hire("Flo")];
  await staff.appoint("land", [joins("officer", ben), joins("senior", flo)]);
  await assert.rejects(leave(eva), refusal, "a proposed successor is not enough");
  await approve(ana, eva);
  for (const leaver of [ana, eva]) await leave(leaver);
  await assert.rejects(leave(flo), refusal, "Eva's ended passkey is still in office, and does not count");
  await approve(ben, flo);
  await approve(ben, flo);
  const holders = (await staff.list()).filter(({ offices }) => offices.length > 0).map(({ name }) => name);
  assert.deepEqual(holders, ["Ben", "Flo"]);
});

test("of an office's two holders who leave at once, one stays", async (t) => {
  const { staff, hire, ana, eva, leave, approve } = await setScene(t);
  const flo = await hire("Flo");
  await staff.appoint("land", [joins("senior", flo)]);
  await approve(ana, eva);
  const results = await Promise.allSettled([leave(eva), leave(flo)]);
  assert.deepEqual(results.map(({ status }) => status).sort(), ["fulfilled", "rejected"]);
});

test("a plain request ends access at once, and the listed wait is the one that a recovery meets", async (t) => {
  const { staff, hire, ana, eva, leave } = await setScene(t);
  const succession = [{ ...joins("officer", ana), how: "leaves" } as const, joins("officer", await hire("Ben"))];
  const listRecoveries = async () => (await staff.list()).flatMap(({ offices }) => offices[0]?.recovery ?? []);
  assert.deepEqual(await listRecoveries(), ["holder", "holder"]);
  await staff.remove(ana.id);
  assert.equal((await ana.session()).signedIn, false);
  await assert.rejects(staff.recover("land", succession), /only a week after/);
  assert.deepEqual(await listRecoveries(), ["holder", "announcement"]);
  await assert.rejects(leave(eva), /30 days of public notice/);
  await staff.remove(eva.id);
  await assert.rejects(staff.recover("land", succession), /announced in public/);
});

test("somebody whose passkey has ended already need not wait for a successor", async (t) => {
  const { staff, ana, leave } = await setScene(t);
  await staff.resetPasskey(ana.id);
  assert.equal((await leave(ana)).state, "left");
});
