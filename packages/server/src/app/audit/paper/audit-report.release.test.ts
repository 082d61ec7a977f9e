// An auditor sees what an insider changed, as far as they may, and saves it as a sealed paper.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { type AuditReport, createAccessClient, createRegisterDataClient } from "@attestry/core/client";
import { checkTags, noTagReader } from "../../../../../notary/test-kit/pdf-tags.ts";
import { noPdfText } from "../../../../../registers/test-kit/counter.ts";
import { createPeople } from "../../../../../registers/test-kit/county.ts";
import { judgeAsOfficer, openCourt } from "../../../../../registers/test-kit/court.ts";
import { tokenWith } from "../../../../../registers/test-kit/register.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../../../registers/test-kit/vital.ts";
import { startTestServer, type TestServer } from "../../../../test-kit/notary.ts";

type Access = ReturnType<typeof createAccessClient>;

async function accessAs(server: TestServer, role: "auditor" | "administrator" | "registrar"): Promise<Access> {
  return createAccessClient({ url: server.url, token: await tokenWith(server, role) });
}

async function runAudit(access: Access): Promise<AuditReport> {
  let state = await access.startAudit();
  while (state.running !== undefined) {
    await new Promise((resolve) => setTimeout(resolve, 50));
    state = await access.audit();
  }
  const { last } = await access.audit({ withValues: true });
  assert.ok(last);
  return last;
}

/** Each difference of a record's finding, as "field: logged -> stored". */
function differencesOf({ named }: AuditReport, record: string): string[] {
  const { differences = [] } = named.find(({ at }) => at["record"] === record) ?? {};
  return differences.map(({ field, about, logged, stored }) => {
    const [from, to] = [logged, stored].map(({ status, text }) => (status === "shown" ? text : `(${status})`));
    return `${about ?? field}: ${from} -> ${to}`;
  });
}

const wordsOf = (pdf: Uint8Array): string =>
  String(execFileSync("pdftotext", ["-raw", "-", "-"], { input: pdf })).replaceAll(/\s+/g, " ");

function withEditedByte(pdf: Uint8Array): Uint8Array {
  const edited = Buffer.from(pdf);
  edited.write("X", edited.indexOf("Audit report"));
  return new Uint8Array(edited);
}

test("an audit shows what was changed in records, and its report is a sealed paper", {
  skip: noPdfText || noTagReader,
}, async (t) => {
  const server = await startTestServer(t);
  const people = createPeople();
  const office = vitalOfficeAt(server, people);
  const auditor = await accessAs(server, "auditor");
  await assert.rejects(auditor.auditReport(), { code: "NOT_FOUND", message: /Run an audit first/ });

  await t.test("a clean audit has a genuine report, and an edited report is not genuine", async () => {
    await runAudit(auditor);
    const pdf = await auditor.auditReport();
    assert.match(wordsOf(pdf), /No inconsistencies.*Report saved by \S+.*Root hash [0-9a-f]{64}.*recorded in entry/);
    assert.equal((await judgeAsOfficer(server, pdf)).verdict, "verified");
    assert.equal((await judgeAsOfficer(server, withEditedByte(pdf))).verdict, "altered");
    await assert.rejects((await accessAs(server, "registrar")).auditReport(), { code: "POLICY_FORBIDDEN" });
  });

  await appointVitalOfficials(office, people);
  const owners = ["Eleanor Vance", "Rex Mallory", "Erased Ernie", "Dee Leted", "Una Reed", "Hal Hostile", "Pat Past"];
  await office.admin.importRecords("land", {
    records: owners.map((name, index) => ({ number: `T${index}`, holders: [{ name, share: [1, 1] as const }] })),
  });
  await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "T2", {
    holders: ["Erased Ernie"],
    order: "a".repeat(64),
    reason: "Order",
  });
  await office.registerBirth("B1", { name: "Zelda Quist", "date-of-birth": daysAgo(30), mother: "Yara Quist" });
  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
  const read = (record: string, path = "$"): string =>
    String(database.prepare("SELECT state ->> ? AS value FROM records WHERE record = ?").get(path, record)?.["value"]);
  const write = (record: string, path: string, value: string): void =>
    void database.prepare("UPDATE records SET state = json_set(state, ?, ?) WHERE record = ?").run(path, value, record);
  const originalBirth = read("B1");
  await office.adopt("B1", { name: "Ana Diaz", mother: "Ines Diaz" });
  // By the template's rules an auditor sees sealed orders. In this court they do not.
  const courtRules = JSON.parse((await office.admin.rules("court-orders")).text);
  const visibility = { ...courtRules.visibility, auditors: ["all"] };
  await office.admin.proposeRules(
    "court-orders",
    JSON.stringify({ ...courtRules, visibility, version: courtRules.version + 1 }),
  );
  const court = await openCourt(server, undefined, server.token);
  await court.enter("O1");
  await court.take("O1", "seal-record", { change: [{ verb: "add", kind: "seal" }] });

  const owner = "$.holders[0].party";
  write("T0", owner, read("T1", owner));
  write("T2", owner, read("T1", owner));
  write("T5", "$.state", `<b>\u202e\n\uf7ff${"x".repeat(100_000)}`);
  write("T6", owner, JSON.parse(originalBirth).fields.find(({ name }: { name: string }) => name === "name").digest);
  write("O1", "$.fields[0].digest", read("O1", "$.fields[1].digest"));
  database.prepare("UPDATE records SET state = ? WHERE record = 'B1'").run(originalBirth);
  database.exec("DELETE FROM records WHERE record = 'T3'; UPDATE records SET state = 'junk' WHERE record = 'T4'");
  const report = await runAudit(auditor);
  const hiddenWords = /Quist|Ernie|Quenby|Thorvald|Kent County|26-PO/;

  await t.test("a finding has both values, or says why not", () => {
    assert.deepEqual(differencesOf(report, "T0"), ["holders: Eleanor Vance -> Rex Mallory"]);
    assert.deepEqual(differencesOf(report, "T2"), ["holders: (erased) -> Rex Mallory"]);
    assert.ok(differencesOf(report, "T3").includes("holders: Dee Leted -> (none)"));
    assert.ok(differencesOf(report, "T4").includes("holders: Una Reed -> (unknown)"));
    assert.match(differencesOf(report, "T5").join(), /^state: \w+ -> <b>\ufffd\ufffd\uf7ffx{193}…$/);
  });

  await t.test("what is sealed stays sealed, wherever the insider puts it", () => {
    assert.deepEqual(differencesOf(report, "T6"), ["holders: Pat Past -> (unmatched)"]);
    assert.ok(differencesOf(report, "B1").includes("name: Ana Diaz -> (unmatched)"));
    assert.deepEqual(differencesOf(report, "O1"), ["content: (withheld) -> (withheld)"]);
    assert.doesNotMatch(JSON.stringify(report), hiddenWords);
  });

  await t.test("no value is kept with the report, and an administrator sees only what is public", async () => {
    assert.doesNotMatch(readFileSync(join(server.data, "audit.json"), "utf8"), /Vance|Mallory|Diaz|xxxx/);
    const administrator = await accessAs(server, "administrator");
    const seen = JSON.stringify(await administrator.audit({ withValues: true }));
    assert.doesNotMatch(seen + wordsOf(await administrator.auditReport()), /Diaz|Quist|\bB1\b/);
  });

  await t.test("the paper has the values, in both languages, even with a letter that no font has", async () => {
    const pdf = await auditor.auditReport("es");
    checkTags(pdf);
    const words = wordsOf(pdf);
    assert.match(words, /Record T0 .* changed outside Attestry.* “Eleanor Vance” Stored now: “Rex Mallory”/);
    assert.match(words, /\[U\+F7FF\]x/);
    assert.match(words, /Inscripción T0 .* se modificó fuera de Attestry/);
    assert.doesNotMatch(words, hiddenWords);
    assert.equal((await judgeAsOfficer(server, pdf)).verdict, "verified");
  });

  await t.test("the paper names registers and fields as their profiles do", async () => {
    const words = wordsOf(await auditor.auditReport("es"));
    assert.match(words, /Record B1 of the register “Register of births”.* Mother’s full name According to/);
    assert.match(words, /Inscripción B1 del registro “Registro de nacimientos”.* Nombre completo de la madre/);
  });

  await t.test("the damage that a report tells of does not put the report itself in doubt", async () => {
    await assert.rejects(office.admin.record("land", "T0"), { code: "UNAVAILABLE_MISMATCH" });
    const { standing } = await judgeAsOfficer(server, await auditor.auditReport());
    assert.deepEqual(standing, { state: "in_force" });
  });

  await t.test("when the log takes no entry, an audit still runs, and its paper says what protects it", async () => {
    using log = new DatabaseSync(join(server.data, "log.db"), { timeout: 10_000 });
    log.exec("CREATE TRIGGER refuse BEFORE INSERT ON entry BEGIN SELECT RAISE(ABORT, 'no'); END");
    assert.ok((await runAudit(auditor)).named.some(({ code }) => code === "foreign-code"));
    const pdf = await auditor.auditReport();
    assert.match(wordsOf(pdf), /does not confirm this result.*only the system’s signature protects this report/);
    assert.equal((await judgeAsOfficer(server, pdf)).outcome, "incomplete");
    assert.equal((await judgeAsOfficer(server, withEditedByte(pdf))).verdict, "altered");
  });
});

test("a report that was replaced is not confirmed, and thousands of findings give a short paper", {
  skip: noPdfText,
}, async (t) => {
  const first = await startTestServer(t);
  const report = await runAudit(await accessAs(first, "auditor"));
  await first.close();
  const finding = { code: "item-missing", record: "storage", problem: "missing", at: {}, message: "Gone." };
  const named = Array.from({ length: 1000 }, () => finding);
  writeFileSync(join(first.data, "audit.json"), JSON.stringify({ ...report, findings: 5000, named }));
  const server = await startTestServer(t, { data: first.data });
  const auditor = createAccessClient({ url: server.url, token: server.token });
  const words = wordsOf(await auditor.auditReport());
  assert.match(words, /5,000 inconsistencies.*left out: 4,900.*does not confirm this result/);
  assert.match(words, /100\. Stored data/);
  assert.doesNotMatch(words, /101\. Stored data/);
});
