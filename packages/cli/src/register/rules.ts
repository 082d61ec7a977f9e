/** `attestry register steps`, `rules`, `appoint`: shows and changes a register's rules and office holders. */
import { existsSync } from "node:fs";
import { AttestryError, tidyText } from "@attestry/core";
import type { RulesChange, RulesProposal } from "@attestry/core/client";
import { fallbackIf, hasCode, ifValid } from "@attestry/core/internal/fallback";
import { needsNewVerifier } from "@attestry/core/internal/register";
import {
  locksItself,
  type Party,
  parseRules,
  type Rules,
  type StepRule,
  signApproval,
  withAdditions,
} from "@attestry/core/register";
import type { Command } from "commander";
import { action, type ExitCode } from "../command.ts";
import { writeFileWhole } from "../files/write-file.ts";
import { examples } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { readText } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";
import { common, type RegisterOptions, reader, withRole } from "./notary.ts";
import { partyFrom } from "./party.ts";
import { openSigner, type SigningOptions } from "./pass.ts";

interface RulesOptions extends RegisterOptions, Omit<SigningOptions, "server" | "data"> {
  readonly out?: string;
  readonly propose?: string;
  readonly update?: boolean;
  readonly approve?: string;
}

const administrator = "the administrator's token";

export function addRules(command: Command): void {
  const steps = addAdministratorOptions(common(command.command("steps"))).argument("[step]", "show only this step");
  steps.description("Lists a register's steps, what each may change, and whose approval it needs.");
  action<RegisterOptions>(steps, async ({ output }, options, register, step) => {
    const rules = parseRules((await reader(options).rules(register as string)).text);
    return showSteps(rules, step as string | undefined, output);
  });

  const rules = addIdentityOptions(addAdministratorOptions(common(command.command("rules"))));
  rules.description(
    "Shows the rules in force, the office holders, and changes awaiting approval. A rule file for a new register creates that register.",
  );
  rules.option("--out <file>", "write the rule file there, for editing");
  rules.option("--propose <file>", "propose this rule file as the next version; requires an administrator");
  rules.option(
    "--update",
    "propose what this version of Attestry adds to the shipped rules; requires an administrator",
  );
  rules.option("--approve <id>", "approve a change with your key, as an office holder");
  rules.addHelpText(
    "after",
    examples(
      ["attestry register rules land", "the rules in force, and pending changes"],
      ["attestry register rules land --out land.json", "the rule file, for editing"],
      ["attestry register rules land --propose land.json", "asks the office holders to approve the next version"],
      ["attestry register rules land --update", "asks them to approve the newer steps, offices and checks"],
      ["attestry register rules land --approve 5a0c91 --key ana.pem", "approves it"],
      ["attestry register rules vehicles --propose vehicles.json", "creates a register of vehicles"],
    ),
  );
  action<RulesOptions>(rules, ({ output }, options, register) => changeRules(register as string, options, output));

  const appoint = addAdministratorOptions(common(command.command("appoint")));
  appoint.argument("<office>", "officer, senior, …; or several offices at once, as office=key or office=key=name");
  appoint.argument("[key...]", "public keys of all holders of that office");
  appoint.description(
    "Appoints office holders, replacing the current ones. Requires an administrator and, once the offices that " +
      "the rules name for this are filled, their holders' approval.",
  );
  appoint.addHelpText(
    "after",
    examples(
      [
        "attestry register appoint land officer=ana.pem officer=ben.pem senior=eva.pem court=judge.pem",
        "the first officers",
      ],
      ["attestry register appoint births 'clerk=olga.pem=Olga Reyes'", "with the public name that certificates print"],
      [
        "attestry register appoint land officer ana.pem carl.pem",
        "from now on Ana and Carl; other office holders approve it",
      ],
    ),
  );
  action<RegisterOptions>(appoint, async ({ output }, options, register, office, keys) => {
    const { officials, names } = readOfficials([office as string, ...(keys as readonly string[])]);
    const client = withRole(options, administrator);
    const before = parseRules((await client.rules(register as string)).text);
    checkLock({ amend: before.amend, officials: { ...before.officials, ...officials } }, output);
    const change = await client.proposeOfficials(register as string, officials, names);
    const [[name, parties] = ["", []], ...others] = Object.entries(officials);
    output.value({
      ...(others.length === 0 ? { office: name, parties } : { officials }),
      rules: change.inForce.hash,
      ...(change.proposal && { proposal: withoutText(change.proposal) }),
    });
    if (change.proposal !== undefined) return printProposal(register as string, change.proposal, output);
    for (const [one, held] of Object.entries(officials))
      output.line(`In office now as ${plain(one)}: ${held.length === 1 ? "1 key" : `${held.length} keys`}.`);
    return 0;
  });
}

/**
 * Parses arguments such as `officer a.pem b.pem`, or `officer=a.pem officer=b.pem 'senior=c.pem=Carl Berg'`.
 * @throws USAGE
 */
function readOfficials([first = "", ...rest]: readonly string[]): {
  readonly officials: Record<string, Party[]>;
  readonly names?: Record<Party, string>;
} {
  const isPair = /^[a-z0-9][a-z0-9 -]*=./;
  if (!isPair.test(first)) {
    if (rest.length > 0) return { officials: { [first]: rest.map((key) => partyFrom(key, "<key>")) } };
    throw new AttestryError("USAGE", `Specify the holders of the office "${first}": one public key or more.`);
  }
  const officials: Record<string, Party[]> = {};
  const names: Record<Party, string> = {};
  for (const pair of [first, ...rest]) {
    if (!isPair.test(pair))
      throw new AttestryError("USAGE", `Write each as OFFICE=KEY, like officer=ana.pem; "${pair}" is not.`);
    const at = pair.indexOf("=");
    const office = pair.slice(0, at);
    const value = pair.slice(at + 1);
    // The name of a file may itself contain "=".
    const [, key = value, name] = existsSync(value) ? [] : (/^([^=]+)=(.+)$/.exec(value) ?? []);
    const party = partyFrom(key, office);
    officials[office] = [...(officials[office] ?? []), party];
    if (name !== undefined) names[party] = tidyText(name);
  }
  return { officials, ...(Object.keys(names).length > 0 && { names }) };
}

/** Stops a person at a terminal from making rules that nobody could amend. A script gets a warning. @throws USAGE */
function checkLock(rules: Pick<Rules, "amend" | "officials">, output: Output): void {
  if (!locksItself(rules)) return;
  const offices = rules.amend.map((need) => need.join(" or ")).join(" and ");
  const fact = `The rules could never be changed again: that takes different people as ${offices}.`;
  const cure = 'Appoint another person, or first list fewer offices under "amend" (docs/register-rules.md).';
  if (process.stdout.isTTY && !output.json) throw new AttestryError("USAGE", `${fact} ${cure}`);
  output.note(plain(`WARNING: ${fact}`));
}

/** @param before the rule file in force, if the register exists */
export function warnOfVerifiers(rules: string, before: string | undefined, output: Output): void {
  if (!needsNewVerifier(rules) || (before !== undefined && needsNewVerifier(before))) return;
  output.note(
    "Earlier versions of Attestry do not know these rules, and call extracts under them invalid. Whoever verifies with a program of their own must upgrade it.",
  );
}

async function changeRules(register: string, options: RulesOptions, output: Output): Promise<ExitCode> {
  if (options.propose !== undefined) {
    const text = readText(options.propose);
    checkLock(parseRules(text), output);
    const before = await reader(options)
      .rules(register)
      .catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    warnOfVerifiers(text, before?.text, output);
    return printChange(register, await withRole(options, administrator).proposeRules(register, text), output);
  }
  if (options.update === true) return update(register, options, output);
  const client = reader(options);
  if (options.approve !== undefined) {
    const proposal = findProposal(await client.proposals(register), options.approve);
    output.line(`You approve version ${proposal.version} of the rules of ${plain(register)}:`);
    for (const line of proposal.changes) output.line(`  ${plain(line)}`);
    // The hash to sign is computed here from the proposal's text, not taken from the notary.
    const { draft } = parseRules(proposal.text);
    const approval = await signApproval(draft, await openSigner(options, output));
    const change = await client.approveRules(register, draft, approval);
    const code = printChange(register, change, output);
    // Other proposed appointments stay pending, now as changes to the new version.
    if (change.proposal === undefined && !output.json)
      for (const one of await client.proposals(register)) printProposal(register, one, output);
    return code;
  }
  const [{ text, hash }, proposals] = await Promise.all([client.rules(register), client.proposals(register)]);
  if (options.out !== undefined)
    writeFileWhole(options.out, new TextEncoder().encode(withCertificates(withVisibility(text))));
  const rules = parseRules(text);
  const { version, title, officials, amend } = rules;
  output.value({
    register,
    version,
    hash,
    title,
    officials,
    amend,
    steps: Object.keys(rules.steps),
    proposals: proposals.map(withoutText),
  });
  output.line(`${output.style("bold", plain(title))}: version ${version} of its rules`);
  const named = (party: Party): string =>
    party in rules.names ? `${party} (${plain(rules.names[party] ?? "")})` : party;
  for (const [office, parties] of Object.entries(officials))
    output.line(`  ${plain(office).padEnd(12)} ${parties.length === 0 ? "nobody" : parties.map(named).join(" ")}`);
  output.line(`  Changed by: ${amend.length === 0 ? "an administrator alone" : inWords(amend)}`);
  if (options.out !== undefined) output.line(`Wrote ${plain(options.out)}`);
  for (const proposal of proposals) printProposal(register, proposal, output);
  return 0;
}

async function update(register: string, options: RulesOptions, output: Output): Promise<ExitCode> {
  const shipped = (await reader(options).templates()).find(({ name }) => name === register)?.rules;
  if (shipped === undefined)
    throw new AttestryError("USAGE", `Attestry ships no rules for "${register}". Use --propose.`);
  const client = withRole(options, administrator);
  const inForce = await client.rules(register);
  const text = withAdditions(inForce.text, shipped);
  const isNew = parseRules(text).draft !== parseRules(inForce.text).draft;
  warnOfVerifiers(text, inForce.text, output);
  if (!isNew) output.line("The rules have all that this version of Attestry ships.");
  return printChange(register, isNew ? await client.proposeRules(register, text) : { inForce }, output);
}

function findProposal(proposals: readonly RulesProposal[], id: string): RulesProposal {
  const [found, other] = proposals.filter((one) => one.id.startsWith(id.toLowerCase()));
  if (found !== undefined && other === undefined) return found;
  const waiting = proposals.map((one) => one.id.slice(0, 8)).join(", ");
  const message = found === undefined ? `No change with the id ${id} is pending` : `Several changes begin with ${id}`;
  throw new AttestryError("USAGE", `${message}. ${waiting === "" ? "Nothing is pending." : `Pending: ${waiting}.`}`);
}

function withoutText({ text: _, ...proposal }: RulesProposal): Omit<RulesProposal, "text"> {
  return proposal;
}

function printChange(register: string, { inForce, proposal }: RulesChange, output: Output): ExitCode {
  const { version, hash } = inForce;
  output.value({ register, version, hash, ...(proposal && { proposal: withoutText(proposal) }) });
  if (proposal !== undefined) return printProposal(register, proposal, output);
  output.line(`Version ${version} of the rules of ${plain(register)} is in force.`);
  return 0;
}

function printProposal(register: string, proposal: RulesProposal, output: Output): ExitCode {
  const { id, version, changes, missing, until } = proposal;
  output.line(`${output.style("yellow", "Pending")}: version ${version} of the rules, until ${until.slice(0, 10)}`);
  for (const line of changes) output.line(`  ${plain(line)}`);
  if (missing.some(({ as }) => as === "ledger")) {
    output.line("  Everybody has approved it. It is in force once the register's ledger has it.");
    return 0;
  }
  output.line(`  still to approve: ${missing.map(({ as }) => plain(as)).join(", ")}`);
  output.line(`  attestry register rules ${plain(register)} --approve ${id.slice(0, 8)} --key KEY.pem`);
  return 0;
}

function showSteps({ steps }: Rules, name: string | undefined, output: Output): ExitCode {
  const shown = name === undefined ? Object.entries(steps) : Object.entries(steps).filter(([one]) => one === name);
  if (shown.length === 0)
    throw new AttestryError("USAGE", `The register has no step "${name}". It has ${Object.keys(steps).join(", ")}.`);
  output.value({ steps: shown.map(([step, rule]) => ({ step, ...rule })) });
  for (const [step, rule] of shown) {
    output.line(output.style("bold", plain(step)));
    for (const line of stepLines(rule)) output.line(`  ${plain(line)}`);
  }
  return 0;
}

function stepLines({ from, to, needs, change, instrument, notice, days, ground }: StepRule): string[] {
  const opens = from.includes("none");
  return [
    `${opens ? "opens a record" : `from ${from.join(" or ")}`}${to === undefined ? "" : `, then ${to}`}`,
    `approved by: ${inWords(needs)}`,
    `may: ${change.length === 0 ? "change nothing" : change.join(", ")}`,
    ...(instrument ? ["requires a document: --instrument FILE"] : []),
    ...(notice > 0 ? [`anybody may object for ${notice} working days`] : []),
    ...(ground === undefined ? [] : [`without the adversely affected parties: ${ground}`]),
    `${days} working days to collect the approvals`,
  ];
}

function inWords(needs: StepRule["needs"]): string {
  return needs.map((words) => words.join(" or ")).join(", ");
}

/** Adds the default `visibility` to a rule file that has none, so that it can be read and edited. */
function withVisibility(text: string): string {
  const file = JSON.parse(text) as object;
  if ("visibility" in file) return text;
  const { visibility, steps } = parseRules(text);
  const recordParties = visibility.recordParties.filter((one) => !one.startsWith("step ") || one.slice(5) in steps);
  const stated = `${JSON.stringify({ ...file, visibility: { ...visibility, recordParties } }, undefined, 2)}\n`;
  // The default may name a step or an office that this file does not have.
  return ifValid(() => parseRules(stated)) === undefined ? text : stated;
}

/** Likewise for `certificates`. The notary leaves the member out again if it comes back unchanged. */
function withCertificates(text: string): string {
  const { certificates } = parseRules(text);
  if (Object.keys(certificates).length === 0) return text;
  const stated = `${JSON.stringify({ ...(JSON.parse(text) as object), certificates }, undefined, 2)}\n`;
  return ifValid(() => parseRules(stated)) === undefined ? text : stated;
}
