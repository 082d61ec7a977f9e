/** A land office's day on one imported title, for tests in which the ledger's nodes fail meanwhile. */
import assert from "node:assert/strict";
import type { RegisterClient } from "@attestry/core/client";
import type { Person } from "./register.ts";
import { moveOf, partiesOfSale, type TitleStep, takeStep } from "./register-sale.ts";

/** Imports the title, and then issues an extract, sells it, freezes it, and issues another. Nothing is tried twice. */
export async function workOnTitle(client: RegisterClient, record: string, duringSale?: () => unknown): Promise<void> {
  const { ana, ben, officer, senior, judge, conveyancer } = partiesOfSale;
  const register = async (step: TitleStep, ...signers: [Person, ...Person[]]): Promise<void> => {
    const application = await takeStep(client, step, ...signers);
    assert.equal(application.state, "registered", JSON.stringify(application));
  };
  await client.importRecords("land", {
    records: [{ number: record, holders: [{ name: "A. Moreau", share: [1, 1] }] }],
  });
  await client.extract("land", record);
  const { holders, version } = await client.record("land", record);
  const identification = { record, name: "identify", change: moveOf(holders[0]?.party ?? "", ana) };
  await register(identification, ana, conveyancer, officer, senior);
  await Promise.all([
    register({ record, name: "transfer", change: moveOf(ana.party, ben) }, ben, ana, officer),
    duringSale?.(),
  ]);
  await client.extract("land", record);
  await register({ record, name: "freeze", change: [{ verb: "add", kind: "freeze" }] }, judge);
  await client.extract("land", record);
  const frozen = await client.record("land", record);
  assert.equal(frozen.version, version + 3);
  assert.equal(frozen.ledger?.state, "in force");
}

/** Proposes the officials of `workOnTitle`. */
export async function proposeOfficials(client: RegisterClient): Promise<void> {
  const { officer, senior, judge, conveyancer } = partiesOfSale;
  await client.proposeOfficials("land", {
    officer: [officer.party],
    senior: [senior.party],
    court: [judge.party],
    conveyancer: [conveyancer.party],
  });
}
