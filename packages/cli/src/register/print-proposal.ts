/** Prints a proposed change of rules, as the client has read it. */
import type { RulesChange } from "@attestry/core/client";
import {
  formatProposalId,
  formatRuleChanges,
  type ParsedProposal,
  parseProposal,
  parseRulesOf,
} from "@attestry/core/internal/proposal";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { ExitCode } from "../command.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";

export function withoutText({ text: _, ...proposal }: ParsedProposal): Omit<ParsedProposal, "text"> {
  return proposal;
}

export function printChange(register: string, change: RulesChange, output: Output): ExitCode {
  const { version, hash } = parseRulesOf(register, change.inForce.text);
  const proposal = change.proposal && parseProposal(change.proposal, change.inForce.text);
  output.printJson({ register, version, hash, ...(proposal && { proposal: withoutText(proposal) }) });
  if (proposal !== undefined) return printProposal(register, proposal, output);
  output.line(`Version ${version} of the rules of ${sanitize(register)} is in force.`);
  return 0;
}

export function printDescription({ description }: ParsedProposal, output: Output): void {
  for (const line of formatRuleChanges(description)) output.line(`  ${sanitize(line)}`);
}

/** @param isDescribed whether its changes were printed already */
export function printProposal(
  register: string,
  proposal: ParsedProposal,
  output: Output,
  isDescribed = false,
): ExitCode {
  const { id, version, missing, until, ledgerWait } = proposal;
  const isAgreed = missing.some(({ as }) => as === "ledger");
  const end = isAgreed ? "" : `, until ${formatZonedTime(until)}`;
  output.line(`${output.style("yellow", "Pending")}: version ${version} of the rules${end}`);
  if (!isDescribed) printDescription(proposal, output);
  if (isAgreed) {
    const ledgerText = ledgerWait?.message ?? "It is in force once the register's ledger has it.";
    output.line(`  It needs no further approval here. ${sanitize(ledgerText)}`);
    return 0;
  }
  output.line(`  still to approve: ${missing.map(({ as }) => sanitize(as)).join(", ")}`);
  output.line(
    `  attestry register rules ${quotePath(register)} --approve ${formatProposalId(id)} --key KEY.pem --dry-run`,
  );
  return 0;
}
