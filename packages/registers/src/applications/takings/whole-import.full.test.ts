// Two officials can redo an unused import at once, but no redo lets them pick out one title.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { evidence, openCorrectionOffice, people } from "../../../test-kit/correction-office.ts";
import { answer, createPerson, hashOf, type Person } from "../../../test-kit/register.ts";

const { officer, senior, surveyor, clerk } = people;
const reason = "The wrong table.";
const dayMs = 86_400_000;

const owners = ["Ana Varga", "Bo Holm", "Cy Diaz"];
const otherOwners = ["Di Ash", "Ed Elm", "Mal Fox"];
const sixOwners = [...owners, "Gus Ito", "Hal Jay", "Flo Oak"];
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

  /** Imports a title with a mortgage for each owner. */
  async function importTitles(firstOwners = owners) {
    const prefix = `T${fileCount}-`;
    const rowsOf = (names: readonly string[]): OldRecord[] =>
      names.map((name, index) => ({
        number: prefix + index,
        holders: [{ name, share: [1, 1] }],
        parcels: [{ number: `P${prefix}${index}` }],
        entries: [mortgage],
      }));
    const source = newSource();
    await admin.importRecords("land", { records: rowsOf(firstOwners), source });

    async function file(records: OldRecord[]): Promise<number> {
      const filed = await admin.importRecords("land", { records, source: newSource(), correct: { reason } });
      assert.deepEqual(filed.refused, []);
      return filed.corrections?.set ?? assert.fail();
    }
    const read = () => Promise.all(rowsOf(firstOwners).map(({ number }) => admin.record("land", number)));
    return {
      source,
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

  await t.test("corrections that share a parcel, or claim another title's, are no whole set", async () => {
    for (const isShared of [true, false]) {
      const { source, rowsOf, file, listOwners } = await importTitles();
      const parcelAt = (index: number) => ({ number: `X${source.slice(-3)}-${isShared ? 0 : index}` });
      const set = await file(rowsOf(otherOwners).map((row, index) => ({ ...row, parcels: [parcelAt(index)] })));
      if (!isShared) {
        const rival = {
          number: "rival",
          holders: [{ name: "Jo Lam", share: [1, 1] as const }],
          parcels: [parcelAt(0), parcelAt(1)],
        };
        assert.equal((await admin.importRecords("land", { records: [rival] })).imported, 1);
      }

      for (const application of [set, set + 1, set + 2]) await approve(application, officer, senior);
      assert.deepEqual(await listOwners(), owners);
    }
  });

  await t.test("titles that are added under the same source make no majority", async () => {
    for (const victim of [0, 5]) {
      const { source, rowsOf, correct, listOwners } = await importTitles(sixOwners);
      const withDummies = (names: string[], dummy: string) => rowsOf([...names, ...Array(7).fill(dummy)]);
      await admin.importRecords("land", { records: withDummies(sixOwners, "Zed Zed").slice(6), source });

      const rows = withDummies(sixOwners.with(victim, "Mal Fox"), "Kit Moe");
      await correct(rows.map((row) => ({ ...row, fields: { place: "Elm" } })));
      assert.deepEqual(await listOwners(), sixOwners);
    }
  });

  await t.test("an import that was resumed is corrected at once", async () => {
    const { source, rowsOf, correct, listOwners } = await importTitles(otherOwners);
    await admin.importRecords("land", { records: rowsOf([...otherOwners, ...otherOwners]), source });
    await correct(rowsOf(sixOwners));
    assert.deepEqual(await listOwners(), owners);
  });

  await t.test("joined or added words hide no new owner", async () => {
    for (const [pad, thief] of [
      [(name: string) => name.replace(" ", ""), "Mal Fox"],
      [(name: string) => `M. ${name}`, "Mal Fox, of Diaz"],
      [(name: string) => `M. ${name}`, "Mal Fox, heir of Cy Diaz"],
    ] as const) {
      const { rowsOf, correct, listOwners } = await importTitles();
      await correct(rowsOf(owners.map(pad).with(2, thief)));
      assert.deepEqual(await listOwners(), owners);
    }
  });

  await t.test("harmless or reworded titles hide no smaller share", async () => {
    for (const suffix of ["", " Jr."]) {
      const rowsWith = (share: number, ending: string): OldRecord[] =>
        [3, 3, share].map((fifths, index) => ({
          number: `S${suffix.length}-${index}`,
          parcels: [{ number: `PS${suffix.length}-${index}` }],
          holders: [
            { name: `Ann Lee${ending}`, share: [fifths, 5] },
            { name: "Mal Fox", share: [5 - fifths, 5] },
          ],
        }));
      await admin.importRecords("land", { records: rowsWith(3, ""), source: newSource() });
      const records = rowsWith(1, suffix).map((row) => ({ ...row, fields: { place: "Elm" } }));
      const { corrections } = await admin.importRecords("land", { records, source: newSource(), correct: { reason } });

      await approveSet(corrections?.set);
      assert.equal((await admin.application("land", (corrections?.set ?? 0) + 2)).reason, "NOTICE");
    }
  });

  await t.test("a withdrawn objection does not register one member alone", async () => {
    const { rowsOf, file, listOwners } = await importTitles();
    const set = await file(rowsOf(otherOwners));
    const hash = hashOf(await admin.application("land", set));
    await office.anybody.object("land", set, await answer(people.stranger, "objection", hash, "No."));
    await approveSet(set);

    await office.anybody.withdraw("land", set, await answer(people.stranger, "withdrawal", hash, "Yes."));
    assert.deepEqual(await listOwners(), owners);
  });

  await t.test("refusing another application on a title does not register its member alone", async () => {
    const { rowsOf, file, listOwners } = await importTitles();
    const set = await file(rowsOf(otherOwners));
    const lien = { verb: "add", kind: "lien", party: clerk.party, amount: 100 } as const;
    const victim = office.recordAt("land", rowsOf(owners)[2]?.number ?? "");
    const { application, state } = await victim.lodge({ step: "file-lien", change: [lien] });
    await approveSet(set);
    assert.deepEqual([state, await listOwners()], ["waiting", owners]);

    await admin.refuse("land", application, "Filed by mistake.");
    assert.deepEqual(await listOwners(), otherOwners);
  });

  await t.test("a member that lacks an approval does not complete its set", async () => {
    const { rowsOf, file, correct, listOwners } = await importTitles();
    await correct(rowsOf(otherOwners));
    const set = await file(rowsOf(owners));
    await approveSet(set, [officer]);
    for (const application of [set, set + 1]) await approve(application, senior);

    const lien = { verb: "add", kind: "lien", party: clerk.party, amount: 100 } as const;
    const victim = office.recordAt("land", rowsOf(owners)[2]?.number ?? "");
    await admin.refuse("land", (await victim.lodge({ step: "file-lien", change: [lien] })).application, "No.");
    assert.deepEqual(await listOwners(), otherOwners);
  });

  await t.test("a late member does not join a finished set", async () => {
    const { rowsOf, correct, cancel, read } = await importTitles([...owners, "Flo Oak"]);
    await cancel();
    const rows = rowsOf([...otherOwners, "Kit Moe"]);
    const set = await correct(rows.slice(0, 3));

    await admin.importRecords("land", { records: rows.slice(3), source: newSource(), correct: { reason, with: set } });
    await approveSet(set);
    assert.deepEqual(
      (await read()).map(({ state }) => state === "open"),
      [true, true, true, false],
    );
  });

  await t.test("after a cancellation, the messages name a way that works on the same day", async () => {
    const { rowsOf, correct, cancel, listOwners } = await importTitles();
    await cancel();
    const set = await correct(rowsOf(withThief(owners)));
    assert.match((await admin.application("land", set)).message ?? "", /if a clerk.*approve the set too/);
    await approveSet(set, [clerk]);
    assert.deepEqual(await listOwners(), withThief(owners));

    const other = await importTitles();
    const records = other.rowsOf(owners).map((row) => ({ ...row, number: `0${row.number}` }));
    const importAgain = () => admin.importRecords("land", { records, source: newSource() });
    await other.cancel();
    assert.match((await importAgain()).refused[0]?.why ?? "", /restore the titles.*cancel them again/);
    await other.correct(other.rowsOf(owners));
    await other.cancel([clerk, officer, senior]);
    assert.equal((await importAgain()).imported, 3);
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

  await t.test("an officer who resigns is no outside signer", async () => {
    const insider = createPerson();
    async function changeOfficials(edit: (officials: Record<"officer" | "clerk", string[]>) => void): Promise<void> {
      const file = JSON.parse((await admin.rules("land")).text);
      edit(file.officials);
      const { proposal } = await admin.proposeRules("land", JSON.stringify({ ...file, approvals: undefined }));
      const { id } = proposal ?? assert.fail();
      for (const { sign } of [officer, senior]) await admin.approveRules("land", id, await sign(id));
    }
    await changeOfficials((officials) => {
      officials.officer.push(insider.party);
      officials.clerk.push(insider.party);
    });
    const { rowsOf, correct, listOwners } = await importTitles();
    await changeOfficials((officials) => void officials.officer.pop());

    const set = await correct(rowsOf(withThief(owners)), [insider, officer, senior]);
    assert.deepEqual(await listOwners(), owners);
    await approveSet(set, [clerk]);
    assert.deepEqual(await listOwners(), withThief(owners));
  });

  await t.test("each approval in a stranger's page counts toward the rate limit", async () => {
    const names = (name: string): string[] => Array(50).fill(name);
    const { rowsOf, file } = await importTitles(names("Ana Varga"));
    const set = await file(rowsOf(names("Bo Holm")));
    const approval = await people.stranger.sign(hashOf(await admin.application("land", set)));
    const page = new Map(Array.from({ length: 50 }, (_, index) => [set + index, approval]));
    async function sendPages(client: typeof admin): Promise<void> {
      for (let count = 0; count < 30; count++) await client.approveAll("land", page);
    }

    await assert.rejects(sendPages(office.anybody), { code: "POLICY_RATE" });
    await sendPages(admin);
  });

  await office.audit();
});
