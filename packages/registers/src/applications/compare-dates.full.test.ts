// Impossible dates are refused, and unusual ones stop the official with a question.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { AttestryError } from "@attestry/core";
import { renameRules } from "@attestry/core/internal/register";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening } from "../../test-kit/county.ts";
import { hashOf } from "../../test-kit/register.ts";
import { loadTemplates } from "../store/state/templates.ts";

const { officer, clerk, owner, stranger } = createPeople();

/** The template under the name `vital`, with the profile that it had in 0.3.0 unless `comparisons` are given. */
async function start(t: TestContext, template: string, comparisons?: object) {
  const [time, data] = [{ days: 0 }, temporaryFolder(t)];
  const clock = clockFrom("2026-06-01T18:00:00Z");
  const options = { data, timeZone: "America/Chicago", clock: () => clock() + time.days * 86_400_000 };
  const server = await startTestServer(t, options);
  const county = countyAt(server);
  const { rules = "", profile = "" } = loadTemplates().get(template) ?? {};
  const ownProfile = JSON.stringify({ ...JSON.parse(profile), register: "vital", comparisons });
  await county.admin.proposeRules("vital", renameRules(rules, "vital"), ownProfile);
  await county.admin.proposeOfficials("vital", { clerk: [clerk.party], officer: [officer.party] });
  const apply = (step: string, set: Record<string, string>, person = officer, change: (typeof opening)[] = []) =>
    county.apply({ about: ["vital", "1", step], set, change }, person);
  /** Expects a question about these comparisons, and answers it. */
  async function answer(attempt: Promise<unknown>, expected: string[]) {
    const { code, data: facts } = (await attempt.catch((error: unknown) => error)) as AttestryError;
    assert.deepEqual([code, facts?.["comparisons"]], ["POLICY_QUESTION", expected]);
    const number = Number(facts["application"]);
    const approval = await officer.sign(hashOf(await county.admin.application("vital", number)));
    await assert.rejects(county.anybody.approve("vital", number, approval, " "), { code: "POLICY_QUESTION" });
    assert.equal((await county.anybody.approve("vital", number, approval, "Order 7")).state, "registered");
    return county.admin.application("vital", number);
  }
  return { ...county, server, data, time, step: apply, answer };
}

test("a death before the birth is refused: when it is reported, imported or corrected", async (t) => {
  const { admin, step } = await start(t, "deaths");
  const fields = { name: "Ed Roe", "date-of-birth": "1950-12-25", "date-of-death": "1950-12-24" };
  await assert.rejects(step("report-on-paper", fields, clerk, [opening]), /death is before the date of birth/);
  const records = [
    { number: "1", holders: [], fields: { ...fields, "date-of-death": "1950-12-25" } },
    { number: "2", holders: [], fields },
  ];
  assert.match(JSON.stringify(await admin.importRecords("vital", { records })), /"2".*death is before/);
  await assert.rejects(admin.record("vital", "2"), { code: "NOT_FOUND" });
  for (const set of [{ "date-of-death": "1950-12-24" }, { "date-of-birth": "1950-12-26" }]) {
    assert.doesNotMatch(
      JSON.stringify(await step("correct", set, stranger).catch(String)),
      /before/,
      "a stranger learns no date",
    );
    const { state, application } = await step("correct", set);
    assert.equal(state, "refused");
    assert.match((await admin.application("vital", application)).message, /death is before the date of birth/);
  }
  assert.equal((await step("correct", { "date-of-death": "2020-01-01" })).state, "registered");
});

test("a child's marriage and a wedding outside the license's term need an answer, which is recorded", async (t) => {
  const { server, data, time, step, answer, apply, anybody } = await start(t, "marriages");
  const couple = { "first-spouse": "Al", "second-spouse": "Bo", "first-spouse-born": "2008-06-01" };
  const set = { ...couple, "second-spouse-born": "2008-06-02" };
  const license = apply({ about: ["vital", "1", "license"], change: [opening], set }, owner, officer);
  const { answers: [recorded] = [], application } = await answer(license, ["second-spouse-age-at-license"]);
  assert.deepEqual([recorded?.text, recorded?.party], ["Order 7", officer.party]);
  assert.match(recorded?.question ?? "", /second spouse is under 18/);
  assert.doesNotMatch(JSON.stringify(await anybody.application("vital", application).catch(String)), /Order 7/);
  time.days = 90;
  assert.equal((await step("solemnize", { "date-of-marriage": "2026-07-31", officiant: "Cy" })).state, "registered");
  await answer(step("register", {}), ["second-spouse-age-at-license"]);
  await answer(step("correct", { "date-of-marriage": "2026-08-01" }), ["license-term"]);
  await answer(step("correct", { "date-of-marriage": "2026-05-31" }), [
    "first-spouse-age",
    "second-spouse-age",
    "license-term",
  ]);
  assert.equal((await step("correct", { note: "No date changes" })).state, "registered");
  await server.close();
  assert.deepEqual(await findingsOf({ data }), []);
});

test("a correction cannot put a birth after its registration", async (t) => {
  const { admin, step, apply, time } = await start(t, "births");
  await admin.proposeOfficials("vital", { senior: [owner.party] });
  await step("declare-on-paper", { name: "Ida", "date-of-birth": "2026-06-01" }, clerk, [opening]);
  time.days = 1;
  assert.equal((await apply({ about: ["vital", "1", "register"] }, clerk, officer)).state, "registered");
  time.days = 5;
  const correct = (day: string) =>
    apply({ about: ["vital", "1", "correct-identity"], set: { "date-of-birth": day } }, clerk, owner);
  assert.equal((await correct("2026-06-03")).state, "refused");
  assert.equal((await correct("2026-06-02")).state, "registered");
});

test("a profile replaces a template's comparison, and may name only dates", async (t) => {
  const own = { earlier: "state active", later: "valid-until", otherwise: "refuse", text: "Too long." };
  const { admin, step } = await start(t, "licenses", { "end-after-issue": { ...own, atMost: { years: 1 } } });
  const issue = (day: string) => step("issue-at-counter", { name: "Rex", "valid-until": day }, clerk, [opening]);
  await assert.rejects(issue("2027-06-02"), /Too long/);
  assert.equal((await issue("2027-06-01")).state, "registered");
  const profile = JSON.stringify({ register: "vital", comparisons: { odd: { ...own, later: "name" } } });
  await assert.rejects(
    admin.proposeProfile("vital", profile),
    /comparisons.odd: "name" is not a field of the type date/,
  );
});
