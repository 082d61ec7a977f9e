/** The rules on which a ledger's member is asked to vote: fetched from the notary, and checked against the member's node. */
import { AttestryError, encodeHex, parseThumbprintUri } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import {
  checkRulesLogged,
  createPreviousRulesFetcher,
  findProposal,
  parseProposal,
  parseRulesOf,
  wrongRulesError,
} from "@attestry/core/internal/proposal";
import { type LedgerAddress, parseRules, partyOf, type Rules, withApprovals } from "@attestry/core/register";
import { type ContractRules, readContractRules } from "@attestry/ledger/evm";
import { checkRulesVote, type RulesVote } from "./check-rules-vote.ts";
import type { LogWithKey } from "./pinned-log.ts";

export interface BallotRequest {
  readonly register: string;
  /** Default: the rules that wait for the ledger, or else those in force. */
  readonly id: string | undefined;
  readonly nodeUrls: readonly string[];
  readonly log: LogWithKey;
  readonly isUnchecked: boolean;
}

export interface RulesBallot extends RulesVote {
  /** `first`: the contract has no rules yet. `in-force`: it has these already. */
  readonly kind: "change" | "first" | "in-force" | "unchecked";
  readonly text: string;
  readonly address: LedgerAddress;
  readonly changesLogKey: boolean;
}

/** @throws USAGE, VERIFY_*, MALFORMED_RULES, UNAVAILABLE_* */
export async function readRulesBallot(request: BallotRequest): Promise<RulesBallot> {
  const { register, log } = request;
  const { url, status } = log;
  const { text, currentText } = await fetchRuleFiles(request);
  const rules = parseRules(text);
  if (rules.ledger === undefined) throw new AttestryError("USAGE", `The register "${register}" is not on a ledger.`);
  const contract = await readContractRules(request.nodeUrls, rules.ledger);
  const logParty = partyOf(log.publicKey);
  const ballot = { text, address: rules.ledger, previousText: undefined, versions: [], changesLogKey: false };
  if (contract.matches(rules, logParty)) return { ...ballot, kind: "in-force" };
  if (request.isUnchecked)
    return { ...ballot, kind: "unchecked", previousText: text === currentText ? undefined : currentText };
  const fetchPrevious = createPreviousRulesFetcher({ url });
  const vote = await checkRulesVote(rules, {
    contractVersion: contract.version,
    isOnContract: (previous) => isOnContract(contract, previous, log),
    fetchPrevious: async (next) => (next.version > parseRules(currentText).version ? currentText : fetchPrevious(next)),
  });
  // The contract has no names of people or offices. First rules have nothing but the log behind them.
  const previous = parseRules(vote.previousText ?? text);
  await checkRulesLogged({ url }, status, previous);
  if (vote.versions.some(({ basis }) => basis !== "signed")) checkNewKeepers(previous, rules, log);
  if (contract.version === 0) return { ...ballot, ...vote, kind: "first" };
  return { ...ballot, ...vote, kind: "change", changesLogKey: !contract.matches(previous, logParty) };
}

async function fetchRuleFiles({ register, id, log }: BallotRequest): Promise<{ text: string; currentText: string }> {
  const client = createRegisterClient({ url: log.url });
  // In this order, a proposal that takes effect meanwhile is not missed.
  const answers = await client.proposals(register);
  const { text: currentText } = await client.rules(register);
  const { draft } = parseRulesOf(register, currentText);
  const proposals = answers.map((answer) => parseProposal(answer, currentText)).filter(({ id }) => id !== draft);
  const chosenId =
    id === undefined
      ? proposals.find(({ missing }) => missing.some(({ as }) => as === "ledger"))?.id
      : findProposal(draft.startsWith(id.toLowerCase()) ? [...proposals, { id: draft }] : proposals, id).id;
  const proposal = proposals.find((candidate) => candidate.id === chosenId);
  return { text: proposal ? withApprovals(proposal.text, proposal.approvals ?? []) : currentText, currentText };
}

/**
 * The contract's rules also name the log's key, which the officers do not sign. Another key counts if the earlier one has
 * signed the change, or if the members have registered it.
 */
async function isOnContract(contract: ContractRules, rules: Rules, log: LogWithKey): Promise<boolean> {
  const { status } = log;
  const generations = [status, ...(status.earlierKeys ?? []).filter(({ stolenSince }) => stolenSince === undefined)];
  const thumbprints = generations.flatMap(({ receiptKey }) => parseThumbprintUri(receiptKey) ?? []);
  if (thumbprints.some((thumbprint) => contract.matches(rules, encodeHex(thumbprint)))) return true;
  const logParty = await contract.findLogParty();
  if (logParty === undefined || !contract.matches(rules, logParty)) return false;
  if (await contract.isLogRegistered(log.origin, log.publicKey)) return true;
  throw new AttestryError(
    "VERIFY_UNTRUSTED",
    "No vote was sent: the server shows a log key that differs from the one on the ledger. If the key was replaced, the members first approve that: attestry ledger propose set-log-key",
  );
}

/** No officer signs a new key of the notary itself, so the log's key must vouch for it. */
function checkNewKeepers(previous: Rules, next: Rules, { operator, publicKey }: LogWithKey): void {
  const vouchedKeys = operator && encodeHex(operator.signer) === partyOf(publicKey) ? operator.keys : [];
  const knownParties = [...(previous.officials["keeper"] ?? []), ...vouchedKeys.map((key) => encodeHex(key))];
  if (next.officials["keeper"]?.some((party) => !knownParties.includes(party)))
    throw wrongRulesError("No vote was sent: the rules name a key as the server's, which its log does not confirm.");
}
