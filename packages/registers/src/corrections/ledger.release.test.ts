// Every mistake in a land register is mended on a real local chain, and the title never differs from its ledger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256, verify } from "@attestry/core";
import { isCanceledRecord } from "@attestry/core/internal/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { trustIn } from "../../../server/test-kit/notary.ts";
import { openCorrectionOffice, people } from "../../test-kit/correction-office.ts";
import { checkEveryMistake } from "../../test-kit/every-mistake.ts";

test("every mistake in land, on a ledger", async (t) => {
  const office = await openCorrectionOffice(t, ["land"], { isOnLedger: true });

  await checkEveryMistake(t, office, "land", async (record) => {
    assert.equal((await record.read()).ledger?.state, "in force");
    const { pdf, proof } = await office.admin.extract("land", record.number);
    const { verdict } = await verify({ proof, digest: sha256(pdf), trust: trustIn(office.server.notary) });
    assert.equal(verdict, "verified");
  });
  await office.audit();
});

test("a whole import is corrected and then canceled, on a ledger", async (t) => {
  const office = await openCorrectionOffice(t, ["land"], { isOnLedger: true });
  const { admin } = office;
  const numbers = ["1", "2", "3"];
  const reason = "The wrong table.";
  const tableWith = (name: string) =>
    numbers.map((number) => ({ number, holders: [{ name, share: [1, 1] as const }] }));

  const readTitles = (version: number) =>
    eventually(
      () => Array.fromAsync(numbers, (number) => admin.record("land", number)),
      (titles) => titles.every((title) => title.version === version && title.ledger?.state === "in force"),
    );
  async function approveSet(set = 0): Promise<void> {
    for (const { application } of (await admin.applications("land", { with: set })).applications)
      await office.approve("land", await admin.application("land", application), people.officer, people.senior);
  }

  await admin.importRecords("land", { records: tableWith("Ana Vraga"), source: "a".repeat(64) });
  const rightTable = { records: tableWith("Ana Varga"), source: "b".repeat(64), correct: { reason } };
  const { corrections } = await admin.importRecords("land", rightTable);
  await approveSet(corrections?.set);
  for (const { holders } of await readTitles(2)) assert.partialDeepStrictEqual(holders, [{ name: "Ana Varga" }]);

  await approveSet((await admin.cancelImport("land", "1", { reason })).set);
  for (const { steps } of await readTitles(3)) assert.ok(isCanceledRecord(steps));
  await office.audit();
});
