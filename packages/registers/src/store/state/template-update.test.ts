// Every released version of every template, brought up to today's.

import assert from "node:assert/strict";
import { test } from "node:test";
import { checkProfile, parseProfile, renameRules, withProofsOnly } from "@attestry/core/internal/register";
import { checkContinuity, parseRules } from "@attestry/core/register";
import { omitDefaultMembers } from "../../../test-kit/default-members.ts";
import { readReleasedTemplate } from "../../../test-kit/released-template.ts";
import { loadTemplateHistories } from "./released-templates.ts";
import { findTemplateOrigin, withTemplateWords } from "./template-update.ts";

/** The origin of a register that has had these rule files. */
function originOf(...texts: string[]) {
  const files = texts.map((text, entryIndex) => ({ text, entryIndex, time: 0, rules: parseRules(text) }));
  return findTemplateOrigin({ current: () => files.at(-1) ?? assert.fail(), history: () => files }, "any");
}

const edit = (text: string, members: object): string => JSON.stringify({ ...JSON.parse(text), ...members });
const ledger = { chainId: 1, contract: `0x${"1".repeat(40)}` };

for (const { shipped, releasedRules, releasedProfiles, changes } of loadTemplateHistories())
  test(`${shipped.name}: each released rule file becomes today's, under any name and on a ledger`, () => {
    const today = parseRules(shipped.rules);
    for (const text of [shipped.rules, omitDefaultMembers(shipped.rules)])
      assert.equal(originOf(text)?.pendingRules, undefined);
    if (originOf(releasedRules[0]?.text ?? "")?.pendingRules)
      assert.ok(changes.length > 0, "changes.json says what is new");
    for (const { version, text: released } of releasedRules) {
      const logged = omitDefaultMembers(released);
      // The first releases are not renamed, since they had no templates to copy.
      const text = edit(/^0\.[1-3]\./.test(version) ? logged : renameRules(logged, "own"), { ledger });
      const { text: updatedText = text, conflicts = [] } = originOf(text)?.pendingRules ?? {};
      const updated = parseRules(updatedText);
      assert.deepEqual(conflicts, []);
      assert.deepEqual({ ...updated.steps }, { ...today.steps });
      for (const member of ["entries", "fields", "visibility", "certificates", "expires"] as const)
        assert.deepEqual(updated[member], today[member], member);
      checkContinuity(parseRules(text), updated);
      assert.equal(originOf(text, updatedText)?.pendingRules, undefined, "it is offered once");
    }

    for (const { text: released } of releasedProfiles) {
      const profile = parseProfile(
        withTemplateWords({ shipped, releasedRules, releasedProfiles, changes }, released, today),
      );
      checkProfile(profile, today);
      assert.deepEqual({ ...profile.steps }, { ...parseProfile(shipped.profile).steps });
      assert.deepEqual(profile.fees, parseProfile(released).fees, "an update charges nothing new");
    }
  });

for (const [name, step, version] of [
  ["births", "unmark-deceased", "0.5.0"],
  ["births", "unmark-deceased", "0.6.0"],
  ["court-orders", "withdraw-service", "0.6.0"],
] as const) {
  const released = readReleasedTemplate(name, `${version}.rules.json`);
  const rule = JSON.parse(released).steps[step];

  test(`${step} of ${version} is dropped from a register that kept it when it adopted the rules of 0.7.0`, () => {
    const later = readReleasedTemplate(name, "0.7.0.rules.json");
    const adopted = edit(later, { steps: { ...JSON.parse(later).steps, [step]: rule } });
    const { template, pendingRules } = originOf(released, adopted) ?? assert.fail();
    const { text, conflicts } = pendingRules ?? assert.fail("nothing is offered");
    assert.deepEqual([{ ...parseRules(text).steps }, conflicts], [{ ...parseRules(template.shipped.rules).steps }, []]);
    assert.equal(originOf(released, adopted, text)?.pendingRules, undefined, "it is offered once");
  });

  test(`${step} of ${version} stays with its words if the office has changed it, and the offer names it`, () => {
    const own = edit(released, { steps: { ...JSON.parse(released).steps, [step]: { ...rule, days: 7 } } });
    const { template, pendingRules } = originOf(released, own) ?? assert.fail();
    const rules = parseRules(pendingRules?.text ?? "");
    assert.deepEqual([rules.steps[step]?.days, pendingRules?.conflicts], [7, [["steps", step]]]);

    const profile = readReleasedTemplate(name, `${version}.profile.json`);
    assert.deepEqual(
      { ...parseProfile(withTemplateWords(template, profile, rules)).steps },
      { ...parseProfile(template.shipped.profile).steps, [step]: parseProfile(profile).steps[step] },
    );
  });
}

test("the office's own rules stay, also those that it changes after the update", () => {
  const released = readReleasedTemplate("births", "0.4.0.rules.json");
  const { steps, officials } = JSON.parse(released);
  const officer = ["a".repeat(64)];
  const ownAdoption = { from: ["registered"], needs: ["senior"], change: ["set note"] };
  const own = edit(released, {
    days: 5,
    officials: { ...officials, officer },
    steps: { ...steps, reinstate: undefined, adopt: ownAdoption },
  });
  const { text = "", conflicts } = originOf(released, own)?.pendingRules ?? {};
  const updated = parseRules(text);
  assert.deepEqual(conflicts, [["steps", "adopt"]]);
  assert.equal(updated.days, 5);
  assert.deepEqual(updated.officials["officer"], officer);
  assert.equal(updated.steps["reinstate"], undefined);
  assert.deepEqual(updated.steps["adopt"]?.change, ["set note"]);
  assert.ok(updated.steps["mark-deceased"]);
  const trimmed = edit(text, { steps: { ...JSON.parse(text).steps, "mark-deceased": undefined } });
  assert.equal(originOf(released, own, text, trimmed)?.pendingRules, undefined);
});

test("a register of proofs only stays so when the template changes who sees what", () => {
  const released = readReleasedTemplate("court-orders", "0.4.0.rules.json");
  const closed = edit(released, { visibility: withProofsOnly(parseRules(released)).visibility });
  const published = parseRules(originOf(released)?.pendingRules?.text ?? "");
  assert.notDeepEqual(published.visibility, parseRules(released).visibility);
  const updated = parseRules(originOf(released, closed)?.pendingRules?.text ?? "");
  assert.deepEqual(updated.visibility, withProofsOnly(published).visibility);
});
