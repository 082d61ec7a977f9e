// Tests what an export has of sealed and imported records, for ordinary staff and for a court.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createPeople } from "../../../../packages/registers/test-kit/county.ts";
import { openCourt } from "../../../../packages/registers/test-kit/court.ts";
import { type Person, passOf, tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../../packages/registers/test-kit/vital.ts";
import type { ExportPart } from "../../../../packages/server/src/features/export/export-page.ts";
import { startFeedOffice } from "../../test-kit/server/feeds.ts";

test("an export shows sealed records only to those whom the register's view shows them, and marks them", async (t) => {
  const { server, registrar, setUp, deliver } = await startFeedOffice(t, {
    registers: ["land", "births", "court-orders"],
  });
  const token = await tokenWith(server, "custodian", "registrar");
  /** The texts of the export's files, by their paths. */
  async function readExport(official?: Person): Promise<Map<string, string>> {
    const texts = new Map<string, string>();
    const pass = official && { "x-attestry-pass": await passOf(server, official) };
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", ...pass };
    let cursor: string | undefined;
    do {
      const response = await fetch(`${server.url}/v1/export`, {
        method: "POST",
        headers,
        body: JSON.stringify({ cursor }),
      });
      const page = (await response.json()) as { parts: ExportPart[]; next?: string };
      assert.equal(response.status, 200, JSON.stringify(page));
      for (const { line, content = "" } of page.parts) {
        const { path } = JSON.parse(line);
        texts.set(path, (texts.get(path) ?? "") + Buffer.from(content, "base64"));
      }
      cursor = page.next;
    } while (cursor !== undefined);
    return texts;
  }
  const rowsOf = (texts: ReadonlyMap<string, string>, table: string, text: string): string[] =>
    (texts.get(`tables/${table}.csv`) ?? "").split("\r\n").filter((row) => row.includes(text));

  const people = createPeople();
  const office = vitalOfficeAt(server, people);
  const fields = { name: "Una Quist", "date-of-birth": "2020-01-05", mother: "Ida Quist" };
  await office.admin.importRecords("births", { records: [{ number: "B2", holders: [], fields }] });
  await setUp("births", {
    scope: "full",
    tables: [{ file: "t.csv", number: "{no}", fields: { ...fields, name: "{name}", mother: "{mother}" } }],
  });
  await deliver("births", { "t.csv": "no,name,mother\nB3,Vera Quist,Fay Quist" });
  await appointVitalOfficials(office, people);
  await office.admin.importRecords("land", {
    records: [{ number: "7", holders: [{ name: "Old Owner", share: [1, 1] }], parcels: [{ number: "p7" }] }],
  });
  const court = await openCourt(server, undefined, token);
  await court.enter("PO-1", { petitioner: "Sealed Petitioner" });
  await court.take("PO-1", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
  await office.registerBirth("B1", { name: "Zelda Quist", "date-of-birth": daysAgo(30), mother: "Yara Quist" });

  const before = await readExport();
  assert.deepEqual(rowsOf(before, "problems", "register "), []);
  assert.equal(rowsOf(before, "holders", "Old Owner").length, 1);
  assert.match(rowsOf(before, "records", "PO-1")[0] ?? "", /sealed,/);
  assert.match(rowsOf(before, "fields", "Sealed Petitioner").join(), /,no$/);
  assert.match(rowsOf(before, "images", "PO-1")[0] ?? "", /,document,.*\.pdf,no$/);

  await office.adopt("B1", { name: "Ana Diaz", mother: "Ines Diaz" });
  await office.adopt("B2", { name: "Una Diaz", mother: "Ines Diaz" });
  await deliver("births", { "t.csv": "no,name,mother\nB3,Vera Diaz,Ines Diaz" });
  for (const { id } of await registrar.listAlarms("births"))
    await registrar.decide("births", id, "accepted", "Confirmed", { isAdoption: true });
  for (const texts of [await readExport(), await readExport(people.judge)]) {
    assert.doesNotMatch([...texts.values()].join(), new RegExp(`Quist|${people.mother.party}`));
    assert.match(rowsOf(texts, "records", "B1")[0] ?? "", /,register[ ,]/);
    assert.match(rowsOf(texts, "problems", "births").join(), /^sealed,births,,/);
  }

  for (const number of ["B1", "B2", "B3"])
    await office.take({ about: ["births", number, "open-original"] }, people.clerk, people.judge);
  const opened = await readExport(people.judge);
  assert.deepEqual(rowsOf(opened, "problems", "births"), []);
  for (const mother of ["Yara Quist", "Ida Quist", "Fay Quist"])
    assert.match(rowsOf(opened, "field-history", mother).join(), /,no$/);
  assert.match(rowsOf(opened, "records", "B1")[0] ?? "", /sealed,/);
  assert.doesNotMatch([...(await readExport()).values()].join(), /Quist/);
});
