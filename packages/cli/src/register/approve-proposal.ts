/** `attestry register rules --approve`: an officer reads a change of rules, and signs it. */
import { encodeUtf8 } from "@attestry/core";
import type { RegisterClient, RulesChange } from "@attestry/core/client";
import {
  checkRulesLogged,
  createPreviousRulesFetcher,
  findOwnVersion,
  findProposal,
  formatProposalId,
  type ParsedProposal,
  parseProposal,
  parseRulesOf,
  wrongRulesError,
} from "@attestry/core/internal/proposal";
import { partyOf, signApproval } from "@attestry/core/register";
import type { Command } from "commander";
import type { ExitCode } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { repeatCommand } from "../terminal/repeat-command.ts";
import { loadSigner, type ReadingOptions } from "./party-session.ts";
import { printDescription, printProposal, withoutText } from "./print-proposal.ts";
import { createReaderClient } from "./register-client.ts";

export async function approveProposal(
  command: Command,
  output: Output,
  register: string,
  id: string,
): Promise<ExitCode> {
  const options = command.opts<ReadingOptions & { readonly dryRun?: boolean; readonly out?: string }>();
  const url = serverUrl(options.server);
  const client = createReaderClient(options);
  const { text } = await client.rules(register);
  const previous = parseRulesOf(register, text);
  const proposal = findProposal(await readProposals(client, register, text), id);
  if (proposal.version !== previous.version + 1)
    throw wrongRulesError(`Version ${proposal.version} does not follow version ${previous.version} of the rules.`);
  const { status } = await contactNotary(url, dataFolder(options.data));
  await checkRulesLogged({ url }, status, previous);

  const verb = options.dryRun ? "would approve" : "approve";
  output.line(`You ${verb} version ${proposal.version} of the rules of ${sanitize(register)}:`);
  printDescription(proposal, output);
  const signer = options.dryRun && options.key === undefined ? undefined : await loadSigner(options, output);
  const ownVersion =
    signer && (await findOwnVersion(previous, partyOf(signer.publicKey), createPreviousRulesFetcher({ url })));
  output.line(describeBasis(previous.version, ownVersion));
  const shown = { id: proposal.id, description: proposal.description, comparedWith: previous.version, ownVersion };

  if (options.dryRun || signer === undefined) {
    if (options.out !== undefined) writeFileAtomic(options.out, encodeUtf8(proposal.text));
    const next = repeatCommand(command, {
      args: [register, "--approve", formatProposalId(proposal.id)],
      omitted: ["approve", "out"],
    });
    const { version, hash } = previous;
    output.printJson({ register, version, hash, proposal: withoutText(proposal), shown, command: next });
    output.line("Nothing was signed. To sign exactly this, run:");
    output.line(`  ${next}`);
    return 0;
  }
  const change = await client.approveRules(register, proposal.id, await signApproval(proposal.id, signer));
  const { version, hash } = parseRulesOf(register, change.inForce.text);
  const pending = change.proposal && parseProposal(change.proposal, change.inForce.text);
  checkOutcome(register, proposal, change);
  output.printJson({ register, version, hash, ...(pending && { proposal: withoutText(pending) }), shown });
  if (pending !== undefined) return printProposal(register, pending, output, pending.id === proposal.id);
  output.line(`Version ${version} of the rules of ${sanitize(register)} is in force.`);
  // Other proposed appointments stay pending, now as changes to the new version.
  if (!output.json)
    for (const other of await readProposals(client, register, change.inForce.text))
      printProposal(register, other, output);
  return 0;
}

/** @param text the rule file in force */
export async function readProposals(client: RegisterClient, register: string, text: string): Promise<ParsedProposal[]> {
  return (await client.proposals(register)).map((answer) => parseProposal(answer, text));
}

function describeBasis(version: number, ownVersion: number | undefined): string {
  const start = `This is compared with version ${version}`;
  if (ownVersion === version) return `${start}, which you signed.`;
  if (ownVersion !== undefined) return `${start}, which follows from version ${ownVersion} that you signed.`;
  return `${start} in the server's log, which no signature of yours confirms. To read the whole proposal, use --dry-run --out FILE.`;
}

/** On a ledger, a version with the notary's new key may follow at once. */
function checkOutcome(register: string, signed: ParsedProposal, { inForce, proposal }: RulesChange): void {
  const { draft, version, ledger } = parseRulesOf(register, inForce.text);
  if (proposal?.id === signed.id || draft === signed.id || (ledger !== undefined && version > signed.version)) return;
  throw wrongRulesError("Your approval was sent, but the server's answer is about other rules.");
}
