// Registers that version 0.4.0 kept: they work as before, their officers approve the new rules, and released verifiers
// raise no alarm over the papers that follow.
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { removedValue } from "@attestry/core/internal/register";
import { encodeStep, parseRules } from "@attestry/core/register";
import { safeReleases } from "../../../../cli/test-kit/released-verifier.ts";
import { findSamples } from "../../../../core/test-kit/samples.ts";
import { noPdfText, textOf } from "../../../../registers/test-kit/counter.ts";
import { createPeople, opening } from "../../../../registers/test-kit/county.ts";
import { clientOf, hashOf, tokenWith } from "../../../../registers/test-kit/register.ts";
import { appointVitalOfficials, type VitalOffice, vitalOfficeAt } from "../../../../registers/test-kit/vital.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const releases = findSamples("released");
const skip = releases.skip || noPdfText;
const publicUrl = "http://localhost:1";
const people = createPeople();
const { officer, senior, clerk, judge, mother } = people;
const birth = { "date-of-birth": "2019-03-01" };

/** Returns the path of the release's command. */
function install(t: TestContext, archive: string): string {
  const home = temporaryFolder(t);
  execFileSync("tar", ["xzf", archive, "-C", home]);
  return join(home, "package/dist/start.js");
}

/** The old way to adopt: another record is registered, and the first is closed with a hidden link to it. */
async function replace(office: VitalOffice, number: string, successor: string): Promise<void> {
  const { values, addLink } = createChangeDraft();
  const { version, rules } = await office.admin.record("births", number);
  const change = [addLink("replace", successor, true), { verb: "close" } as const];
  const about = { register: "births", rules, record: number, version, name: "replace", at: { number: 0, time: 0 } };
  const step = encodeStep({ ...about, change, instruments: ["1".repeat(64)], applicant: judge.party });
  const application = await office.anybody.apply("births", step, values);
  for (const { sign } of [judge, senior, officer])
    await office.anybody.approve("births", application.application, await sign(hashOf(application)));
}

async function fillWithRelease(t: TestContext, command: string, data: string): Promise<void> {
  const options = ["--data", data, "--port", "0", "--public-url", publicUrl, "--no-ledger", "--json"];
  const child = spawn(process.execPath, [command, "up", ...options], {
    env: { HOME: data, ATTESTRY_STAND_IN_AUTHORITIES: "none" },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(child, "exit");
  t.after(() => child.kill("SIGKILL"));
  const [line] = await once(createInterface(child.stdout), "line");
  const office = vitalOfficeAt(
    { url: JSON.parse(line).url, token: readFileSync(join(data, "admin.token"), "utf8").trim() },
    people,
  );
  const { admin } = office;
  await appointVitalOfficials(office, people);
  const fields = { ...birth, name: "Zelda Quist", mother: "Yara Quist", "date-of-registration": "2019-03-04" };
  await admin.importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
  await office.registerBirth("B2", { ...birth, name: "Ana Diaz" });
  await replace(office, "B1", "B2");
  await admin.proposeOfficials("court-orders", { judge: [judge.party], clerk: [clerk.party] });
  await office.take({ about: ["court-orders", "CV-1", "make"], change: [opening], set: { text: "Stay away" } }, judge);
  await office.take({ about: ["court-orders", "CV-1", "seal"] }, clerk);
  const { rules, profile } = (await admin.templates()).find(({ name }) => name === "instruments") ?? assert.fail();
  await admin.proposeRules(
    "instruments",
    JSON.stringify({ ...JSON.parse(rules), days: 7 }),
    profile.replace('"Recorded"', '"Filed"'),
  );
  child.kill("SIGINT");
  await exited;
}

test("the registers of 0.4.0 get the new rules once their officers approve", { skip }, async (t) => {
  const data = temporaryFolder(t);
  await fillWithRelease(t, install(t, releases.path("61325afa/attestry-0.4.0.tgz")), data);
  const server = await startTestServer(t, { data, publicUrl });
  const office = vitalOfficeAt(server, people);
  const { admin, anybody } = office;
  const stepLabelsOf = async (register: string) => JSON.parse((await anybody.profile(register)).text).steps;

  await t.test("until then they work as before", async () => {
    await office.registerBirth("B3", { ...birth, name: "Leo Late", father: "Ben Late" });
    assert.equal((await admin.record("births", "B1")).state, "closed");
    assert.equal((await stepLabelsOf("births")).adopt, undefined);
    assert.equal(await anybody.rulesUpdate("land"), undefined);
    const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });
    await assert.rejects(registrar.proposeRulesUpdate("births"), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("births: an earlier adoption is sealed, and its certificate has the original filing date", async () => {
    assert.match((await anybody.rulesUpdate("births"))?.changes[0]?.en ?? "", /adoption/);
    await office.approveUpdate("births", officer, senior);
    assert.equal(await anybody.rulesUpdate("births"), undefined);
    assert.equal((await stepLabelsOf("births")).adopt.label.en, "Adoption");
    await assert.rejects(admin.record("births", "B1"), { code: "NOT_FOUND" });
    await assert.rejects(admin.extract("births", "B1"), { code: "NOT_FOUND" });
    await assert.rejects(
      createRegisterDataClient({ url: server.url, token: server.token }).credential("births", "B1"),
      { code: "NOT_FOUND" },
    );
    const lists = {
      search: await admin.lookUp("births", "2019-03-01"),
      names: await admin.browseNames("births", "Q"),
      dayBook: await admin.dayBook("births", { from: "2020-01-01" }),
      applications: await admin.applications("births"),
      news: await admin.news("births"),
      export: await createRegisterDataClient({ url: server.url, token: server.token }).exportRecords("births"),
    };
    for (const [name, list] of Object.entries(lists)) assert.doesNotMatch(JSON.stringify(list), /Quist|"B1"/, name);
    assert.match(textOf(await office.certify("B2")), /Registered on March 4, 2019/);
    const about = ["births", "B1", "open-original"] as const;
    const { application } = await office.take({ about, version: 2 }, judge);
    assert.match(
      JSON.stringify((await clientOf(server, judge).application("births", application)).facts),
      /Yara Quist/,
    );
  });

  await t.test("court orders and instruments: the office's own rules and words stay", async () => {
    const { amend } = parseRules((await anybody.rules("court-orders")).text);
    await office.approveUpdate("court-orders", ...amend.map(([name]) => (name === "judge" ? judge : clerk)));
    await office.take({ about: ["court-orders", "CV-1", "vary"], set: { text: "Stay far away" } }, judge);
    const before = JSON.parse((await anybody.profile("instruments")).text);
    const { inForce } = await admin.proposeRulesUpdate("instruments");
    assert.equal(parseRules(inForce.text).days, 7);
    const after = JSON.parse((await anybody.profile("instruments")).text);
    assert.ok(after.steps.rescan);
    assert.match(JSON.stringify(after), /"Filed"/);
    assert.deepEqual(after.fees, before.fees);
  });

  await t.test("released verifiers find the new papers too new, and not false", async () => {
    const home = temporaryFolder(t);
    await office.take({ about: ["births", "B3", "correct-identity"], set: { father: removedValue } }, mother, senior);
    await office.take(
      { about: ["births", "B3", "mark-deceased"], change: [{ verb: "add", kind: "deceased" }] },
      clerk,
      officer,
    );
    await office.adopt("B2", { name: "Eva Lund" });
    const papers = {
      "deceased.pdf": await office.certify("B3"),
      "adopted.pdf": await office.certify("B2"),
      "extract.pdf": (await admin.extract("births", "B3")).pdf,
      "order.pdf": (await admin.extract("court-orders", "CV-1")).pdf,
    };
    for (const [name, paper] of Object.entries(papers)) writeFileSync(join(home, name), paper);
    for (const archive of safeReleases.list()) {
      const args = [
        install(t, archive),
        "verify",
        "--server",
        server.url,
        "--data",
        join(home, "empty"),
        "--json",
        ...Object.keys(papers),
      ];
      const output = await new Promise<string>((resolve) =>
        execFile(process.execPath, args, { cwd: home, env: { HOME: home } }, (_exit, stdout) => resolve(stdout)),
      );
      const verdicts = output
        .trim()
        .split("\n")
        .map((report) => JSON.parse(report).verdict);
      assert.deepEqual(
        verdicts,
        Object.keys(papers).map(() => "incomplete"),
        `${archive}: ${output}`,
      );
    }
  });

  await server.close();
  assert.deepEqual(await findingsOf({ data }), []);
});
