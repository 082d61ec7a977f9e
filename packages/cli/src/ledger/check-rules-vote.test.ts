import assert from "node:assert/strict";
import { test } from "node:test";
import { findOwnVersion } from "@attestry/core/internal/proposal";
import {
  appoint,
  newVersion,
  parseRules,
  type Rules,
  shippedRules,
  withApprovals,
  writeApproval,
} from "@attestry/core/register";
import { createPerson, type Person } from "../../../registers/test-kit/register.ts";
import { checkRulesVote } from "./check-rules-vote.ts";

const [officer, senior, citizen] = [createPerson(), createPerson(), createPerson()];
const vacant = appoint(shippedRules.get("land") ?? "", {}, undefined, { chainId: 1, contract: "1".repeat(40) });
const staffed = appoint(vacant, { officer: [officer.party], senior: [senior.party] });
const replaced = appoint(staffed, { officer: [citizen.party] });

async function sign(text: string, ...people: Person[]): Promise<string> {
  const approvals = await Promise.all(people.map((person) => person.sign(parseRules(text).draft)));
  return withApprovals(text, approvals.map(writeApproval));
}

const fetchFrom = (texts: string[]) => async (next: Rules) =>
  texts.findLast((text) => parseRules(text).version < next.version);

/** @param served the notary's versions; the vote is on the last */
async function check(onContract: string | undefined, ...served: string[]): Promise<string[]> {
  const contractRules = onContract === undefined ? undefined : parseRules(onContract);
  const { versions } = await checkRulesVote(parseRules(served.at(-1) ?? ""), {
    contractVersion: contractRules?.version ?? 0,
    isOnContract: async ({ draft }) => draft === contractRules?.draft,
    fetchPrevious: fetchFrom(served),
  });
  return versions.map(({ basis }) => basis);
}

test("first rules pass, but not against their officers", async () => {
  assert.deepEqual(await check(undefined, vacant), []);
  assert.deepEqual(await check(undefined, vacant, staffed), ["no-officers"]);
  await assert.rejects(check(undefined, staffed, replaced), /lacks the signature of: officer, senior/);
});

test("each of several versions is checked against the one before it", async () => {
  const signed = await sign(replaced, officer, senior);
  const rotated = appoint(signed, { keeper: [citizen.party] });
  assert.deepEqual(await check(vacant, vacant, staffed, signed, rotated), ["no-officers", "signed", "notary-settings"]);
  await assert.rejects(check(staffed, staffed, replaced, rotated), /version 4 lacks/);
});

test("a vote is refused unless the contract's own officers signed that text", async () => {
  const byNewcomer = await sign(replaced, citizen, senior);
  await assert.rejects(check(staffed, staffed, byNewcomer), /lacks the signature of: officer\./);
  await assert.rejects(
    check(staffed, newVersion(replaced, 3, {}), byNewcomer),
    /does not show the rules that the ledger has/,
  );
  await assert.rejects(check(staffed, byNewcomer), /does not show the rules/);
  await assert.rejects(check(replaced, vacant, staffed), /the ledger has version 4/);
  await assert.rejects(check(staffed, staffed, newVersion(staffed, 100_000, {})), /does not follow/);
  const file = JSON.parse(await sign(replaced, officer, senior));
  await assert.rejects(check(staffed, staffed, JSON.stringify({ ...file, days: 1 })), /not for this text/);
  const entries = Object.fromEntries(Object.entries(file.entries).reverse());
  await assert.rejects(check(staffed, staffed, JSON.stringify({ ...file, entries })), /another position/);
});

test("an officer's earlier signature confirms only the rules that rightly follow from it", async () => {
  const own = await sign(replaced, officer, senior);
  const later = appoint(own, { court: [citizen.party] });
  const find = (text: string) => findOwnVersion(parseRules(text), officer.party, fetchFrom([staffed, own]));
  assert.equal(await find(await sign(later, citizen, senior)), 4);
  assert.equal(await find(later), undefined);
});
