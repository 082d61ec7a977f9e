/** `attestry register identify`, `approve --all`: a person or bank gets one key for all their titles and charges. */
import { AttestryError, type Signer } from "@attestry/core";
import {
  type ApplicationPage,
  type ApplicationQuery,
  type ApplicationState,
  type NamedParty,
  type RegisterClient,
  recordStateOf,
  withinRate,
} from "@attestry/core/client";
import {
  draftIdentification,
  identifyingStep,
  isByName,
  isSameIdentification,
  parseRules,
  partyOf,
  type Rules,
  type Step,
} from "@attestry/core/register";
import type { Command } from "commander";
import { action, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { type Output, plain } from "../terminal/output.ts";
import { hashInstruments, lodge } from "./apply.ts";
import { printApproval, sign } from "./approve.ts";
import { describeApplication } from "./describe.ts";
import { readDocuments, storeDocuments } from "./documents.ts";
import { common, withRole } from "./notary.ts";
import { partyFrom } from "./party.ts";
import { openParty, openSigner, type ReadingOptions } from "./pass.ts";
import { whenIndexed } from "./search.ts";

interface IdentifyOptions extends ReadingOptions {
  readonly to?: string;
  readonly instrument?: readonly string[];
  readonly only?: readonly string[];
  readonly except?: readonly string[];
  readonly lost?: boolean;
  readonly store?: boolean;
  readonly dryRun?: boolean;
}

export function addIdentify(command: Command): void {
  const made = addIdentityOptions(addAdministratorOptions(common(command.command("identify"))));
  made.argument("<name>", "as the older register has it");
  made.description(
    "Gives a person or bank one key for all their titles and charges. It makes an application for each record, and signs them with " +
      "an officer's --key. Requires a registrar's token. Check the list first: namesakes are in it too.",
  );
  made.option("--to <key>", "the person's public key, or the code of their passkey");
  made.option("--instrument <file...>", "the proof of identity");
  made.option("--store", "store those files in the vault, with the first application");
  made.option("--only <record...>", "just these records, also where the name is written differently");
  made.option("--except <record...>", "leave out these records, which are a namesake's");
  made.option("--lost", "the person has lost their key: replace it in all their records");
  made.option("--dry-run", "change nothing; list the records");
  made.addHelpText(
    "after",
    examples(
      ["attestry register identify land 'Old Savings Bank' --dry-run", "lists the bank's titles and charges"],
      [
        "attestry register identify land 'Old Savings Bank' --to bank.pem --instrument charter.pdf --key officer.pem",
        "applies for all of them",
      ],
      [
        "attestry register approve land 17 --all --key bank.pem",
        "the bank approves them, and so does a senior officer",
      ],
    ),
  );
  action<IdentifyOptions>(made, ({ output }, options, register, name) =>
    identify(register as string, name as string, options, output),
  );
}

async function identify(register: string, name: string, options: IdentifyOptions, output: Output): Promise<ExitCode> {
  const client = withRole(options);
  const rules = parseRules((await client.rules(register)).text);
  const needs = rules.steps[identifyingStep(rules, options.lost) ?? ""]?.needs.flat();
  if (needs === undefined)
    throw new AttestryError(
      "USAGE",
      `The register "${register}" has no step that ${options.lost ? "replaces a key" : "identifies"}.`,
    );
  const { parties, more } = await whenIndexed(() => client.unidentified(register, name, options.lost), output);
  const byRecord = Map.groupBy(parties, ({ record }) => record);
  const unknown = [...(options.only ?? []), ...(options.except ?? [])].find((record) => !byRecord.has(record));
  if (unknown !== undefined)
    throw new AttestryError("USAGE", `${unknown} has nobody of that name ${options.lost ? "with" : "without"} a key.`);
  const plans = [...byRecord].map(([record, found]) => ({ record, ...choose(found, options) }));
  for (const { record, parties: own, left } of plans)
    output.line(
      plain(`${record}: ${own.map(describeParty).join("; ")}${left === undefined ? "" : `. Left out: ${left}`}`),
    );
  if (plans.length === 0)
    output.line(
      options.lost
        ? "Nobody of that name has a key."
        : "Nobody of that name is without a key. If they have lost theirs, add --lost.",
    );
  const chosen = plans.filter(({ left }) => left === undefined);
  if (options.dryRun === true || chosen.length === 0) {
    output.value({ records: plans, applications: [] });
    return chosen.length === 0 ? 1 : 0;
  }
  if (options.lost && new Set(chosen.flatMap((plan) => plan.parties.map(({ party }) => party))).size > 1)
    throw new AttestryError(
      "USAGE",
      "These records have different keys, so they may be namesakes'. Choose those of one key with --only.",
    );
  if (options.to === undefined || options.instrument === undefined)
    throw new AttestryError("USAGE", "Give the person's key and proof of identity: --to KEY --instrument FILE.");
  const by = { applicant: partyFrom(options.to, "--to"), instruments: await hashInstruments(options.instrument) };
  const documents = options.store === true ? readDocuments(options.instrument) : [];
  const signer = await openSigner(options, output);
  const own = partyOf(signer.publicKey);
  if (own === by.applicant || !needs.some((office) => rules.officials[office]?.includes(own)))
    throw new AttestryError("USAGE", "An officer who has checked the identity signs first. Give that officer's --key.");
  const applications: ApplicationState[] = [];
  for (const plan of chosen) {
    const record = recordStateOf(await client.record(register, plan.record));
    const draft = draftIdentification(
      rules,
      record,
      plan.parties.map(({ party }) => party),
      by,
    );
    const lodged = await lodge(client, { rules, record, draft }, []);
    applications.push(lodged.state === "refused" ? lodged : await sign(client, register, lodged, signer));
  }
  const first = applications.find(({ state }) => state !== "refused")?.application;
  if (first !== undefined) await storeDocuments(client, register, first, documents);
  output.value({ records: plans, applications });
  const code = printStates(applications, output);
  if (first !== undefined)
    output.line(
      `The person, and each other officer, approves all with: attestry register approve ${plain(register)} ${first} --all --key KEY.pem`,
    );
  if (more === true || (rules.ledger !== undefined && chosen.some(({ parties }) => parties.length > 1)))
    output.line("Some titles or charges are left. Run this command again once these are registered.");
  return code;
}

/** Selects a record's parties that match the person being identified. `left` is set to a reason to skip the record. */
function choose(
  found: readonly NamedParty[],
  { only, except }: IdentifyOptions,
): { readonly parties: readonly NamedParty[]; readonly left?: string } {
  const same = found.filter(({ sameName }) => sameName);
  const parties = same.length > 0 ? same : found;
  const [{ record, pending }] = parties as [NamedParty];
  if (except?.includes(record) || only?.includes(record) === false) return { parties, left: "you did not choose it" };
  if (same.length === 0 && only === undefined) return { parties, left: "the name differs; choose it with --only" };
  if (parties.filter(({ holder }) => holder).length > 1 || (same.length === 0 && found.length > 1))
    return { parties, left: "several parties fit; use attestry register apply" };
  return pending === undefined ? { parties } : { parties, left: `application ${pending} is decided first` };
}

function describeParty({ name, party, holder, entries, place }: NamedParty): string {
  return `${name}${isByName(party) ? "" : ` (key ${party.slice(0, 16)}…)`}, ${[...(holder ? ["holder"] : []), ...entries].join(" and ")}${place === undefined ? "" : ` (${place})`}`;
}

/** Approves an application, and those that an officer has lodged with it to identify the same person. */
export async function approveAll(
  register: string,
  number: number,
  options: ReadingOptions,
  output: Output,
): Promise<ExitCode> {
  const { signer, client } = await openParty(options, output);
  const rules = parseRules((await client.rules(register)).text);
  const { step: first } = await describeApplication(client, register, number);
  if (!isSameIdentification(rules, first, first))
    throw new AttestryError("USAGE", `--all is for identifications, and application ${number} is none.`);
  const numbers: number[] = [];
  for (let before: number | undefined = Number.MAX_SAFE_INTEGER; before !== undefined; ) {
    const query: ApplicationQuery = { with: number, before };
    const page: ApplicationPage = await withinRate(() => client.applications(register, query));
    numbers.push(...page.applications.map(({ application }) => application));
    before = page.next;
  }
  if (numbers.length === 0) throw new AttestryError("NOT_FOUND", `Nothing is pending with application ${number}.`);
  const applications: ApplicationState[] = [];
  for (const one of numbers.reverse())
    applications.push(await withinRate(() => approveOne(client, rules, [first, one], signer, output)));
  output.value({ applications });
  return printStates(applications, output);
}

async function approveOne(
  client: RegisterClient,
  rules: Rules,
  [first, number]: readonly [Step, number],
  signer: Signer,
  output: Output,
): Promise<ApplicationState> {
  const described = await describeApplication(client, rules.register, number, rules);
  if (!isSameIdentification(rules, first, described.step))
    throw new AttestryError(
      "VERIFY_DIGEST",
      `Application ${number} is not part of this identification. It was not signed.`,
    );
  printApproval(described, output);
  return sign(client, rules.register, described.application, signer);
}

function printStates(applications: readonly ApplicationState[], output: Output): ExitCode {
  for (const { application, record, state, message } of applications)
    output.line(plain(`Application ${application} on ${record}: ${state}. ${message}`).trimEnd());
  return applications.some(({ state }) => state === "refused") ? 1 : 0;
}
