/** What a ledger's member checks before it votes: that the rules follow from the contract's by the officers' signatures. */
import { AttestryError } from "@attestry/core";
import { type FetchPreviousRules, needsOfficers } from "@attestry/core/internal/proposal";
import {
  checkApprovals,
  checkContinuity,
  missingForAmendment,
  parseRules,
  type RegisterParty,
  type Rules,
  readApproval,
} from "@attestry/core/register";

export interface RulesVoteDeps {
  /** The version that the contract has; 0 before the first. */
  readonly contractVersion: number;
  isOnContract(rules: Rules): Promise<boolean>;
  readonly fetchPrevious: FetchPreviousRules;
}

export interface CheckedVersion {
  readonly version: number;
  /** `no-officers`: an approving office was vacant. `notary-settings`: only the notary's keys or addresses change. */
  readonly basis: "signed" | "no-officers" | "notary-settings";
  readonly signers: readonly RegisterParty[];
}

export interface RulesVote {
  /** The rule file that the contract has. If it has none, the notary's previous one, if there is any. */
  readonly previousText: string | undefined;
  /** The versions after it, oldest first. */
  readonly versions: readonly CheckedVersion[];
}

function refusalError(problem: string): AttestryError {
  const remedy =
    'Ask the register\'s officers. For a server that was restored, see --unchecked in "attestry ledger approve-rules --help".';
  return new AttestryError("VERIFY_REGISTER", `No vote was sent: ${problem}. ${remedy}`);
}

/** @param rules with their approvals @throws VERIFY_REGISTER, VERIFY_SIGNATURE, MALFORMED_RULES */
export async function checkRulesVote(rules: Rules, deps: RulesVoteDeps): Promise<RulesVote> {
  const { contractVersion } = deps;
  if (rules.version <= contractVersion) throw refusalError(`the ledger has version ${contractVersion} of the rules`);
  const versions: CheckedVersion[] = [];
  for (let next = rules; ;) {
    const previousText = await deps.fetchPrevious(next);
    if (previousText === undefined && contractVersion === 0) return { previousText, versions };
    const previous = previousText === undefined ? undefined : parseRules(previousText);
    const isLast = previous === undefined || previous.version <= contractVersion;
    if (previous === undefined || (isLast && !(await deps.isOnContract(previous))))
      throw refusalError(`the server does not show the rules that the ledger has as version ${contractVersion}`);
    versions.unshift(await checkVersion(previous, next));
    if (isLast || contractVersion === 0) return { previousText, versions };
    next = previous;
  }
}

async function checkVersion(previous: Rules, next: Rules): Promise<CheckedVersion> {
  const { version } = next;
  // A contract never goes back, so the highest number would end all changes.
  if (version !== previous.version + 1) throw refusalError(`version ${version} does not follow ${previous.version}`);
  // Signatures do not cover the order of the kinds of entries, by which the contract tells a freeze from a notice.
  checkContinuity(previous, next);
  const signers = await checkApprovals(next.draft, next.approvals.map(readApproval), previous.page).catch(
    (error: unknown) => {
      const isForged = error instanceof AttestryError && error.code === "VERIFY_SIGNATURE";
      throw isForged ? refusalError(`the signatures are not for this text of version ${version}`) : error;
    },
  );
  const missing = missingForAmendment(previous, next, signers).map(({ as }) => as);
  if (missing.length > 0) throw refusalError(`version ${version} lacks the signature of: ${missing.join(", ")}`);
  if (!needsOfficers(previous)) return { version, basis: "no-officers", signers: [] };
  const approvers = previous.amend.flat().flatMap((office) => previous.officials[office] ?? []);
  const officers = signers.filter((party) => approvers.includes(party));
  return { version, basis: officers.length > 0 ? "signed" : "notary-settings", signers: officers };
}
