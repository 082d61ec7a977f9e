import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "../../register/rule-file.ts";
import land from "../../register/rules/land.json" with { type: "json" };
import { createRegisterClient } from "../register-client.ts";
import { createStaffClient } from "../staff-client.ts";

const citizen = "c".repeat(64);
const rulesWith = (version: number, officials: object): string =>
  JSON.stringify({ ...land, version, officials: { ...land.officials, ...officials } });
const inForce = { register: "land", version: 1, hash: "a".repeat(64), text: rulesWith(1, {}) };
const text = rulesWith(2, { court: [citizen] });
const disguised = {
  id: parseRules(text).draft,
  version: 7,
  text,
  changes: [`surveyor: ${citizen} comes into office`],
  approvedBy: [],
  missing: [{ as: "officer" }],
  proposedAt: "2027-01-01T00:00:00Z",
  until: "2027-02-01T00:00:00Z",
};

/** Each call that gives a proposal, at a notary that serves this one. */
function listCalls(proposal: object) {
  const fetch = async () => Response.json({ ...inForce, inForce, proposal, proposals: [proposal] });
  const client = createRegisterClient({ url: "http://notary.invalid", fetch });
  const staff = createStaffClient({ url: "http://notary.invalid", fetch });
  return Object.entries({
    proposals: async () => (await client.proposals("land"))[0],
    proposeRules: async () => (await client.proposeRules("land", text)).proposal,
    proposeRulesUpdate: async () => (await client.proposeRulesUpdate("land")).proposal,
    proposeOfficials: async () => (await client.proposeOfficials("land", {})).proposal,
    appoint: async () => (await staff.appoint("land", [])).proposal,
    recover: async () => (await staff.recover("land", [])).proposal,
  });
}

test("a proposal's version and changes come from its text", async () => {
  for (const [name, call] of listCalls(disguised)) {
    const { version, changes } = (await call()) ?? assert.fail(name);
    assert.deepEqual({ version, changes }, { version: 2, changes: [`court: ${citizen} comes into office`] }, name);
  }
});

test("a text under another id, or for another register, is refused", async () => {
  const boats = text.replace('"land"', '"boats"');
  for (const edit of [{ id: "b".repeat(64) }, { id: parseRules(boats).draft, text: boats }])
    for (const [name, call] of listCalls({ ...disguised, ...edit }))
      await assert.rejects(call(), { code: "VERIFY_REGISTER" }, name);
});
