/** Applications from the command line: the applicant signs only the step that they asked for. */

import { AttestryError, decodeBase64Url, encodeHex, isAttestryError, type Signer } from "@attestry/core";
import { type ApplicationState, type RegisterClient, type RegisterValue, recordStateOf } from "@attestry/core/client";
import { findEndingNotes, impliedEntryOf, ordinaryStepsOf, removedValue } from "@attestry/core/internal/register";
import {
  describeRequestedEffect,
  describeStep,
  listEffectInputs,
  stepOf,
  withEffect,
} from "@attestry/core/internal/signing";
import {
  type Change,
  encodeStep,
  type Hash,
  hashOfValue,
  isPublicRegister,
  matchesRequest,
  notifiedRecord,
  partyOf,
  type RegisterParty,
  type Rules,
  type Step,
  type StepRequest,
  type StepRule,
} from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { hashFile } from "../files/hash-file.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { sanitize } from "../terminal/output.ts";
import { signAndApprove, withAnswerHint } from "./approve.ts";
import { buildChange, type ChangeOptions, type CurrentRecord } from "./build-change.ts";
import { describeRemarks, fetchRules, findRecord, formatApplicationFor, isFullRecord } from "./describe-application.ts";
import { describeReplacedValues } from "./describe-replaced-values.ts";
import { readDocuments, storeDocuments } from "./documents-commands.ts";
import { withNamedHolder } from "./find-holder.ts";
import { type ApplicationDescription, describePending, formatApplication } from "./format-application.ts";
import { fetchZoneFor } from "./parse-until.ts";
import { connectApplicant, type SigningOptions } from "./party-session.ts";
import { formatApproveCommand, printApplication, printWarnings } from "./print-application.ts";
import { findProfile } from "./profile-commands.ts";
import { combineHashes, type Review, type ReviewItem } from "./review.ts";

export interface ApplyOptions extends SigningOptions, ChangeOptions {
  readonly instrument?: readonly string[];
  readonly store?: boolean;
  readonly assign?: boolean;
  readonly answer?: string;
  readonly notified?: boolean;
}

type ApplicationTarget = readonly [register: string, number: string, step: string];

export async function runApply(target: ApplicationTarget, options: ApplyOptions, review: Review): Promise<ExitCode> {
  const { output } = review;
  const [register, number, name] = target;
  const { client, getSigner } = await connectApplicant(register, options, output);
  const documents = options.store === true ? readDocuments(options.instrument ?? []) : [];
  const timeZone = await fetchZoneFor(options.until, notaryClientOptions(options.server));
  // Without --key, the data folder's key signs. That key is the office's, so it must not get a parent's rights.
  const requestOptions = { ...options, timeZone, entitlesApplicant: options.key !== undefined };
  const prepared = await prepareApplication(target, client, requestOptions, getSigner);
  const { request, values, record } = prepared;
  const pending = isFullRecord(record) ? record.applications : [];
  const notes = [
    ...formatApplication(request.draft.change, values, record).notes,
    ...describeReplacedValues(request.draft.change, values, record),
    ...pending.map((other) => `${describePending(other)} may then need its approvals again`),
  ];
  const show = (step: Step): void => review.show({ ...describeOwnStep(request, step, values), notes });
  review.bind(hashWithoutSalts(request, values));
  if (!review.hasConsent) show(request.draft);
  if (!(await review.confirm())) return review.finish();

  const { state, description } = await submitApplication(client, prepared, options, show);
  if (description !== undefined) {
    const exitCode = printApplication(state, output, description);
    if (state.state === "refused") return exitCode;
    if (state.state === "received" && documents.length > 0)
      throw new AttestryError(
        "POLICY_FORBIDDEN",
        `The documents were not stored, because the application is not listed yet. Once it is: ${formatAddDocumentsCommand(register, state.application)}`,
      );
    await storeDocuments(client, register, state.application, documents).catch((error: unknown) => {
      throw withResumeHint(error, state.application, [formatAddDocumentsCommand(register, state.application)]);
    });
    // Applying also approves the step, so the applicant is shown the warnings: they can still withdraw, or tell a
    // registrar.
    if (state.state !== "received") printWarnings(await client.application(register, state.application), output);
    return exitCode;
  }
  output.printJson(state);
  output.line(
    `${sanitize(name)} of ${sanitize(number)}: ${output.style("red", "refused")}. ${sanitize(state.message)}`,
  );
  return 1;
}

/** What an applicant is shown of their own step. @param step the request's draft, or the step that was lodged for it */
export function describeOwnStep(request: StepRequest, step: Step, values?: readonly RegisterValue[]): ReviewItem {
  return { action: "apply for", ...withEffect(describeStep(step, values), describeRequestedEffect(request, step)) };
}

/** Each run salts its values anew, so `--expect` binds the values themselves. */
function hashWithoutSalts(request: StepRequest, values: readonly RegisterValue[]): Hash {
  const unsalted = new Map<unknown, string[]>(
    values.map(({ salt, field, value }) => [hashOfValue(decodeBase64Url(salt), field, value), [field, value]]),
  );
  const draft = JSON.stringify(request.draft, (_name, member: unknown) => unsalted.get(member) ?? member);
  // A party without a key is a salted hash too, and the ledger sorts holders by it. So the effect is bound by its inputs.
  return combineHashes([draft, ...listEffectInputs(request)]);
}

interface PreparedApplication {
  readonly request: StepRequest;
  readonly values: readonly RegisterValue[];
  readonly record: CurrentRecord;
  readonly signer: Signer;
}

/**
 * Drafts a step, and lodges nothing.
 * @param loadSigner called once the options have been checked
 */
export async function prepareApplication(
  [register, number, name]: ApplicationTarget,
  client: RegisterClient,
  options: ChangeOptions &
    Pick<ApplyOptions, "instrument" | "notified"> & {
      readonly entitlesApplicant?: boolean;
    },
  loadSigner: () => Promise<Signer>,
): Promise<PreparedApplication> {
  const rules = await fetchRules(client, register);
  const rule = rules.steps[name];
  if (rule === undefined)
    throw new AttestryError(
      "USAGE",
      `The register has no change type "${name}". It has ${ordinaryStepsOf(rules)
        .map(([step]) => step)
        .join(", ")}.`,
    );
  const storedRecord = await findRecord(client, register, number);
  const record =
    options.notified === true && storedRecord.version === 0
      ? withNotifiedVersion(rules, rule, storedRecord)
      : await withNamedHolder(client, register, storedRecord, rule.replaces ? undefined : options.from);
  const otherRecords = await Promise.all(
    (options.with ?? []).map((otherNumber) => client.record(register, otherNumber)),
  );
  const hint =
    "entitle" in rules.steps
      ? ' For a record that you did not apply for, ask a clerk for the change type "entitle".'
      : "";
  if (record.version === 0 && !rule.from.includes("none"))
    throw new AttestryError(
      "NOT_FOUND",
      `There is no record ${number} in the register "${register}"${isPublicRegister(rules) ? "" : " that your key or token may see"}.${hint}`,
    );
  if (rule.instrument && (options.instrument ?? []).length === 0)
    throw new AttestryError("USAGE", `The change type "${name}" requires a document. Give it: --instrument FILE.`);
  const withRemovals = withRemovedNotes(withRemovedDates(options, rules), rules, rule, record);
  const { change, values } = buildChange(withImpliedEntry(withRemovals, rules, rule, record), {
    name,
    rule,
    record,
    otherRecords,
  });
  const instruments = await hashInstruments(options.instrument ?? []);
  const signer = await loadSigner();
  const applicant = partyOf(signer.publicKey);
  const draft: Step = {
    register,
    rules: rules.hash,
    record: number,
    version: record.version,
    name,
    change: options.entitlesApplicant ? withDeclarantEntitled(change, rules, rule, applicant) : change,
    instruments,
    applicant,
    at: { number: 0, time: 0 },
  };
  const registerState = {
    rules,
    record: isFullRecord(record) ? recordStateOf(record) : undefined,
    others: otherRecords.map(recordStateOf),
  };
  return { request: { ...registerState, draft }, values, record, signer };
}

/**
 * Applies for a step, checks that the notary returned what was asked for, and signs it. The result has no `description`
 * if the notary refused the application at once; its number is then reused for the next application.
 * @param show gets the lodged step before it is signed
 */
export async function submitApplication(
  client: RegisterClient,
  { request, values, record, signer }: PreparedApplication,
  options: Pick<ApplyOptions, "store" | "assign" | "answer">,
  show?: (step: Step) => void,
): Promise<{ readonly state: ApplicationState; readonly description?: ApplicationDescription }> {
  const { rules, draft } = request;
  const { register, instruments } = draft;
  const profile = await findProfile(client, register);
  const application = await submitDraft(client, request, values, options.assign);
  if (application.state === "refused") return { state: application };
  const { step, hash } = stepOf(application);
  const description = formatApplicationFor(rules, step, values, record);
  show?.(step);
  const state = await signAndApprove(client, application, signer, { answer: options.answer })
    .catch(withAnswerHint(application))
    .catch((error: unknown) => {
      throw withResumeHint(error, application.application, [
        `${formatApproveCommand(application)} --key KEY.pem --expect ${hash}`,
        ...(options.store === true && instruments.length > 0
          ? [formatAddDocumentsCommand(register, application.application)]
          : []),
      ]);
    });
  return { state, description: { ...description, ...describeRemarks(rules, profile, step, values) } };
}

/** `--set last-day=` removes the date, since few keyboards have the dash that a register stores for that. */
function withRemovedDates(options: ChangeOptions, { fields }: Rules): ChangeOptions {
  const isEmptyDate = (text: string): boolean => text.endsWith("=") && fields[text.slice(0, -1)]?.type === "date";
  return { ...options, set: (options.set ?? []).map((text) => (isEmptyDate(text) ? text + removedValue : text)) };
}

function withRemovedNotes(options: ChangeOptions, rules: Rules, rule: StepRule, record: CurrentRecord): ChangeOptions {
  const { set = [] } = options;
  const fields = findEndingNotes(rules, rule, isFullRecord(record) ? record : undefined).filter(
    (field) => !set.some((text) => text.startsWith(`${field}=`)),
  );
  return { ...options, set: [...set, ...fields.map((field) => `${field}=${removedValue}`)] };
}

/** A step such as `seal-record` can add or end only one entry, so nobody has to name it. */
function withImpliedEntry(options: ChangeOptions, rules: Rules, rule: StepRule, record: CurrentRecord): ChangeOptions {
  const implied = impliedEntryOf(rules, rule);
  if (implied === undefined) return options;
  if (implied.verb === "add") return { ...options, add: options.add ?? implied.kind };
  return {
    ...options,
    end: options.end ?? record.entries.flatMap(({ id, kind }) => (kind === implied.kind ? id : [])),
  };
}

/**
 * Entitles the applicant for a new record (such as a parent who declares a birth) to see it and to order certificates,
 * as the portal's form does. Nothing is added if the change already entitles somebody, or the applicant is an official.
 */
function withDeclarantEntitled(
  change: readonly Change[],
  { officials }: Rules,
  rule: StepRule,
  applicant: RegisterParty,
): readonly Change[] {
  const mayEntitle =
    rule.from.includes("none") && rule.needs.flat().includes("applicant") && rule.change.includes("add entitled");
  const isOfficial = Object.values(officials).some((parties) => parties.includes(applicant));
  const isRequested = change.some((item) => item.verb === "add" && item.kind === "entitled");
  return mayEntitle && !isOfficial && !isRequested
    ? [...change, { verb: "add", kind: "entitled", party: applicant }]
    : change;
}

function formatAddDocumentsCommand(register: string, application: number): string {
  return `attestry register documents ${register} ${application} --add FILE --key KEY.pem`;
}

/** An error that invites another try gets the commands for it, since applying again would lodge a second application. */
function withResumeHint(error: unknown, application: number, commands: readonly string[]): unknown {
  if (!isAttestryError(error) || !error.facts.retry) return error;
  const message = `${error.message} Application ${application} is already filed. Instead of applying again, finish it with: ${commands.join(", then ")}`;
  return new AttestryError(error.code, message, { data: { ...error.data, application }, cause: error });
}

export async function hashInstruments(paths: readonly string[]): Promise<string[]> {
  const hashes: string[] = [];
  for (const path of paths) hashes.push(encodeHex((await hashFile(path)).digest));
  return hashes;
}

/** Sends the draft, and checks that the notary has returned what was asked for. @throws VERIFY_DIGEST */
export async function submitDraft(
  client: RegisterClient,
  request: StepRequest,
  values: readonly RegisterValue[],
  assign = false,
): Promise<ApplicationState> {
  const application = await client.apply(request.draft.register, encodeStep(request.draft), values, { assign });
  if (application.state === "refused" || matchesRequest(stepOf(application).step, request, application.buildsOn))
    return application;
  throw new AttestryError(
    "VERIFY_DIGEST",
    "The server returned a different change than requested. Nothing was signed.",
  );
}

/** @throws USAGE */
function withNotifiedVersion(rules: Rules, rule: StepRule, record: CurrentRecord): CurrentRecord {
  const notified = notifiedRecord(rules, rule, record.number);
  if (notified !== undefined) return { ...record, version: notified.version };
  throw new AttestryError("USAGE", "--notified is for a declaration of a birth.");
}
