// Corrections of a title's land, without a ledger and on the built-in chain.

import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { sha256, verify } from "@attestry/core";
import type { ApplicationState, MistakeCorrection } from "@attestry/core/client";
import type { Change, Parcel } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { repair } from "../../../server/src/app/repair/repair.ts";
import { startTestServer, temporaryFolder, trustIn } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople } from "../../test-kit/county.ts";
import { hashOf, type Person } from "../../test-kit/register.ts";

async function testCorrections(t: TestContext, isOnLedger: boolean): Promise<void> {
  const data = temporaryFolder(t);
  const ledger = isOnLedger && {
    anchoring: [localLedger({ folder: join(data, "ledger") })],
    ledgerRegisters: ["land"],
  };
  const server = await startTestServer(t, { data, ...ledger });
  const { admin, anybody, apply } = countyAt(server);
  const { owner, lender, officer, senior, clerk: surveyor, conveyancer } = createPeople();
  await admin.proposeOfficials("land", {
    officer: [officer.party],
    senior: [senior.party],
    surveyor: [surveyor.party],
    conveyancer: [conveyancer.party],
  });
  await eventually(
    () => anybody.rules("land"),
    ({ text }) => text.includes(officer.party) && text.includes('"ledger"') === isOnLedger,
  );

  const documents = ["e".repeat(64)];
  const settle = ({ application }: ApplicationState) =>
    eventually(
      () => admin.application("land", application),
      ({ state, missing }) => state !== "waiting" || missing !== undefined,
    );
  async function approve(state: ApplicationState, ...signers: Person[]): Promise<ApplicationState> {
    if (state.state === "refused") return state;
    for (const { sign } of signers) await anybody.approve("land", state.application, await sign(hashOf(state)));
    return settle(state);
  }
  /** Corrects the title's first entry, unless the correction names another. */
  async function correct(number: string, correction: Partial<MistakeCorrection>, ...parties: Person[]) {
    const application = (await admin.record("land", number)).steps[0]?.application ?? 0;
    const filed = await admin.correctMistake("land", number, { application, reason: "Mistyped.", ...correction });
    return approve(filed, officer, senior, ...parties);
  }
  async function importTitle(number: string, parcel: Parcel, key?: string): Promise<void> {
    const holders = [{ name: "A. Moreau", ...(key && { key }), share: [1, 1] as const }];
    await admin.importRecords("land", { records: [{ number, holders, parcels: [parcel] }] });
    assert.deepEqual((await admin.record("land", number)).parcels, [parcel]);
  }
  const titlesOf = async (parcel: string) => [
    ...(await admin.find("land", { parcel })),
    ...(await admin.search("land", parcel)).map(({ number }) => number),
  ];
  async function checkExtract(number: string): Promise<void> {
    const { pdf, proof } = await admin.extract("land", number);
    const { verdict, checks } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
    assert.equal(verdict, "verified", JSON.stringify(checks));
  }
  const assertRegistered = ({ state, message }: ApplicationState) => assert.equal(state, "registered", message);

  await t.test("a title keeps its number, and frees the wrong parcel", async () => {
    await importTitle("1", { number: "P7", area: 50 });
    const parcels = [{ number: "P1", area: 500 }];
    const done = await correct("1", { parcels, documents }, conveyancer);
    assertRegistered(done);

    const record = await admin.record("land", "1");
    assert.deepEqual(record.parcels, parcels);
    assert.deepEqual(
      record.steps.map(({ changes }) => changes?.find(({ role }) => role === "parcels")?.text),
      ["P7, 50 m²", "P1, 500 m²"],
    );
    assert.deepEqual([await titlesOf("P1"), await titlesOf("P7")], [["1", "1"], []]);
    await checkExtract("1");

    await importTitle("7", { number: "P7" });
    assert.equal((await correct("7", { parcels })).reason, "PARCEL");
    assert.equal((await correct("1", { application: done.application, cancel: true })).reason, "PARCEL");
  });

  await t.test("a canceled title frees its parcel, and is not reopened once another title has it", async () => {
    const canceled = await correct("7", { cancel: true, documents }, conveyancer);
    await importTitle("8", { number: "P7" });
    assert.equal((await correct("7", { application: canceled.application, cancel: true })).reason, "PARCEL");
  });

  await t.test("the owner and the lender consent to another area", async () => {
    await importTitle("2", { number: "P2", area: 20 }, owner.party);
    const change: Change[] = [{ verb: "add", kind: "mortgage", party: lender.party, amount: 5, currency: "USD" }];
    await settle(await apply({ about: ["land", "2", "charge"], change }, owner, officer));

    const waiting = await correct("2", { parcels: [{ number: "P2", area: 200 }] });
    assert.deepEqual(new Set(waiting.missing?.map(({ party }) => party)), new Set([owner.party, lender.party]));
    assertRegistered(await approve(waiting, owner, lender));
    await checkExtract("2");
  });

  await t.test("a rounded area gets its exact figure, for which nobody's consent is needed", async () => {
    const exact = { number: "P5", area: 465, statedArea: "5000 sq ft" };
    const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
    const importAgain = (parcel: Parcel) =>
      admin.importRecords("land", { records: [{ number: "5", holders, parcels: [parcel] }] });
    await importTitle("5", { number: "P5", area: 465 }, owner.party);
    assert.equal((await importAgain(exact)).unchanged, 1);

    await assert.rejects(correct("5", { parcels: [{ ...exact, area: 466 }] }), { message: /does not match/ });
    assertRegistered(await correct("5", { parcels: [{ number: "P5", statedArea: "5000 sq ft" }] }));

    const record = await admin.record("land", "5");
    assert.deepEqual(record.parcels, [exact]);
    assert.deepEqual(
      record.steps.map(({ changes }) => changes?.find(({ role }) => role === "parcels")?.text),
      ["P5, 465 m²", "P5, 5000 sq ft"],
    );
    assert.equal((await importAgain({ number: "P5", area: 465 })).unchanged, 1);
    assert.equal((await importAgain({ ...exact, statedArea: "5001 sq ft" })).refused.length, 1);
    await checkExtract("5");
  });

  await t.test("an import derives the square meters, and a division adds up the exact figures", async () => {
    const row = (number: string, parcel: Omit<Parcel, "number">) => ({
      number,
      holders: [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }],
      parcels: [{ number: `P${number}`, ...parcel }],
    });
    const records = [row("6", { statedArea: "15000 sq ft" }), row("61", { area: 1, statedArea: "2 ha" })];
    const { refused } = await admin.importRecords("land", { records });
    assert.deepEqual(
      refused.map(({ number }) => number),
      ["61"],
    );

    // 1,394 m² become six times 232, which is 1,392.
    const opens = [..."abcdef"].map(
      (letter): Change => ({
        verb: "open",
        record: `6${letter}`,
        holders: [{ party: owner.party, share: [1, 1] }],
        parcels: [{ number: `P6${letter}`, area: 232, statedArea: "2500 sq ft" }],
      }),
    );
    const change: Change[] = [{ verb: "close" }, ...opens];
    assertRegistered(await settle(await apply({ about: ["land", "6", "split"], change }, owner, surveyor, officer)));

    // The divided title can no longer be corrected, but a table with the same area is not in conflict with it.
    const table = { records: [row("6", { area: 1394 })], correct: { reason: "Another unit." } };
    const again = await admin.importRecords("land", table);
    assert.deepEqual([again.unchanged, again.refused], [1, []]);
  });

  await t.test("a split depends on the parcels, and can be undone and made again", async () => {
    async function split(...numbers: string[]): Promise<ApplicationState> {
      const holders = [{ party: owner.party, share: [1, 1] as const }];
      const opens = numbers.map(
        (record, index): Change => ({ verb: "open", record, holders, parcels: [{ number: `P3-${index}`, area: 15 }] }),
      );
      const change: Change[] = [{ verb: "close" }, ...opens];
      return settle(await apply({ about: ["land", "3", "split"], change }, owner, surveyor, officer));
    }
    await importTitle("3", { number: "P3", area: 30 }, owner.party);
    const { application } = await split("3a", "3b");
    await assert.rejects(correct("3", { parcels: [{ number: "P4" }] }), { message: /A later entry depends/ });

    for (const number of ["3a", "3b"]) assertRegistered(await correct(number, { cancel: true }, owner));
    assertRegistered(await correct("3", { application, cancel: true }));
    await checkExtract("3");
    assertRegistered(await split("3c", "3d"));
    await checkExtract("3c");
  });

  await t.test("a title takes the parcel that its sibling had by mistake", async () => {
    assertRegistered(await correct("3c", { parcels: [{ number: "P3-2", area: 15 }] }, owner));
    assertRegistered(await correct("3d", { parcels: [{ number: "P3-0", area: 15 }] }, owner));
    await checkExtract("3d");
  });

  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);

  const database = new DatabaseSync(join(data, "registers.db"));
  database.exec("DELETE FROM records; DELETE FROM found_by; INSERT INTO found_by VALUES ('land', 'parcel:P7', '1')");
  database.close();
  assert.ok((await repair({ data })).ok);
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
}

test("corrections of land", (t) => testCorrections(t, false));
test("corrections of land on a ledger", (t) => testCorrections(t, true));
