// After an adoption, the original is sealed from staff and former parents, and only a court's logged step opens it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { removedValue } from "@attestry/core/internal/register";
import { postJson, startTestServer } from "../../../../server/test-kit/notary.ts";
import { createPeople } from "../../../test-kit/county.ts";
import { clientOf, tokenWith } from "../../../test-kit/register.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../test-kit/vital.ts";

const people = createPeople();
const { officer, senior, clerk, judge, mother, neighbour } = people;
const born = daysAgo(30);
const original = { name: "Zelda Quist", "date-of-birth": born, mother: "Yara Quist", father: "Xeno Quist" };
const adopted = { name: "Ana Diaz", mother: "Ines Diaz" };
const decree = encodeUtf8("Zelda Quist is adopted");
const decreeHash = encodeHex(sha256(decree));
const notFound = { code: "NOT_FOUND" };

test("an adoption seals the original", async (t) => {
  let aheadMs = 0;
  const server = await startTestServer(t, { clock: () => Date.now() + aheadMs });
  const office = vitalOfficeAt(server, people);
  const { admin } = office;
  await appointVitalOfficials(office, people);
  await office.registerBirth("B1", original);
  const [declaration = 0] = (await admin.record("births", "B1")).steps.map(({ application }) => application);

  await t.test("it is refused if it leaves a former parent, or their right to certificates", async () => {
    const about = ["births", "B1", "adopt"] as const;
    assert.match((await office.apply({ about, set: adopted }, judge)).message, /Set these anew.*: father\.$/);
    const set = { ...adopted, father: removedValue };
    assert.match((await office.apply({ about, set }, judge)).message, /must end these entries/);
  });

  const adoption = (await office.adopt("B1", adopted, decreeHash)).application;

  await t.test("staff find the new facts, and nothing of the original", async () => {
    for (const role of ["registrar", "auditor"] as const) {
      const connection = { url: server.url, token: await tokenWith(server, role) };
      const staff = createRegisterClient(connection);
      const data = createRegisterDataClient(connection);
      const answers = {
        record: await staff.record("births", "B1"),
        search: await staff.lookUp("births", born),
        dayBook: await staff.dayBook("births"),
        applications: await staff.applications("births", { record: "B1" }),
        news: await staff.news("births"),
        export: await data.exportRecords("births"),
      };
      for (const [name, answer] of Object.entries(answers))
        assert.doesNotMatch(JSON.stringify(answer), new RegExp(`Quist|${mother.party}|"adopt"|${decreeHash}`), name);
      assert.deepEqual(answers.export.records[0]?.fields, { "date-of-birth": born, ...adopted });
      assert.equal(answers.search.records.length, 1);
      assert.deepEqual((await staff.lookUp("births", "Quist")).records, []);
      assert.deepEqual((await staff.lookUp("births", "", { kind: "adopt" })).records, []);
      await assert.rejects(staff.application("births", declaration), notFound);
      await assert.rejects(staff.application("births", adoption), notFound);
    }
    await assert.rejects(admin.extract("births", "B1"), { code: "POLICY_FORBIDDEN", message: /certificate instead/ });
  });

  await t.test("the export of all data leaves the original out, also an imported one", async () => {
    await admin.importRecords("births", { records: [{ number: "B2", holders: [], fields: original }] });
    await office.adopt("B2", adopted);
    let text = "";
    let cursor: string | undefined;
    do {
      const response = await server.fetch("/v1/export", postJson({ cursor }, server.token));
      const page = (await response.json()) as { parts: { content?: string }[]; next?: string };
      for (const { content = "" } of page.parts) text += Buffer.from(content, "base64").toString();
      cursor = page.next;
    } while (cursor !== undefined);
    assert.match(text, /Ines Diaz/);
    assert.doesNotMatch(text, /Quist/);
  });

  await t.test("those who handled the original, and the former parent, no longer see it", async () => {
    for (const person of [clerk, officer, judge, mother])
      await assert.rejects(clientOf(server, person).application("births", declaration), notFound);
    await assert.rejects(clientOf(server, mother).record("births", "B1"), notFound);
    await assert.rejects(clientOf(server, neighbour).application("births", adoption), notFound);
    assert.equal((await clientOf(server, senior).application("births", adoption)).state, "registered");
  });

  await t.test("a court opens it by a step in the log, for itself and for ten working days", async () => {
    const about = ["births", "B1", "open-original"] as const;
    assert.notEqual((await office.apply({ about }, officer, senior)).state, "registered");
    const waiting = await admin.applications("births", { state: "waiting" });
    for (const { application } of waiting.applications) await admin.refuse("births", application, "No order");
    const { size } = server.notary.status.head;
    const { application } = await office.take({ about }, clerk, judge);
    assert.ok(server.notary.status.head.size > size);
    const court = clientOf(server, judge);
    const { facts = [] } = await court.application("births", application);
    assert.deepEqual(Object.fromEntries(facts.map(({ name, value }) => [name, value])), original);
    assert.match(JSON.stringify((await court.application("births", declaration)).values), /Yara Quist/);
    assert.equal((await clientOf(server, clerk).application("births", application)).facts, undefined);
    await assert.rejects(admin.application("births", application), notFound);
    assert.deepEqual(
      (await admin.record("births", "B1")).steps.map(({ name }) => name),
      ["declare", "register", "change", "change"],
    );

    aheadMs = 20 * 86_400_000;
    assert.equal((await court.application("births", application)).facts, undefined);
    await assert.rejects(court.application("births", declaration), notFound);
  });
});
