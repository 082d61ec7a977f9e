/** `attestry register rules`: shows and changes a register's rules. */
import { AttestryError } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { parseRulesOf } from "@attestry/core/internal/proposal";
import { locksItself, parseRules, type RegisterParty, type Rules, withAdditions } from "@attestry/core/register";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { readText } from "../settings/cli-settings.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { approveProposal, readProposals } from "./approve-proposal.ts";
import type { ReadingOptions } from "./party-session.ts";
import { printChange, printProposal, withoutText } from "./print-proposal.ts";
import { addRegisterOptions, createReaderClient, createRoleClient } from "./register-client.ts";
import { addReviewOptions, createReview, type ReviewOptions } from "./review.ts";
import { formatNeeds } from "./steps-command.ts";

const flags = {
  "--out <file>": "write the rule file there, for editing; with --dry-run, the proposed one",
  "--propose <file>": "propose this rule file as the next version; requires an administrator",
  "--update": "propose what this version of Attestry adds to the shipped rules; requires an administrator",
  "--approve <id>": "approve a change with your key, as the holder of a position",
};

type RulesOptions = ReadingOptions & ReviewOptions & OptionsOf<typeof flags>;

export const adminTokenDescription = "the administrator's token";

export function addRules(command: Command): void {
  const rules = addIdentityOptions(addAdministratorOptions(addRegisterOptions(command.command("rules"))));
  rules.description(
    "Shows the rules in force, who holds each position, and changes awaiting approval. A rule file for a new register creates that register.",
  );
  addOptions(rules, flags);
  addReviewOptions(rules);
  addExamplesHelp(rules, {
    "attestry register rules land": "the rules in force, and pending changes",
    "attestry register rules land --out land.json": "the rule file, for editing",
    "attestry register rules land --propose land.json": "asks the officials to approve the next version",
    "attestry register rules land --update": "asks them to approve the newer change types, positions and checks",
    "attestry register rules land --approve 5a0c91 --key ana.pem --dry-run": "shows a change, and how to approve it",
    "attestry register rules vehicles --propose vehicles.json": "creates a register of vehicles",
  });
  setAction<RulesOptions>(rules, ({ output }, options, register) =>
    changeRules(rules, register as string, options, output),
  );
}

/** Stops a person at a terminal from making rules that nobody could amend. A script gets a warning. @throws USAGE */
export function checkAmendable(rules: Pick<Rules, "amend" | "officials">, output: Output): void {
  if (!locksItself(rules)) return;
  const offices = rules.amend.map((need) => need.join(" or ")).join(" and ");
  const problem = `The rules could never be changed again: that takes different people as ${offices}.`;
  const hint =
    'Appoint another person, or first list fewer positions under "amend" (docs/reference/registers-reference.md#an-agency-with-one-officer).';
  if (process.stdout.isTTY && !output.json) throw new AttestryError("USAGE", `${problem} ${hint}`);
  output.note(sanitize(`WARNING: ${problem}`));
}

async function changeRules(
  command: Command,
  register: string,
  options: RulesOptions,
  output: Output,
): Promise<ExitCode> {
  const isApproval = options.approve !== undefined && options.propose === undefined && !options.update;
  if ((options.dryRun || options.expect !== undefined) && !isApproval)
    throw new AttestryError(
      "USAGE",
      "--dry-run and --expect go with --approve ID, and not with --propose or --update.",
    );
  if (options.propose !== undefined) {
    const text = readText(options.propose);
    checkAmendable(parseRules(text), output);
    return printChange(
      register,
      await createRoleClient(options, adminTokenDescription).proposeRules(register, text),
      output,
    );
  }
  if (options.update === true) return proposeUpdate(register, options, output);
  if (options.approve !== undefined)
    return approveProposal(register, options.approve, options, createReview(command, output));
  const client = createReaderClient(options);
  const { text } = await client.rules(register);
  const rules = parseRulesOf(register, text);
  const proposals = await readProposals(client, register, text);
  if (options.out !== undefined)
    writeFileAtomic(options.out, new TextEncoder().encode(withCertificates(withVisibility(text))));
  const { version, hash, title, officials, amend } = rules;
  output.printJson({
    register,
    version,
    hash,
    title,
    officials,
    amend,
    steps: Object.keys(rules.steps),
    proposals: proposals.map(withoutText),
  });
  output.line(`${output.style("bold", sanitize(title))}: version ${version} of its rules`);
  const formatParty = (party: RegisterParty): string =>
    party in rules.names ? `${party} (${sanitize(rules.names[party] ?? "")})` : party;
  for (const [office, parties] of Object.entries(officials))
    output.line(
      `  ${sanitize(office).padEnd(12)} ${parties.length === 0 ? "no one" : parties.map(formatParty).join(" ")}`,
    );
  output.line(`  Changed by: ${amend.length === 0 ? "an administrator alone" : formatNeeds(amend)}`);
  if (options.out !== undefined) output.line(`Wrote ${sanitize(options.out)}`);
  for (const proposal of proposals) printProposal(register, proposal, output);
  return 0;
}

async function proposeUpdate(register: string, options: RulesOptions, output: Output): Promise<ExitCode> {
  const client = createRoleClient(options, adminTokenDescription);
  const update = await client.rulesUpdate(register);
  if (update === undefined) return proposeRemovedRules(register, options, output);
  for (const { en } of update.changes) output.line(sanitize(en));
  for (const path of update.kept) output.line(`Your own rule stays: ${sanitize(path.join("."))}`);
  return printChange(register, await client.proposeRulesUpdate(register), output);
}

/** The register has had its template's newest rules, so all that it can lack is what the office has taken out. */
async function proposeRemovedRules(register: string, options: RulesOptions, output: Output): Promise<ExitCode> {
  const shippedRules = (await createReaderClient(options).templates()).find(({ name }) => name === register)?.rules;
  if (shippedRules === undefined)
    throw new AttestryError("USAGE", `Attestry ships no rules for "${register}". Use --propose.`);
  const client = createRoleClient(options, adminTokenDescription);
  const inForce = await client.rules(register);
  const text = withAdditions(inForce.text, shippedRules);
  const hasAdditions = parseRules(text).draft !== parseRules(inForce.text).draft;
  if (!hasAdditions) output.line("The rules have all that this version of Attestry ships.");
  return printChange(register, hasAdditions ? await client.proposeRules(register, text) : { inForce }, output);
}

/** Adds the default `visibility` to a rule file that has none, so that it can be read and edited. */
function withVisibility(text: string): string {
  const file = JSON.parse(text) as object;
  if ("visibility" in file) return text;
  const { visibility, steps } = parseRules(text);
  const recordParties = visibility.recordParties.filter(
    (entry) => !entry.startsWith("step ") || entry.slice(5) in steps,
  );
  const expandedText = `${JSON.stringify({ ...file, visibility: { ...visibility, recordParties } }, undefined, 2)}\n`;
  // The default may name a step or an office that this file does not have.
  return ifValid(() => parseRules(expandedText)) === undefined ? text : expandedText;
}

/** Likewise for `certificates`. The notary leaves the member out again if it comes back unchanged. */
function withCertificates(text: string): string {
  const { certificates } = parseRules(text);
  if (Object.keys(certificates).length === 0) return text;
  const expandedText = `${JSON.stringify({ ...(JSON.parse(text) as object), certificates }, undefined, 2)}\n`;
  return ifValid(() => parseRules(expandedText)) === undefined ? text : expandedText;
}
