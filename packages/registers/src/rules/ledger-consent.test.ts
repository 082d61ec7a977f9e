import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople } from "../../test-kit/county.ts";

const ledger = { chainId: 1337, contract: `0x${"1".repeat(40)}` };
const lacksApprovers = { code: "POLICY_LEDGER", message: /first appoint: / };

test("a rule file that names a first ledger", async (t) => {
  const registers = ["land", "births", "court-orders", "instruments"];
  const server = await startTestServer(t, { registers });
  const { admin } = countyAt(server);
  const { officer, senior } = createPeople();
  const offices = { officer: [officer.party], senior: [senior.party] };
  const readRules = async (register: string) => JSON.parse((await admin.rules(register)).text);
  const propose = async (register: string, members: object) =>
    admin.proposeRules(register, JSON.stringify({ ...(await readRules(register)), ...members }));
  const proposeLedger = (register: string) => propose(register, { ledger });
  const isOnLedger = async (register: string) => parseRules((await admin.rules(register)).text).ledger !== undefined;
  const land = { ...(await readRules("land")), visibility: { public: ["all"] } };
  const copyLand = (register: string, members: object = {}) =>
    admin.proposeRules(register, JSON.stringify({ ...land, register, ...members }));
  const hiding = { visibility: { public: [], officers: ["all"] } };

  await t.test("is refused for hidden records while no officer can be asked", async () => {
    await admin.importRecords("births", { records: [{ number: "B1", holders: [], fields: { name: "Al Ash" } }] });
    await assert.rejects(proposeLedger("births"), { code: "POLICY_LEDGER", message: /first appoint: officer, senior/ });
  });

  await t.test("is refused for an empty register too, whose later officers would never be asked", async () => {
    await assert.rejects(proposeLedger("court-orders"), lacksApprovers);
  });

  await t.test("waits for every approving office", async () => {
    await admin.proposeOfficials("births", offices);
    const { id } = (await proposeLedger("births")).proposal ?? assert.fail("it took effect at once");
    await admin.approveRules("births", id, await officer.sign(id));
    assert.equal(await isOnLedger("births"), false);
    await admin.approveRules("births", id, await senior.sign(id));
    assert.equal(await isOnLedger("births"), true);
  });

  await t.test("is refused for a recording desk, whichever comes first", async () => {
    await admin.proposeOfficials("instruments", { recorder: [officer.party] });
    await assert.rejects(proposeLedger("instruments"), /recording desk .* Keep this register off the ledger/);

    const desk = await readRules("instruments");
    const { shield: _, ...steps } = desk.steps;
    await admin.proposeRules("papers", JSON.stringify({ ...desk, register: "papers", steps, ledger }));
    await assert.rejects(propose("papers", { steps: desk.steps }), /recording desk .* in a register of its own/);
  });

  await t.test("is refused for rules that the contract has no room for, whichever comes first", async () => {
    const transfer = {
      ...land.steps.transfer,
      needs: [...land.steps.transfer.needs, ["officer", "senior", "surveyor"]],
    };
    const steps = { ...land.steps, transfer };
    const tooLarge = { code: "POLICY_LEDGER", message: /steps.transfer.needs\[\d\]: the contract has room for 2/ };
    await assert.rejects(copyLand("large", { steps, ledger }), tooLarge);
    await copyLand("large", { ledger });
    await assert.rejects(propose("large", { steps }), tooLarge);
  });

  await t.test("needs officers if rules that hide come with the ledger, or after it", async () => {
    await copyLand("plots");
    await assert.rejects(propose("plots", { ledger, ...hiding }), lacksApprovers);
    await proposeLedger("plots");
    await assert.rejects(propose("plots", hiding), lacksApprovers);
  });

  await t.test("is refused in a new register that hides records, even if the file lists officers", async () => {
    const members = { ledger, officials: { ...land.officials, ...offices } };
    await assert.rejects(copyLand("hidden", { ...members, ...hiding }), { code: "POLICY_LEDGER" });
    await copyLand("open", members);
  });

  await t.test("needs no approval in a public register", async () => {
    await admin.proposeOfficials("land", offices);
    await proposeLedger("land");
    assert.equal(await isOnLedger("land"), true);
  });
});
