// Two officials can redo an unused import at once, but no redo lets them pick out one title.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { evidence, openCorrectionOffice, people } from "../../../test-kit/correction-office.ts";
import type { Person } from "../../../test-kit/register.ts";

const { officer, senior, surveyor, clerk } = people;
const reason = "The wrong table.";
const dayMs = 86_400_000;

const owners = ["Ana Varga", "Bo Holm", "Cy Diaz"];
const otherOwners = ["Di Ash", "Ed Elm", "Mal Fox"];
const withThief = (names: readonly string[]): string[] => names.with(2, "Mal Fox");
const allCanceled = owners.map(() => "canceled");
const mortgage = { kind: "mortgage", name: "First Bank", amount: 500, currency: "USD" };

test("the redo of an unused import", async (t) => {
  let offsetMs = 0;
  const office = await openCorrectionOffice(t, ["land"], { clock: () => Date.now() + offsetMs });
  const { admin } = office;
  let fileCount = 0;

  const newSource = (): string => String(++fileCount).padStart(64, "0");
  const listSet = async (set = 0) => (await admin.applications("land", { with: set })).applications;
  const approve = async (application: number, ...signers: Person[]) =>
    office.approve("land", await admin.application("land", application), ...signers);
  async function approveSet(set: number | undefined, signers = [officer, senior]): Promise<void> {
    for (const signer of signers) for (const { application } of await listSet(set)) await approve(application, signer);
  }
  async function refuseSet(set: number): Promise<void> {
    for (const { application } of await listSet(set)) await admin.refuse("land", application, "Tried.");
  }

  /** Imports three titles, each with a mortgage. */
  async function importTitles(firstOwners = owners) {
    const prefix = `T${fileCount}-`;
    const rowsOf = (names: readonly string[]): OldRecord[] =>
      names.map((name, index) => ({
        number: prefix + index,
        holders: [{ name, share: [1, 1] }],
        parcels: [{ number: `P${prefix}${index}` }],
        entries: [mortgage],
      }));
    await admin.importRecords("land", { records: rowsOf(firstOwners), source: newSource() });

    async function file(records: OldRecord[]): Promise<number> {
      const answer = await admin.importRecords("land", { records, source: newSource(), correct: { reason } });
      assert.deepEqual(answer.refused, []);
      return answer.corrections?.set ?? assert.fail();
    }
    const read = () => Promise.all(rowsOf(owners).map(({ number }) => admin.record("land", number)));
    return {
      rowsOf,
      file,
      read,
      async correct(records: OldRecord[], signers?: Person[]): Promise<number> {
        const set = await file(records);
        await approveSet(set, signers);
        return set;
      },
      cancel: async (signers?: Person[]) =>
        approveSet((await admin.cancelImport("land", `${prefix}0`, { reason })).set, signers),
      listOwners: async () =>
        (await read()).map(({ state, holders }) => (state === "open" ? holders[0]?.name : "canceled")),
    };
  }

  await t.test("a wrong column is corrected at once", async () => {
    for (const wrong of [otherOwners, ["Varga", "Holm", "Diaz"], ["VARGA, ANA", "HOLM, BO", "DIAZ, CY"]]) {
      const { rowsOf, correct, listOwners } = await importTitles(wrong);
      await correct(rowsOf(owners));
      assert.deepEqual(await listOwners(), owners);
    }
  });

  await t.test("a canceled import comes back at once, as it was or with other owners on most titles", async () => {
    for (const names of [owners, otherOwners.with(0, "Ana Varga")]) {
      const { rowsOf, correct, cancel, listOwners } = await importTitles();
      await cancel();
      await correct(rowsOf(names));
      assert.deepEqual(await listOwners(), names);
    }
  });

  await t.test("trivial changes of the other owners hide no new owner", async () => {
    for (const pad of [(name: string) => name.toUpperCase(), (name: string) => `${name} Jr.`]) {
      const { rowsOf, correct, listOwners } = await importTitles();
      const set = await correct(rowsOf(withThief(owners.map(pad))));
      assert.deepEqual(await listOwners(), owners);

      await approveSet(set, [clerk]);
      assert.deepEqual(await listOwners(), withThief(owners.map(pad)));
    }
  });

  await t.test("harmless corrections pass at once, and hide no new owner", async () => {
    const { rowsOf, correct, read, listOwners } = await importTitles();
    await correct(rowsOf(withThief(owners)).map((row) => ({ ...row, fields: { place: "Elm" } })));

    assert.deepEqual(await listOwners(), owners);
    assert.deepEqual(
      (await read()).map(({ version }) => version),
      [2, 2, 1],
    );
  });

  await t.test("other amounts hide no struck mortgage", async () => {
    const { rowsOf, correct, read } = await importTitles();
    const entriesAt = (index: number) => (index === 2 ? [] : [{ ...mortgage, amount: 501 }]);
    await correct(rowsOf(owners).map((row, index) => ({ ...row, entries: entriesAt(index) })));
    assert.equal((await read())[2]?.entries.length, 1);
  });

  await t.test("corrections that cannot be registered do not count", async () => {
    const { rowsOf, file, listOwners } = await importTitles();
    const set = await file(rowsOf(otherOwners));
    for (const application of [set, set + 1]) await approve(application, officer, surveyor);

    await approve(set + 2, officer, senior);
    assert.deepEqual(await listOwners(), owners);
  });

  await t.test("a second round does not restore all but one", async () => {
    const { rowsOf, correct, listOwners } = await importTitles();
    await correct(rowsOf(otherOwners));
    const set = await correct(rowsOf(owners.with(2, "MAL FOX")));
    assert.deepEqual(await listOwners(), otherOwners);

    await refuseSet(set);
    await correct(rowsOf(owners));
    assert.deepEqual(await listOwners(), owners);
  });

  await t.test("a redo does not undo what an outside signer has confirmed", async () => {
    const { rowsOf, correct, listOwners } = await importTitles(withThief(owners));
    await correct(rowsOf(owners), [clerk, officer, senior]);
    await correct(rowsOf(withThief(owners)).map((row) => ({ ...row, fields: { place: "Elm" } })));
    assert.deepEqual(await listOwners(), owners);
  });

  await t.test("a canceled import does not come back with one title changed, missing or alone", async () => {
    const { rowsOf, correct, cancel, read, listOwners } = await importTitles();
    await cancel();

    const stolen = rowsOf(withThief(owners));
    for (const rows of [stolen, stolen.slice(0, 2), stolen.slice(2)]) {
      const set = await correct(rows);
      assert.deepEqual(await listOwners(), allCanceled);
      await refuseSet(set);
    }

    const [{ number, steps } = assert.fail()] = await read();
    const undoing = { application: steps[1]?.application ?? 0, cancel: true, reason, documents: [evidence] };
    const { application } = await admin.correctMistake("land", number, undoing);
    assert.equal((await approve(application, officer, senior)).reason, "NOTICE");
  });

  await t.test("canceled land gets other title numbers only after an outside signer or the notice period", async () => {
    const [confirmed, unconfirmed] = [await importTitles(), await importTitles()];
    await confirmed.cancel([clerk, officer, senior]);
    await unconfirmed.cancel();
    const importAgain = ({ rowsOf }: typeof confirmed) => {
      const records = rowsOf(withThief(owners)).map((row) => ({ ...row, number: `0${row.number}` }));
      return admin.importRecords("land", { records, source: newSource() });
    };
    assert.equal((await importAgain(confirmed)).imported, 3);

    const { imported, refused } = await importAgain(unconfirmed);
    assert.equal(imported, 0);
    assert.match(refused[2]?.why ?? "", /Import the table as a correction/);

    offsetMs += 22 * dayMs;
    assert.equal((await importAgain(unconfirmed)).imported, 3);
  });

  await office.audit();
});
