/** `attestry register identify`: a person or bank gets one key for all their titles and liens. */
import { AttestryError, type Signer } from "@attestry/core";
import { type ApplicationState, type NamedParty, type RegisterClient, recordStateOf } from "@attestry/core/client";
import { listEffectInputs, stepOf } from "@attestry/core/internal/signing";
import {
  draftIdentification,
  identifyingStep,
  isByName,
  partyOf,
  type StepRequest,
  stepHash,
} from "@attestry/core/register";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { sanitize } from "../terminal/output.ts";
import { describeOwnStep, hashInstruments, submitDraft } from "./apply.ts";
import { signAndApprove } from "./approve.ts";
import { printStates } from "./approve-all.ts";
import { fetchRules } from "./describe-application.ts";
import { readDocuments, storeDocuments } from "./documents-commands.ts";
import { waitForIndex } from "./find-command.ts";
import { parseParty } from "./parse-party.ts";
import { loadSigner, type ReadingOptions } from "./party-session.ts";
import { formatApproveCommand } from "./print-application.ts";
import { addRegisterOptions, createRoleClient } from "./register-client.ts";
import { addReviewOptions, combineHashes, createReview, type Review } from "./review.ts";

const flags = {
  "--to <key>": "the person's public key, or the code of their passkey",
  "--instrument <file...>": "the proof of identity",
  "--store": "store those files, with the first application",
  "--only <record...>": "just these records, also where the name is written differently",
  "--except <record...>": "leave out these records, which are a namesake's",
  "--lost": "the person has lost their key: replace it in all their records",
};

type IdentifyOptions = ReadingOptions & OptionsOf<typeof flags>;

export function addIdentify(command: Command): void {
  const identifyCommand = addIdentityOptions(addAdministratorOptions(addRegisterOptions(command.command("identify"))));
  identifyCommand.argument("<name>", "as the older register has it");
  identifyCommand.description(
    "Gives a person or bank one key for all their titles and liens. It makes an application for each record, and signs them with " +
      "an officer's --key. Requires a registrar's token. Check the list first: namesakes are in it too.",
  );
  addOptions(identifyCommand, flags);
  addReviewOptions(identifyCommand);
  addExamplesHelp(identifyCommand, {
    "attestry register identify land 'Old Savings Bank' --dry-run": "lists the bank's titles and liens",
    "attestry register identify land 'Old Savings Bank' --to bank.pem --instrument charter.pdf --key officer.pem --dry-run":
      "shows the changes, and the command that applies for them",
    "attestry register approve land 17 --all --key bank.pem --dry-run":
      "the bank reads and then approves them, and so does a senior officer",
  });
  setAction<IdentifyOptions>(identifyCommand, ({ output }, options, register, name) =>
    identify(register as string, name as string, options, createReview(identifyCommand, output)),
  );
}

async function identify(register: string, name: string, options: IdentifyOptions, review: Review): Promise<ExitCode> {
  const { output } = review;
  const client = createRoleClient(options);
  const rules = await fetchRules(client, register);
  const needs = rules.steps[identifyingStep(rules, options.lost) ?? ""]?.needs.flat();
  if (needs === undefined)
    throw new AttestryError(
      "USAGE",
      `The register "${register}" has no change type that ${options.lost ? "replaces a key" : "identifies"}.`,
    );
  const { parties, more: hasMore } = await waitForIndex(
    () => client.unidentified(register, name, options.lost),
    output,
  );
  const partiesByRecord = Map.groupBy(parties, ({ record }) => record);
  const unknownRecord = [...(options.only ?? []), ...(options.except ?? [])].find(
    (record) => !partiesByRecord.has(record),
  );
  if (unknownRecord !== undefined)
    throw new AttestryError(
      "USAGE",
      `${unknownRecord} has no one of that name ${options.lost ? "with" : "without"} a key.`,
    );
  const plans = [...partiesByRecord].map(([record, matches]) => ({ record, ...selectParties(matches, options) }));
  for (const { record, parties: recordParties, left: skipReason } of plans)
    output.line(
      sanitize(
        `${record}: ${recordParties.map(describeParty).join("; ")}${skipReason === undefined ? "" : `. Left out: ${skipReason}`}`,
      ),
    );
  if (plans.length === 0)
    output.line(
      options.lost
        ? "No one of that name has a key."
        : "No one of that name is without a key. If they have lost theirs, add --lost.",
    );
  const selectedPlans = plans.filter(({ left: skipReason }) => skipReason === undefined);
  const listing = { records: plans, applications: [] };
  if (selectedPlans.length === 0) {
    output.printJson(listing);
    return 1;
  }
  const { to, instrument } = options;
  const hasSeveralKeys =
    options.lost && new Set(selectedPlans.flatMap((plan) => plan.parties.map(({ party }) => party))).size > 1;
  if (hasSeveralKeys || to === undefined || instrument === undefined) {
    const advice = hasSeveralKeys
      ? "These records have different keys, so they may be namesakes'. Choose those of one key with --only."
      : "Give the person's key and proof of identity: --to KEY --instrument FILE.";
    if (!review.isDryRun) throw new AttestryError("USAGE", advice);
    output.line(advice);
    return review.finish(listing);
  }
  const applicantInfo = { applicant: parseParty(to, "--to"), instruments: await hashInstruments(instrument) };
  const requests: StepRequest[] = [];
  for (const plan of selectedPlans) {
    const record = recordStateOf(await client.record(register, plan.record));
    const recordParties = plan.parties.map(({ party }) => party);
    requests.push({ rules, record, draft: draftIdentification(rules, record, recordParties, applicantInfo) });
  }
  review.bind(combineHashes(requests.flatMap((request) => [stepHash(request.draft), ...listEffectInputs(request)])));
  if (!review.hasConsent) for (const request of requests) review.show(describeOwnStep(request, request.draft));
  if (!(await review.confirm())) return review.finish(listing);

  const documents = options.store === true ? readDocuments(instrument) : [];
  const signer = await loadSigner(options, output);
  const signerParty = partyOf(signer.publicKey);
  if (
    signerParty === applicantInfo.applicant ||
    !needs.some((office) => rules.officials[office]?.includes(signerParty))
  )
    throw new AttestryError("USAGE", "An officer who has checked the identity signs first. Give that officer's --key.");
  const applications: ApplicationState[] = [];
  for (const request of requests) applications.push(await lodgeAndSign(client, request, signer, review));
  const firstApplication = applications.find(({ state }) => state !== "refused");
  if (firstApplication !== undefined) await storeDocuments(client, register, firstApplication.application, documents);
  output.printJson({ records: plans, applications });
  const exitCode = printStates(applications, output);
  if (firstApplication !== undefined)
    output.line(
      `The person, and each other officer, approves all with: ${formatApproveCommand(firstApplication)} --all --key KEY.pem --dry-run`,
    );
  if (hasMore === true || (rules.ledger !== undefined && selectedPlans.some(({ parties }) => parties.length > 1)))
    output.line("Some titles or liens are left. Run this command again once these are registered.");
  return exitCode;
}

async function lodgeAndSign(
  client: RegisterClient,
  request: StepRequest,
  signer: Signer,
  review: Review,
): Promise<ApplicationState> {
  const application = await submitDraft(client, request, []);
  if (application.state === "refused") return application;
  review.show(describeOwnStep(request, stepOf(application).step));
  return signAndApprove(client, application, signer);
}

/** Selects a record's parties that match the person being identified. `left` is set to a reason to skip the record. */
function selectParties(
  matches: readonly NamedParty[],
  { only, except }: IdentifyOptions,
): { readonly parties: readonly NamedParty[]; readonly left?: string } {
  const exactMatches = matches.filter(({ sameName }) => sameName);
  const parties = exactMatches.length > 0 ? exactMatches : matches;
  const [{ record, pending: pendingApplication }] = parties as [NamedParty];
  if (except?.includes(record) || only?.includes(record) === false) return { parties, left: "you did not choose it" };
  if (exactMatches.length === 0 && only === undefined)
    return { parties, left: "the name differs; choose it with --only" };
  if (parties.filter(({ holder }) => holder).length > 1 || (exactMatches.length === 0 && matches.length > 1))
    return { parties, left: "several parties fit; use attestry register apply" };
  return pendingApplication === undefined
    ? { parties }
    : { parties, left: `application ${pendingApplication} is decided first` };
}

function describeParty({ name, party, holder, entries, place }: NamedParty): string {
  return `${name}${isByName(party) ? "" : ` (key ${party.slice(0, 16)}…)`}, ${[...(holder ? ["holder"] : []), ...entries].join(" and ")}${place === undefined ? "" : ` (${place})`}`;
}
