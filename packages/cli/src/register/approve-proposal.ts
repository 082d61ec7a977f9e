/** `attestry register rules --approve`: an officer reads a change of rules, and signs it. */
import { encodeUtf8 } from "@attestry/core";
import type { RegisterClient, RulesChange } from "@attestry/core/client";
import {
  checkRulesLogged,
  createPreviousRulesFetcher,
  findOwnVersion,
  findProposal,
  type ParsedProposal,
  parseProposal,
  parseRulesOf,
  wrongRulesError,
} from "@attestry/core/internal/proposal";
import { partyOf, signApproval } from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { sanitize } from "../terminal/output.ts";
import { loadSigner, type ReadingOptions } from "./party-session.ts";
import { printDescription, printProposal, withoutText } from "./print-proposal.ts";
import { createReaderClient } from "./register-client.ts";
import type { Review } from "./review.ts";

export async function approveProposal(
  register: string,
  id: string,
  options: ReadingOptions & { readonly out?: string | undefined },
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  const url = serverUrl(options.server);
  const client = createReaderClient(options);
  const { text } = await client.rules(register);
  const previous = parseRulesOf(register, text);
  const proposal = findProposal(await readProposals(client, register, text), id);
  if (proposal.version !== previous.version + 1)
    throw wrongRulesError(`Version ${proposal.version} does not follow version ${previous.version} of the rules.`);
  const { status } = await contactNotary(url, dataFolder(options.data));
  await checkRulesLogged({ url }, status, previous);

  review.bind(proposal.id);
  const verb = review.hasConsent ? "approve" : "would approve";
  output.line(`You ${verb} version ${proposal.version} of the rules of ${sanitize(register)}:`);
  printDescription(proposal, output);
  const signer = review.isDryRun && options.key === undefined ? undefined : await loadSigner(options, output);
  const ownVersion =
    signer && (await findOwnVersion(previous, partyOf(signer.publicKey), createPreviousRulesFetcher({ url })));
  output.line(describeBasis(previous.version, ownVersion));
  const shown = { id: proposal.id, description: proposal.description, comparedWith: previous.version, ownVersion };

  if (review.isDryRun && options.out !== undefined) writeFileAtomic(options.out, encodeUtf8(proposal.text));
  if (!(await review.confirm()) || signer === undefined) {
    const { version, hash } = previous;
    return review.finish({ register, version, hash, proposal: withoutText(proposal), shown });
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
