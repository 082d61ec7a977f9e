import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "@attestry/core/register";
import { startTestServer } from "../../../../test-kit/notary.ts";
import { countyAt, createPeople } from "../../../../test-kit/registers/county.ts";

test("a rule file that names a first ledger", async (t) => {
  const { admin } = countyAt(await startTestServer(t));
  const { officer, senior } = createPeople();
  const offices = { officer: [officer.party], senior: [senior.party] };
  async function proposeLedger(register: string) {
    const ledger = { chainId: 1337, contract: `0x${"1".repeat(40)}` };
    return admin.proposeRules(register, JSON.stringify({ ...JSON.parse((await admin.rules(register)).text), ledger }));
  }
  const isOnLedger = async (register: string) => parseRules((await admin.rules(register)).text).ledger !== undefined;

  await t.test("is refused for hidden records while no officer can be asked", async () => {
    await admin.importRecords("births", { records: [{ number: "B1", holders: [], fields: { name: "Al Ash" } }] });
    await assert.rejects(proposeLedger("births"), { code: "POLICY_LEDGER", message: /first appoint: officer, senior/ });
  });

  await t.test("waits for every approving office", async () => {
    await admin.proposeOfficials("births", offices);
    const { id } = (await proposeLedger("births")).proposal ?? assert.fail("it took effect at once");
    await admin.approveRules("births", id, await officer.sign(id));
    assert.equal(await isOnLedger("births"), false);
    await admin.approveRules("births", id, await senior.sign(id));
    assert.equal(await isOnLedger("births"), true);
  });

  await t.test("needs no approval in a public register, or in one without records and officers", async () => {
    await admin.proposeOfficials("land", offices);
    for (const register of ["land", "court-orders"]) {
      await proposeLedger(register);
      assert.equal(await isOnLedger(register), true, register);
    }
  });
});
