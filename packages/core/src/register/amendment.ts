/**
 * New versions of a rule file. Once the offices in its `amend` member are filled, a new version needs their officials'
 * signatures, so that the notary's operator cannot change the rules or the officials alone.
 */
import { AttestryError } from "../errors.ts";
import { checkApprovals } from "./approval.ts";
import type { RegisterParty } from "./record-state.ts";
import { isBlockingKind, type Rules } from "./register-rules.ts";
import { type Missing, matchPartiesToSlots } from "./required-approvals.ts";
import { encodeRuleFile } from "./rule-file.ts";
import { refuseRules } from "./rule-schemas.ts";
import { readApproval, type WrittenApproval } from "./written-approval.ts";

/** Whether the next version needs approvals. While one of the offices is vacant, nobody could give them. */
export function needsOfficers({ amend, officials }: Rules): boolean {
  return amend.length > 0 && amend.every((offices) => offices.some((office) => officials[office]?.length));
}

/**
 * The approvals that are still missing before `next` may follow `before`. No approval is needed to change only the
 * notary's own settings: its key, its address, and its first ledger.
 * @param signers the parties with valid approvals of `next.draft`
 */
export function missingForAmendment(
  before: Rules | undefined,
  next: Rules,
  signers: readonly RegisterParty[],
): Missing[] {
  if (before === undefined || !needsOfficers(before) || changesOnlyNotarySettings(before, next)) return [];
  const { amend, officials } = before;
  const officialsIn = (offices: readonly string[]): RegisterParty[] =>
    offices.flatMap((office) => officials[office] ?? []);
  const seats = amend.map((offices) => officialsIn(offices).filter((party) => signers.includes(party)));
  const filledSeats = new Set(matchPartiesToSlots(seats).values());
  return amend.flatMap((offices, index) => (filledSeats.has(index) ? [] : offices.map((as) => ({ as }))));
}

/**
 * Checks that a rule file was allowed to follow the one before it.
 * @throws VERIFY_REGISTER, VERIFY_SIGNATURE
 */
export async function checkAmendment(before: Rules, next: Rules): Promise<void> {
  const refuse = (reason: string): never => {
    const message = `Version ${next.version} of the rules of "${next.register}" ${reason}.`;
    throw new AttestryError("VERIFY_REGISTER", message, { data: { register: next.register, version: next.version } });
  };
  if (next.version <= before.version) refuse(`does not follow version ${before.version}`);
  const signers = await checkApprovals(next.draft, next.approvals.map(readApproval), before.page);
  const missing = missingForAmendment(before, next, signers);
  if (missing.length > 0) refuse(`lacks the approval of: ${missing.map(({ as }) => as).join(", ")}`);
}

/**
 * Records carry over to the new version unchanged, so it must define everything that they may contain.
 * @throws MALFORMED_RULES
 */
export function checkContinuity(before: Rules, next: Rules): void {
  const removedState = before.states.find((state) => !next.states.includes(state));
  if (removedState !== undefined)
    refuseRules("states", `"${removedState}" is missing, and records may be in that state`);
  const changedState = before.states.find((state) => before.held.includes(state) !== next.held.includes(state));
  if (changedState !== undefined)
    refuseRules("held", `whether records that are "${changedState}" have holders cannot change`);
  const kind = Object.keys(before.entries).find((name) => !(name in next.entries));
  if (kind !== undefined) refuseRules("entries", `"${kind}" is missing, and records may have one`);
  if (before.ledger !== undefined) checkPositions(before, next);
}

/**
 * A ledger identifies states and entry kinds by position, so reordering them would make its records differ from the
 * log's.
 */
function checkPositions(before: Rules, next: Rules): void {
  const kinds = Object.keys(next.entries);
  const findMoved = (names: readonly string[], nextNames: readonly string[]): string | undefined =>
    names.find((name, index) => nextNames[index] !== name);
  const state = findMoved(before.states, next.states);
  if (state !== undefined)
    refuseRules("states", `"${state}" has another position than on the ledger; add new ones at the end`);
  const kind = findMoved(Object.keys(before.entries), kinds);
  if (kind !== undefined)
    refuseRules("entries", `"${kind}" has another position than on the ledger; add new ones at the end`);
  const changedKind = Object.keys(before.entries).find(
    (name) => isBlockingKind(before, name) !== isBlockingKind(next, name),
  );
  if (changedKind !== undefined)
    refuseRules(`entries.${changedKind}`, "on a ledger it cannot change whether it only blocks steps");
}

/** Adds the officials' approvals of its `draft` hash to the rule file. @throws MALFORMED_RULES */
export function withApprovals(text: string, approvals: readonly WrittenApproval[]): string {
  return encodeRuleFile({ ...(JSON.parse(text) as object), approvals });
}

/**
 * Chooses the rules for a step that was made under the version `namedRules`. The rules in force apply if at most the
 * officials have changed since. Returns undefined if anything else has changed: the step must then be signed again.
 */
export function rulesFor(namedRules: Rules, currentRules: Rules): Rules | undefined {
  if (namedRules.hash === currentRules.hash) return currentRules;
  return namedRules.terms === currentRules.terms ? { ...currentRules, hash: namedRules.hash } : undefined;
}

/** One difference between two versions of the rules. */
export type RulesDifference =
  | { readonly about: "office"; readonly name: string; readonly party: RegisterParty; readonly how: "joins" | "leaves" }
  /** `name` is empty if the official no longer has one. */
  | { readonly about: "name"; readonly name: string; readonly party: RegisterParty; readonly how: "changed" }
  | { readonly about: "steps" | "entries"; readonly name: string; readonly how: "new" | "taken out" | "changed" }
  | { readonly about: "file"; readonly name: string; readonly how: "changed" };

/** Lists what differs between two versions of the rules, starting with the officials. */
export function compareRules(before: Rules, next: Rules): RulesDifference[] {
  const offices = [...new Set([...Object.keys(before.officials), ...Object.keys(next.officials)])];
  const officialChanges = offices.flatMap((name): RulesDifference[] => {
    const oldParties = before.officials[name] ?? [];
    const newParties = next.officials[name] ?? [];
    const toDifference = (party: RegisterParty, change: "joins" | "leaves"): RulesDifference => ({
      about: "office",
      name,
      party,
      how: change,
    });
    return [
      ...newParties.filter((party) => !oldParties.includes(party)).map((party) => toDifference(party, "joins")),
      ...oldParties.filter((party) => !newParties.includes(party)).map((party) => toDifference(party, "leaves")),
    ];
  });
  for (const party of new Set(Object.values(next.officials).flat()))
    if (before.names[party] !== next.names[party])
      officialChanges.push({ about: "name", name: next.names[party] ?? "", party, how: "changed" });
  if (before.terms === next.terms) return officialChanges;
  const ruleChanges = (["steps", "entries"] as const).flatMap((about) => {
    const names = [...new Set([...Object.keys(before[about]), ...Object.keys(next[about])])];
    return names.flatMap((name): RulesDifference[] => {
      const oldJson = JSON.stringify(before[about][name]);
      const newJson = JSON.stringify(next[about][name]);
      if (oldJson === newJson) return [];
      if (oldJson === undefined) return [{ about, name, how: "new" }];
      return [{ about, name, how: newJson === undefined ? "taken out" : "changed" }];
    });
  });
  const plainMembers = [
    "title",
    "page",
    "ledger",
    "states",
    "held",
    "revoked",
    "valid",
    "expires",
    "days",
    "holidays",
    "ordersFrom",
    "apart",
    "amend",
    "fields",
    "numbers",
    "visibility",
    "certificates",
  ] as const;
  const changedMembers = plainMembers.filter(
    (member) => JSON.stringify(before[member]) !== JSON.stringify(next[member]),
  );
  return [
    ...officialChanges,
    ...ruleChanges,
    ...changedMembers.map((name): RulesDifference => ({ about: "file", name, how: "changed" })),
  ];
}

/** The differences between two versions of the rules, one line each, without their values. */
export function describeAmendment(before: Rules, next: Rules): string[] {
  return compareRules(before, next).map((difference) => {
    if (difference.about === "office")
      return `${difference.name}: ${difference.party} ${difference.how === "joins" ? "comes into office" : "leaves office"}`;
    if (difference.about === "name")
      return `${difference.party} ${difference.name === "" ? "has no name" : `is called ${difference.name}`}`;
    return `${difference.about === "file" ? "" : `${difference.about}.`}${difference.name}: ${difference.how}`;
  });
}

function changesOnlyNotarySettings(before: Rules, next: Rules): boolean {
  const serializeOfficials = ({ officials: { keeper: _, ...rest }, names }: Rules): string =>
    JSON.stringify([Object.entries(rest).sort(), Object.entries(names).sort()]);
  const isSameLedger = before.ledger === undefined || JSON.stringify(before.ledger) === JSON.stringify(next.ledger);
  return next.ownRules === before.ownRules && isSameLedger && serializeOfficials(before) === serializeOfficials(next);
}

/** Whether the others in office are too few to approve a change. */
function isRequiredForAmendment(rules: Rules, party: RegisterParty): boolean {
  const allOfficials = Object.values(rules.officials).flat();
  const changedRules = { ...rules, ownRules: "" };
  const otherOfficials = allOfficials.filter((official) => official !== party);
  return allOfficials.includes(party) && missingForAmendment(rules, changedRules, otherOfficials).length > 0;
}

/** The warning for a register on a ledger, whose contract lets nobody replace a lost key; undefined if any one may be lost. */
export function findSoleHolderWarning(rules: Rules): string | undefined {
  const offices = [...new Set(rules.amend.flat())].filter((office) =>
    rules.officials[office]?.some((party) => isRequiredForAmendment(rules, party)),
  );
  if (offices.length === 0) return undefined;
  return `The register "${rules.register}" is on a ledger. If one key is lost, its rules and officers can never change again. Appoint another holder as ${offices.join(" and as ")}, or a key file that you keep in a safe (docs/set-up/staff.md#appoint-an-officer).`;
}
