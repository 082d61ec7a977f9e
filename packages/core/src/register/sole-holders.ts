/** The office holders without whom a register's rules and officers can never change. */
import { missingForAmendment } from "./amendment.ts";
import type { RegisterParty } from "./record-state.ts";
import type { Rules } from "./register-rules.ts";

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
