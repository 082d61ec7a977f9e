/** The staff's offices in the registers. Every change is a proposal under the register's own rules. */

import { AttestryError } from "@attestry/core";
import type { RulesChange, StaffOffice } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { describeNeed, listOfficesNeedingSuccessor, type OfficeChange } from "@attestry/core/internal/staff-client";
import { locksItself, parseRules, type RegisterParty, type Rules } from "@attestry/core/register";
import type { Person, Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { RecoveryRecorder } from "@attestry/registers/internal/applications";
import { anonymousViewer } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import { judgeNeed, type OfficeSituation } from "./needed-officers.ts";

export interface StaffOfficeService {
  listRegisterNames(): Promise<string[]>;
  /** Reads the registers once, and returns a function that finds a person's offices in them. */
  loadOfficeLookup(): Promise<(person: Person) => StaffOffice[]>;
  /** @throws POLICY_LOCK_OUT with the fault `successor-needed`, if a register needs the person's present passkey */
  checkHasSuccessors(person: Person): Promise<void>;
  /** @throws NOT_FOUND, MALFORMED_REQUEST, POLICY_LOCK_OUT; as `Registers.proposeOfficials` */
  propose(principal: Principal, register: string, changes: readonly OfficeChange[]): Promise<RulesChange>;
  /**
   * As `propose`, and puts the change in force without the approval of passkeys that have ended.
   * @throws as `propose` and `Registers.recoverOffices`; POLICY_FORBIDDEN unless the principal has the data folder's token
   */
  recover(
    principal: Principal,
    register: string,
    changes: readonly OfficeChange[],
    recorder: RecoveryRecorder,
  ): Promise<RulesChange>;
  /**
   * Proposes, in every register, that the person's former passkeys leave their offices, and that their present one, if
   * any, takes them over. Safe to repeat.
   * @returns what the registers refused
   */
  proposeHandover(principal: Principal, person: Person): Promise<unknown[]>;
}

export function createStaffOfficeService(
  { people, actions }: AccessControl,
  registers: Registers | undefined,
): StaffOfficeService {
  const listRegisterNames = async (): Promise<string[]> =>
    (await registers?.list(anonymousViewer))?.map(({ name }) => name) ?? [];
  const requireRegisters = (): Registers => {
    if (registers === undefined) throw new AttestryError("NOT_FOUND", "This notary keeps no registers.");
    return registers;
  };
  const rulesOf = (register: string): Rules => parseRules(requireRegisters().getRules(register).text);

  async function listSituations(): Promise<OfficeSituation[]> {
    if (registers === undefined) return [];
    const endedPasskeys = await people.listFormerPasskeys();
    // A missing action may hide a recovery key. The staff must still be listed then, with that wait unknown.
    const recoveries = await registers.listRecoveries().catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
    return (await listRegisterNames()).map((name) => ({
      rules: rulesOf(name),
      endedPasskeys,
      hasRecoveryKey: recoveries?.some(({ register, key }) => register === name && key !== undefined),
    }));
  }

  async function propose(
    principal: Principal,
    register: string,
    changes: readonly OfficeChange[],
  ): Promise<RulesChange> {
    const rules = rulesOf(register);
    const officials = officialsAfter(rules, changes);
    if (locksItself({ amend: rules.amend, officials: { ...rules.officials, ...officials } })) {
      const offices = rules.amend.map((alternatives) => alternatives.join(" or ")).join(" and ");
      const message = `The positions of "${register}" could never change again: that takes different people as ${offices}. Appoint another person too.`;
      throw new AttestryError("POLICY_LOCK_OUT", message);
    }
    const namesByParty: Record<RegisterParty, string> = {};
    for (const { party } of changes.filter(({ how }) => how === "joins")) {
      const person = await people.findByParty(party);
      if (person === undefined)
        throw new AttestryError("MALFORMED_REQUEST", "Only staff with a passkey can be picked.");
      namesByParty[party] = person.name;
    }
    const appointments = Object.entries(officials).map(([office, keys]) => `${office}: ${keys.join(" ")}`);
    const announce = () =>
      actions.record(principal, "officials-appointed", { register, officials: appointments.join("; ") });
    return requireRegisters().proposeOfficials(register, officials, announce, namesByParty);
  }

  return {
    listRegisterNames,
    propose,

    async recover(principal, register, changes, recorder) {
      if (principal.kind !== "local" && principal.kind !== "operator")
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "Only the data folder's token can replace a passkey whose approval is needed.",
        );
      const endTimes = await people.listEndedPasskeys();
      const change = await propose(principal, register, changes);
      if (change.proposal === undefined) return change;
      return requireRegisters().recoverOffices(register, change.proposal.id, endTimes, recorder);
    },

    async loadOfficeLookup() {
      const ruleVersions = await Array.fromAsync(await listSituations(), async (situation) => {
        const proposals = await requireRegisters().listProposals(situation.rules.register);
        return { situation, proposedRules: proposals.map(({ text }) => parseRules(text)) };
      });
      return (person) =>
        ruleVersions.flatMap(({ situation, proposedRules }) => officesOf(person, situation, proposedRules));
    },

    async checkHasSuccessors(person) {
      const offices = (await listSituations()).flatMap((situation) => officesOf(person, situation, []));
      const needs = listOfficesNeedingSuccessor({ party: person.party, offices }).map(describeNeed);
      if (needs.length === 0) return;
      const message = `${person.name} stays. ${needs.join(" ")} Appoint a successor first, unless access must end now.`;
      throw new AttestryError("POLICY_LOCK_OUT", message, { data: { fault: "successor-needed" } });
    },

    async proposeHandover(principal, { party, formerParties }) {
      const refusals: unknown[] = [];
      for (const register of formerParties.length === 0 ? [] : await listRegisterNames()) {
        const changes = seatsOf(rulesOf(register), formerParties).flatMap((seat): OfficeChange[] => [
          { ...seat, how: "leaves" },
          ...(party === undefined ? [] : [{ office: seat.office, party, how: "joins" } as const]),
        ]);
        if (changes.length > 0)
          await propose(principal, register, changes).catch((error: unknown) => refusals.push(error));
      }
      return refusals;
    },
  };
}

/** The holders of the offices that change. */
function officialsAfter(
  { officials }: Rules,
  changes: readonly OfficeChange[],
): Record<string, readonly RegisterParty[]> {
  const currentHolders = new Map(Object.entries(officials));
  const nextHolders = new Map<string, readonly RegisterParty[]>();
  for (const { office, party, how } of changes) {
    const holders = nextHolders.get(office) ?? currentHolders.get(office) ?? [];
    nextHolders.set(
      office,
      how === "joins" ? [...new Set([...holders, party])] : holders.filter((holder) => holder !== party),
    );
  }
  return Object.fromEntries(nextHolders);
}

function seatsOf({ officials }: Rules, parties: readonly RegisterParty[]): Pick<OfficeChange, "office" | "party">[] {
  return Object.entries(officials).flatMap(([office, holders]) =>
    parties.filter((party) => holders.includes(party)).map((party) => ({ office, party })),
  );
}

function officesOf(
  { party: currentParty, formerParties }: Person,
  situation: OfficeSituation,
  proposedRules: readonly Rules[],
): StaffOffice[] {
  const { rules } = situation;
  const parties = currentParty === undefined ? formerParties : [...formerParties, currentParty];
  const seats = [rules, ...proposedRules].flatMap((version) => seatsOf(version, parties));
  const distinctSeats = new Map(seats.map((seat) => [`${seat.office} ${seat.party}`, seat]));
  return [...distinctSeats.values()].map(({ office, party }) => {
    const holdsSeat = ({ officials }: Rules): boolean => officials[office]?.includes(party) === true;
    const heldState = party === currentParty ? "held" : "stale";
    let state: StaffOffice["state"] = "joining";
    if (holdsSeat(rules)) state = proposedRules.every(holdsSeat) ? heldState : "leaving";
    return { register: rules.register, office, party, state, ...judgeNeed(situation, party) };
  });
}
