/** `attestry ledger approve-rules`: a member reads a register's next rules, and votes for them. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { describeRuleChanges, formatProposalId, formatRuleChanges } from "@attestry/core/internal/proposal";
import { ruleWords } from "@attestry/core/internal/rule-words";
import { parseRules, partyOf } from "@attestry/core/register";
import { openRegisterLedger } from "@attestry/ledger/evm";
import type { Command } from "commander";
import type { ExitCode } from "../command.ts";
import { nodeUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { repeatCommand } from "../terminal/repeat-command.ts";
import { type ContractOptions, loadSender } from "./contract-commands.ts";
import { type LogWithKey, readPinnedLog } from "./pinned-log.ts";
import { type RulesBallot, readRulesBallot } from "./read-rules-ballot.ts";

export async function approveRules(command: Command, output: Output, register: string, id?: string): Promise<ExitCode> {
  const options = command.opts<ContractOptions & { readonly unchecked?: boolean }>();
  const isUnchecked = options.unchecked === true;
  if (isUnchecked && !options.dryRun && (id ?? "").length < 32)
    throw new AttestryError("USAGE", "--unchecked needs the proposal's long id. Read the rules first, with --dry-run.");
  const nodeUrls = options.ledger.map(nodeUrl);
  const log = await readPinnedLog(options, output);
  const ballot = await readRulesBallot({ register, id, nodeUrls, log, isUnchecked });
  const rules = parseRules(ballot.text);
  const { version, draft } = rules;
  const shown = describeBallot(ballot, log);
  for (const line of shown) output.line(sanitize(line));
  const result = { register, version, id: draft, shown };
  if (options.dryRun) {
    const next = repeatCommand(command, { args: [register, formatProposalId(draft)] });
    output.printJson({ ...result, isInForce: ballot.kind === "in-force", command: next });
    output.line("No vote was sent. To vote for exactly this, run:");
    output.line(`  ${next}`);
    return 0;
  }
  const connection = {
    url: nodeUrls,
    chainId: ballot.address.chainId,
    account: await loadSender(options, output),
    finality: 0,
  };
  const ledger = await openRegisterLedger(connection, `0x${ballot.address.contract}`, partyOf(log.publicKey));
  const isInForce = await ledger.follow(rules).then(
    () => true,
    (error: unknown) => {
      if (isAttestryError(error) && error.data["reason"] === "rules-unapproved") return false;
      throw error;
    },
  );
  const missing = isInForce ? undefined : await ledger.readMissingApprovals?.(rules);
  // Only the notary knows the members' names.
  const proposals = missing && (await createRegisterClient({ url: log.url }).proposals(register));
  const members = proposals?.find((proposal) => proposal.id === draft)?.ledgerWait?.members ?? missing?.members ?? [];
  const needed = missing?.needed ?? 0;
  output.printJson({ ...result, isInForce, ...(missing && { members, needed }) });
  const statusText = isInForce
    ? "They are in force on the ledger."
    : `They wait for ${needed} more of these members, who run the same command: ${sanitize(members.join(", "))}.`;
  output.line(`Version ${version} of the rules of ${sanitize(register)} is approved. ${statusText}`);
  return 0;
}

const comparisonTexts: Readonly<Record<RulesBallot["kind"], string>> = {
  change: "It is compared with the rules that the ledger has.",
  first:
    "The contract has no rules yet, so only the server's log says who the officers are. Confirm them with the agency.",
  "in-force": "The ledger has these rules already.",
  unchecked: "WARNING: no signature was checked, and what is shown as the earlier rules is only the server's word.",
};

function describeBallot(ballot: RulesBallot, log: LogWithKey): string[] {
  const { kind, text, previousText, address, versions } = ballot;
  const { register, version, draft, officials, names } = parseRules(text);
  const earlierNames = parseRules(previousText ?? text).names;
  const formatParties = (parties: readonly string[], known: typeof names): string =>
    parties.map((party) => (party in known ? `${party} (${known[party]})` : party)).join(", ") || "no one";
  const changes = previousText === undefined ? undefined : describeRuleChanges(previousText, text);
  const lines = [
    `Version ${version} of the rules of ${register} (${formatProposalId(draft)}), for the contract 0x${address.contract}.`,
    comparisonTexts[kind],
  ];
  if (kind === "first" && changes?.[0]?.concern !== "ledger") lines.push(ruleWords.phrases.ledgerShows);
  if (changes !== undefined) lines.push(...formatRuleChanges(changes));
  const isUnbound = kind === "first" || kind === "unchecked";
  if (isUnbound) {
    lines.push("Positions under these rules:");
    for (const [office, parties] of Object.entries(officials))
      lines.push(`  ${office}: ${formatParties(parties, names)}`);
  }
  if (isUnbound || ballot.changesLogKey)
    lines.push(`From now on, each register change needs this key of the log ${log.origin}: ${log.status.receiptKey}`);
  for (const { version, basis, signers } of versions) {
    const basisTexts = {
      signed: `Version ${version} is signed by ${formatParties(signers, earlierNames)}.`,
      "no-officers": `No officer has signed version ${version}: an approving position was vacant, so the administrator decided alone. Confirm it with the agency.`,
      "notary-settings": `No officer has to sign version ${version}: it changes only the server's own keys or URLs.`,
    };
    lines.push(basisTexts[basis]);
  }
  return lines;
}
