// A page of approvals shares one transaction, and every rule still holds for each title.

import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import type { ApprovedSet, OldRecord } from "@attestry/core/client";
import type { Approval } from "@attestry/core/register";
import { openCorrectionOffice, people } from "../../test-kit/correction-office.ts";
import { hashOf, type Person } from "../../test-kit/register.ts";

const { officer, senior, stranger } = people;
const reason = "The wrong table.";

/** Counts the commits of the registers' database. Those after the first `room` find the disk full. */
function watchCommits(t: TestContext): { count: number; room: number } {
  const { exec } = DatabaseSync.prototype;
  const commits = { count: 0, room: Number.POSITIVE_INFINITY };
  t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    if (sql === "COMMIT" && this.location()?.endsWith("registers.db") && ++commits.count > commits.room)
      throw Object.assign(new Error("database or disk is full"), { code: "ERR_SQLITE_ERROR", errcode: 13 });
    exec.call(this, sql);
  });
  return commits;
}

test("approving a set", async (t) => {
  const office = await openCorrectionOffice(t, ["land"]);
  const { admin, anybody } = office;
  let importCount = 0;

  async function importTitles(count: number): Promise<OldRecord[]> {
    const prefix = `T${++importCount}`;
    const records = Array.from({ length: count }, (_, index) => ({
      number: `${prefix}-${10 + index}`,
      holders: [{ name: "Ana Varga", share: [1, 1] as const }],
      parcels: [{ number: `${prefix}-${index}`, area: 500 }],
    }));
    await admin.importRecords("land", { records, source: String(importCount).padEnd(64, "f") });
    return records;
  }
  const cancel = async ([first]: readonly OldRecord[]): Promise<number> =>
    (await admin.cancelImport("land", first?.number ?? "", { reason })).set ?? 0;
  const versionsOf = (records: readonly OldRecord[]): Promise<number[]> =>
    Promise.all(records.map(async ({ number }) => (await admin.record("land", number)).version));

  async function signSet(set: number, signer: Person): Promise<Map<number, Approval>> {
    const approvals = new Map<number, Approval>();
    for (const application of (await admin.readSet("land", set)).applications.toReversed())
      approvals.set(application.application, await signer.sign(hashOf(application)));
    return approvals;
  }
  const approveSet = async (set: number, signer: Person): Promise<ApprovedSet> =>
    anybody.approveAll("land", await signSet(set, signer));

  await t.test("a page shows what the single requests show, and needs two different officials", async () => {
    const records = await importTitles(5);
    const set = await cancel(records);

    for (const client of [admin, anybody]) {
      const page = await client.readSet("land", set);
      assert.equal(page.applications.length, 5);
      assert.deepEqual(page, {
        applications: await Promise.all(page.applications.map((one) => client.application("land", one.application))),
        records: await Promise.all(page.applications.map((one) => client.record("land", one.record))),
      });
    }

    for (const signer of [officer, officer, stranger]) await approveSet(set, signer);
    assert.deepEqual(await versionsOf(records), [1, 1, 1, 1, 1]);
    await approveSet(set, senior);
    assert.deepEqual(await versionsOf(records), [2, 2, 2, 2, 2]);
  });

  await t.test("a wrong signature or a refused application does not hold up the others", async () => {
    const set = await cancel(await importTitles(5));
    const approvals = await signSet(set, officer);
    approvals.set(set + 1, approvals.get(set) as Approval);
    await admin.refuse("land", set + 3, "Not this one.");

    const { unsigned } = await anybody.approveAll("land", approvals);
    assert.deepEqual(
      unsigned.map(({ application, code }) => `${application - set} ${code}`),
      ["1 VERIFY_SIGNATURE", "3 CONFLICT_EXISTS"],
    );
    const awaited = await admin.readSet("land", set, { party: officer.party });
    assert.deepEqual(
      awaited.applications.map(({ application }) => application - set),
      [1],
    );
  });

  await t.test("of the titles in one page that claim the same parcel, only one gets it", async () => {
    const records = (await importTitles(8)).map(({ parcels = [], ...record }, index) => ({
      ...record,
      parcels: [...parcels, { number: index > 1 && index < 7 ? "shared" : `own-${index}`, area: 5 }],
    }));
    const answer = await admin.importRecords("land", { records, source: "a".repeat(64), correct: { reason } });
    assert.equal(answer.corrections?.filed, 8);

    for (const signer of [officer, senior])
      assert.deepEqual((await approveSet(answer.corrections?.set ?? 0, signer)).unsigned, []);
    assert.equal((await admin.find("land", { parcel: "shared" })).length, 1);
  });

  await t.test("a row that is sent twice is filed once", async () => {
    const rows = (await importTitles(2)).map((record) => ({ ...record, fields: { address: "1 Elm Lane" } }));
    const request = { records: [...rows, ...rows], source: "b".repeat(64), correct: { reason } };
    const { corrections } = await admin.importRecords("land", request);
    assert.deepEqual([corrections?.filed, corrections?.pending], [2, 2]);
  });

  await t.test("the titles share their commits", async (t) => {
    const records = await importTitles(45);
    const commits = watchCommits(t);
    const set = await cancel(records);
    for (const signer of [officer, senior]) await approveSet(set, signer);

    assert.deepEqual(new Set(await versionsOf(records)), new Set([2]));
    assert.ok(commits.count < 2 * records.length, `${commits.count} commits; one by one, each title takes nine`);
  });

  await t.test("after a full disk at any commit, the same requests finish the set", async (t) => {
    const commits = watchCommits(t);
    for (let room = 0, hasFailed = true; hasFailed; room++) {
      const records = await importTitles(4);
      hasFailed = false;
      async function repeatAfterFailure(request: () => Promise<unknown>): Promise<void> {
        commits.room = commits.count + room;
        const error = await request().then(
          () => undefined,
          (thrown: { code: string }) => thrown,
        );
        commits.room = Number.POSITIVE_INFINITY;
        if (error === undefined) return;

        assert.equal(error.code, "UNAVAILABLE_STORAGE");
        hasFailed = true;
        await request();
      }

      let set = 0;
      await repeatAfterFailure(async () => (set = await cancel(records)));
      for (const signer of [officer, senior]) await repeatAfterFailure(() => approveSet(set, signer));
      assert.deepEqual(await versionsOf(records), [2, 2, 2, 2], `with room for ${room} commits`);
    }
  });

  await office.audit();
});
