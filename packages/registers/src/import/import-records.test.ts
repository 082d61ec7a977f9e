import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { tokenWith } from "../../test-kit/register.ts";

test("an imported entry needs a valid ISO 8601 end date, and imported fields obey the rule file", async (t) => {
  const { url, token } = await startTestServer(t);
  const registrar = createRegisterClient({ url, token });
  const ends = ["01.03.2090", "01/03/2090", "2090-02-30", "2090-03-01", "2090-02-28T19:00:00.500-05:00"];
  const records = ends.map((until, at) => ({
    number: `KT${at}`,
    holders: [{ name: "A. Moreau", share: [1, 1] as const }],
    entries: [{ kind: "lease", name: "B. Diaz", until }],
  }));
  const { refused } = await registrar.importRecords("land", { records });
  assert.deepEqual(
    refused.map(({ why }) => why),
    ends.slice(0, 3).map((end) => `the lease ends on "${end}", which is not a date like 2030-12-31`),
  );
  for (const number of ["KT3", "KT4"])
    assert.match((await registrar.record("land", number)).entries[0]?.until ?? "", /^2090-03-01T00:00:00/);

  const born = ["2021-02-30", "2931-02-03", "2021-02-28"].map((day) => ({ "date-of-birth": day }));
  const births = [...born, { sex: "banana" }, { sex: "F" }].map((fields, at) => ({
    number: `B${at}`,
    holders: [],
    fields,
  }));
  for (const dryRun of [true, false])
    assert.deepEqual(
      (await registrar.importRecords("births", { records: births, dryRun })).refused.map(
        ({ number, why }) => `${number}: ${why}`,
      ),
      [
        "B0: its date-of-birth is not a day of the calendar; write it like 2026-11-02",
        "B1: its date-of-birth is in the future",
        "B3: its sex must be one of female, male, other, unknown",
      ],
    );
});

test("an imported holder is found whether the family name comes first or last", async (t) => {
  const { url, token } = await startTestServer(t);
  const registrar = createRegisterClient({ url, token });
  const names = ["Núñez, José Luis", "José Luis Núñez", "Núñez, Luis José"];
  const records = names.map((name, at) => ({ number: `KT${at}`, holders: [{ name, share: [1, 1] as const }] }));
  await registrar.importRecords("land", { records });
  for (const holder of ["jose luis nunez", "NUNEZ,JOSE LUIS"])
    assert.deepEqual(await registrar.find("land", { holder }), ["KT0", "KT1"], holder);
});

test("a record that is imported again with another area, state or key is refused, not called unchanged", async (t) => {
  const server = await startTestServer(t);
  const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });
  const holder = { name: "A. Moreau", share: [1, 1] as const };
  const record = { number: "KT1", holders: [holder], parcels: [{ number: "7/1", area: 500 }] };
  const importOne = (changed: object) => registrar.importRecords("land", { records: [{ ...record, ...changed }] });
  assert.equal((await importOne({})).imported, 1);
  for (const same of [{}, { state: "open" }, { parcels: [{ number: "7/1" }] }])
    assert.equal((await importOne(same)).unchanged, 1, JSON.stringify(same));
  const key = "a".repeat(64);
  for (const other of [
    { parcels: [{ number: "7/1", area: 5000 }] },
    { state: "closed" },
    { holders: [{ ...holder, key }] },
  ])
    assert.equal((await importOne(other)).refused[0]?.reason, "EXISTS", JSON.stringify(other));
});

test("an export is recorded as one action, also if it skips the first page", async (t) => {
  const server = await startTestServer(t);
  const { url, token } = server;
  const records = Array.from({ length: 501 }, (_, at) => ({ number: `B${at}`, holders: [] }));
  await createRegisterClient({ url, token }).importRecords("births", { records });
  const headers = { authorization: `Bearer ${await tokenWith(server, "auditor")}` };
  const get = async (path: string) => (await fetch(`${url}/v1/${path}`, { headers })).json();
  const countExports = async () =>
    (await get("actions")).actions.filter((one: { action: string }) => one.action === "records-exported").length;
  const { next } = await get("registers/births/export");
  assert.equal((await get(`registers/births/export?after=${next}`)).records.length, 1);
  assert.equal(await countExports(), 1);
  assert.equal((await get("registers/births/export?after=!")).records.length, 500);
  assert.equal(await countExports(), 2);
});

for (const [timeZone, start] of [
  ["America/Chicago", "2090-03-01T06:00:00.000Z"],
  ["Pacific/Guam", "2090-02-28T14:00:00.000Z"],
] as const)
  test(`in ${timeZone}, an imported entry ends on the office's day, and earlier imports stay unchanged`, async (t) => {
    const { url, token } = await startTestServer(t, { timeZone });
    const registrar = createRegisterClient({ url, token });
    const holders = [{ name: "A. Moreau", share: [1, 1] as const }];
    const importLease = (number: string, until: string) =>
      registrar.importRecords("land", {
        records: [{ number, holders, entries: [{ kind: "lease", name: "B. Diaz", until }] }],
      });
    await importLease("NEW", "2090-03-01");
    await importLease("OLD", "2090-03-01T00:00:00Z");
    assert.equal((await registrar.record("land", "NEW")).entries[0]?.until, start);
    for (const number of ["NEW", "OLD"]) assert.equal((await importLease(number, "2090-03-01")).unchanged, 1, number);
    assert.equal((await importLease("NEW", "2090-03-02")).refused[0]?.reason, "EXISTS");
  });

test("a dry run counts the orders in force, and an ended order is unchanged when it is imported again", async (t) => {
  const { url, token } = await startTestServer(t);
  const registrar = createRegisterClient({ url, token });
  const records = [
    { fields: { "last-day": "2090-01-01" } },
    {},
    { fields: { "last-day": "2020-01-01" } },
    { state: "expired", fields: { "last-day": "2090-01-01" } },
    { state: "stayed" },
    { state: "vacated" },
    { state: "Dismissed" },
    { state: "" },
  ].map((record, at) => ({ number: `CV-${at}`, holders: [], ...record }));

  const { imported, inForce, refused } = await registrar.importRecords("court-orders", { records, dryRun: true });
  assert.deepEqual([imported, inForce, refused.map(({ number }) => number)], [6, 2, ["CV-6", "CV-7"]]);

  await registrar.importRecords("court-orders", { records });
  assert.equal((await registrar.importRecords("court-orders", { records })).unchanged, 6);
});
