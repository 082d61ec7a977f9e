// The rarer cases of recovering offices: a ledger, a sole approver, and announcements that cannot be made or have lapsed.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { localLedger } from "../../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { newMember } from "../../../../notary/test-kit/access/staff.ts";
import { awaitLedger } from "../../../../registers/test-kit/register-sale.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { dayMs, setRecoveryScene } from "../../../test-kit/access/recovery.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";

async function setScene(t: TestContext) {
  const clock = { ms: Date.now() - 100 * dayMs };
  const { server, staff } = await openOffice(t, { registers: ["land"], clock: () => clock.ms });
  return { ...(await setRecoveryScene(server, staff)), staff, clock };
}

test("the operator cannot recover a register on a ledger, or announce that", async (t) => {
  const data = temporaryFolder(t);
  const anchoring = [localLedger({ folder: join(data, "ledger") })];
  const { server, staff } = await openOffice(t, { data, anchoring, registers: ["land"], ledgerRegisters: ["land"] });
  await awaitLedger(server.url);
  const { resetBoth, state } = await setRecoveryScene(server, staff);
  assert.equal(await (await resetBoth()).recover(), "POLICY_LEDGER");
  assert.partialDeepStrictEqual(await state(), { needsKey: false });
  assert.deepEqual((await state()).announcements, []);
});

test("a sole recorder's recovery key needs a second member of staff", async (t) => {
  const { server, staff, hire } = await openOffice(t, { registers: ["instruments"] });
  const [recorder, colleague] = [await hire("Olga"), await hire("Ben")];
  await staff.appoint("instruments", [{ office: "recorder", party: recorder.party, how: "joins" }]);
  const { submit } = createRecoveryClient({ url: server.url });
  const statement = { register: "instruments", kind: "key", about: "1".repeat(64) } as const;
  await assert.rejects(submit(statement, colleague.sign), { code: "POLICY_FORBIDDEN" });
  assert.equal((await submit(statement, recorder.sign)).key, undefined);
  await assert.rejects(submit(statement, newMember(server.url).sign), { code: "POLICY_FORBIDDEN" });
  assert.equal((await submit(statement, colleague.sign)).key?.party, statement.about);
});

test("an announcement needs a mail server if a holder has given an address", async (t) => {
  const { staff, ana, submit, resetBoth } = await setScene(t);
  await assert.rejects(submit({ kind: "address", about: "Ana" }, ana.sign), { code: "MALFORMED_REQUEST" });
  await submit({ kind: "address", about: "ana@example.gov" }, ana.sign);
  await assert.rejects(staff.recover("land", (await resetBoth()).changes), /no mail server/);
});

test("an announcement lapses after 60 days", async (t) => {
  const { clock, resetBoth } = await setScene(t);
  const { recover } = await resetBoth();
  await recover();
  clock.ms += 60 * dayMs;
  assert.equal(await recover(), "announced");
});
