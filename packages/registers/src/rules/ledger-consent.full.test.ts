import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { parseRules } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening } from "../../test-kit/county.ts";

const register = "births";

test("--ledger-registers asks the officers of a register with hidden records, which works on meanwhile", async (t) => {
  const data = temporaryFolder(t);
  const { officer, senior, hospital } = createPeople();
  const options = { data, publicUrl: "https://records.example" };
  let server = await startTestServer(t, options);
  const admin = () => countyAt(server).admin;
  async function restart(): Promise<void> {
    await server.close();
    const anchoring = [localLedger({ folder: join(data, "ledger") })];
    server = await startTestServer(t, { ...options, anchoring, ledgerRegisters: [register] });
  }
  const readLedger = async () => parseRules((await admin().rules(register)).text).ledger;
  async function awaitProposal() {
    const [proposal] = await eventually(
      () => admin().proposals(register),
      (proposals) => proposals.length === 1,
    );
    return proposal ?? assert.fail();
  }
  async function notify(number: string): Promise<void> {
    const { application } = await countyAt(server).apply(
      { about: [register, number, "notify"], change: [opening] },
      hospital,
    );
    await eventually(
      () => admin().application(register, application),
      ({ state }) => state === "registered",
    );
  }
  await admin().importRecords(register, { records: [{ number: "B1", holders: [], fields: { name: "Al Ash" } }] });

  await restart();
  assert.match(
    server.warnings.join(),
    /"births" hides records.*stays off the ledger until you have filled its offices/,
  );
  await admin().proposeOfficials(register, { officer: [officer.party], senior: [senior.party] });
  const first = await awaitProposal();

  const appointment =
    (await admin().proposeOfficials(register, { hospital: [hospital.party] })).proposal ?? assert.fail();
  for (const { sign } of [officer, senior])
    await admin().approveRules(register, appointment.id, await sign(appointment.id));
  assert.equal(await readLedger(), undefined, "another change does not bring the ledger along");
  const { id } = await awaitProposal();
  await admin().approveRules(register, id, await officer.sign(id));

  await restart();
  assert.match(server.warnings.join(), /stays off the ledger until its officers approve/);
  await notify("B2");
  assert.equal(await readLedger(), undefined);
  await admin().approveRules(register, id, await senior.sign(id));
  assert.deepEqual(await readLedger(), parseRules(first.text).ledger ?? assert.fail());
  await notify("B3");

  await restart();
  await notify("B4");
  assert.deepEqual(await admin().proposals(register), []);
  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});
