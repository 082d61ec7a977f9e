/** `attestry register order`: submits a court order about records, and carries it out at once. */

import { AttestryError } from "@attestry/core";
import { type ApplicationState, type CourtOrder, type RegisterClient, recordStateOf } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  checkAgreement,
  describeOrder,
  describeRequestedEffect,
  describeStep,
  freezeChange,
  listEffectInputs,
  orderOf,
  quoteText,
  stepOf,
  withEffect,
} from "@attestry/core/internal/signing";
import {
  answerHash,
  type Change,
  changeHash,
  encodeStep,
  matchesRequest,
  type Order,
  orderHash,
  partyOf,
  type Rules,
  type Step,
  type StepRequest,
  signApproval,
  stepHash,
} from "@attestry/core/register";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { checkText } from "../settings/cli-settings.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { hashInstruments } from "./apply.ts";
import { signAndApprove } from "./approve.ts";
import { fetchRules } from "./describe-application.ts";
import { fetchZoneFor, parseOrderEnd } from "./parse-until.ts";
import { connectApplicant, connectParty, connectReader, type SigningOptions } from "./party-session.ts";
import { formatApproveCommand, printApplication } from "./print-application.ts";
import { addRegisterOptions, addSignerOptions } from "./register-client.ts";
import { addReviewOptions, combineHashes, createReview, type Review, type ReviewOptions } from "./review.ts";

const flags = {
  "--freeze <record...>": "freezes these records",
  "--release <record...>": "ends the freeze on these records",
  "--of <order...>": "with --release, where a record has several: the orders or entries whose freezes end",
  "--end <reason>": "ends the order; it authorizes no further changes",
  "--until <day>": "the last day of the order, in the agency's time zone",
  "--instrument <file...>": "the order's text; its thumbprint is logged",
};

type Options = SigningOptions & OptionsOf<typeof flags> & ReviewOptions;

const notes: readonly string[] = [
  "To release a title that was split from a frozen one, use this command, also if the court's own register froze it.",
];

export function addOrder(command: Command): void {
  const orderCommand = addSignerOptions(
    addRegisterOptions(command.command("order")).argument("<number>", "the order's own number"),
  );
  orderCommand.description(
    'Submits a court order, signed with a key that holds the position "court". Only a court order can change a frozen title. Without an option it ' +
      "shows the order, and the records that depend on one that is no longer in force.",
  );
  addOptions(orderCommand, flags);
  addReviewOptions(orderCommand);
  addExamplesHelp(orderCommand, {
    "attestry register order land 17/26 --freeze 4711 --instrument order.pdf --key judge.pem --dry-run":
      "shows an order that freezes a title, and the command that issues it",
    "attestry register order land 18/26 --release 4711 --instrument order.pdf --key judge.pem --dry-run":
      "the same, to release it",
    "attestry register order land 17/26 --end 'set aside on appeal' --key judge.pem --dry-run":
      "shows the order, and the command that ends it",
  });
  addNotesHelp(orderCommand, notes);
  setAction<Options>(orderCommand, ({ output }, options, register, number) =>
    runOrder([register as string, number as string], options, createReview(orderCommand, output)),
  );
}

async function runOrder(
  [register, number]: readonly [string, string],
  options: Options,
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  const { freeze = [], release = [], end } = options;
  if (end !== undefined) return endOrder([register, number], end, options, review);
  if (freeze.length + release.length === 0)
    return printOrder(await (await connectReader(options, output)).readOrder(register, number), output);
  const { client, getSigner } = await connectApplicant(register, options, output);
  const changes = new Map<string, readonly [name: string, change: readonly Change[]]>();
  for (const record of freeze) changes.set(record, ["freeze", freezeChange]);
  for (const record of release)
    changes.set(record, ["unfreeze", await buildUnfreezeChanges(client, [register, record], options.of)]);
  const instruments = await hashInstruments(options.instrument ?? []);
  if (instruments.length === 0) throw new AttestryError("USAGE", "Give the order's text: --instrument FILE.");
  const timeZone = await fetchZoneFor(options.until, notaryClientOptions(options.server));
  const signer = await getSigner();
  const order: Order = {
    number,
    register,
    records: [...changes.keys()],
    changes: [...new Set([...changes.values()].map(([, change]) => changeHash(change)))],
    lifts: [],
    ...(options.until !== undefined && { until: parseOrderEnd(options.until, timeZone) }),
  };
  const rules = await fetchRules(client, register);
  const stepFields = { register, rules: rules.hash, version: 0, instruments, applicant: partyOf(signer.publicKey) };
  const drafts = [...changes].map(
    ([record, [name, change]]): Step => ({ ...stepFields, record, name, change, at: { number: 0, time: 0 } }),
  );
  const requests = await Array.fromAsync(drafts, (draft) => readRequest(client, rules, draft));
  review.bind(combineHashes([orderHash(order), ...drafts.map(stepHash), ...requests.flatMap(listEffectInputs)]));
  const description = describeOrder(
    order,
    drafts.map(({ change }) => change),
  );
  const stepLines = requests.flatMap((request) => {
    const { title, changes } = describeStep(request.draft);
    return [`applies for ${title}: ${changes.join("; ")}`, ...describeRequestedEffect(request)];
  });
  const documentLines = instruments.map((hash) => `document: SHA-256 ${hash}`);
  review.show({ ...description, action: "make", details: [...description.details, ...stepLines, ...documentLines] });
  if (!(await review.confirm())) return review.finish();
  const steps = drafts.map((draft) => ({ step: encodeStep(draft) }));
  const approvals = [await signApproval(orderHash(order), signer)];
  const result = await client.order(register, { order, approvals, steps });
  const applications: ApplicationState[] = [];
  const unsignedLines: string[] = [];
  for (const application of result.applications) {
    const { step } = stepOf(application);
    let request = needsCourtSignature(application)
      ? requests.find(({ draft }) => draft.record === step.record)
      : undefined;
    // Another step may have been registered meanwhile. Only `--yes` alone accepts a record that was not shown.
    if (request !== undefined && request.draft.version !== step.version && options.yes && options.expect === undefined)
      request = await readRequest(client, rules, request.draft);
    const effect = request && findRequestedEffect(step, request);
    if (effect !== undefined)
      review.show({
        action: `approve application ${application.application}`,
        ...withEffect(describeStep(step), effect),
      });
    else if (needsCourtSignature(application))
      unsignedLines.push(
        `Application ${application.application} on ${step.record} differs from what was shown, and is not signed. Read it: ${formatApproveCommand(application)} --key KEY.pem --dry-run`,
      );
    applications.push(effect === undefined ? application : await signAndApprove(client, application, signer));
  }
  if (unsignedLines.length > 0)
    throw new AttestryError(
      "VERIFY_DIGEST",
      ["The order is made, but not carried out in full.", ...unsignedLines].join(" "),
    );
  return printOrder({ ...result, applications }, output);
}

/** Reads the record that the step's effect on a ledger follows from. */
async function readRequest(client: RegisterClient, rules: Rules, draft: Step): Promise<StepRequest> {
  const record =
    rules.ledger &&
    (await client.record(draft.register, draft.record).catch(fallbackIf(hasCode("NOT_FOUND"), undefined)));
  return { rules, record: record && recordStateOf(record), draft: { ...draft, version: record?.version ?? 0 } };
}

/** A ledger's contract does not check orders, so there each step needs the court's signature. */
function needsCourtSignature(application: ApplicationState): boolean {
  return stepOf(application).step.ledger !== undefined && (application.missing ?? []).some(({ as }) => as === "order");
}

/** The step's effect; undefined unless the court has requested this step, on the record that it has read. */
function findRequestedEffect(step: Step, request: StepRequest): readonly string[] | undefined {
  if (request.record === undefined) return undefined;
  // The applicant of such a step is the notary, which holds the office "keeper".
  const lodged = { ...request, draft: { ...request.draft, version: step.version, applicant: step.applicant } };
  return matchesRequest(step, lodged) ? describeRequestedEffect(lodged, step) : undefined;
}

/** @param selectors select freezes by their entry id or their order; required if the record has several */
async function buildUnfreezeChanges(
  client: RegisterClient,
  [register, record]: readonly [string, string],
  selectors: readonly string[] | undefined,
): Promise<Change[]> {
  const { entries } = await client.record(register, record);
  const freezes = entries.filter(({ kind }) => kind === "freeze");
  if (freezes.length === 0) throw new AttestryError("USAGE", `${record} is not frozen.`);
  const selectedFreezes = freezes.filter(({ id, order = id }) =>
    selectors === undefined ? freezes.length === 1 : selectors.includes(order) || selectors.includes(id),
  );
  if (selectedFreezes.length > 0) return selectedFreezes.map(({ id }): Change => ({ verb: "end", entry: id }));
  const freezeTexts = freezes.map(({ id, order }) =>
    order === undefined ? `entry ${id}` : `order ${order} (entry ${id})`,
  );
  throw new AttestryError(
    "USAGE",
    `${record} is frozen by ${freezeTexts.join(" and ")}. Say which to release: --of ORDER, or --of ENTRY.`,
  );
}

async function endOrder(
  [register, number]: readonly [string, string],
  reason: string,
  options: Options,
  review: Review,
): Promise<ExitCode> {
  checkText("--end", reason);
  const { client, signer } = await connectParty(options, review.output);
  const served = await client.readOrder(register, number);
  const order = orderOf(served, register);
  if (order === undefined)
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      `The server has not sent the signed text of order ${number}, so nothing was signed. It sends that only to a --key in the position "court".`,
    );
  const hash = answerHash({ kind: "withdrawal", about: orderHash(order), reason });
  const description = describeOrder(order);
  review.bind(hash);
  review.show({
    ...description,
    action: "end",
    details: [...description.details, `your reason: ${quoteText(reason)}`],
  });
  if (!(await review.confirm())) return review.finish(served);
  const ended = await client.endOrder(register, number, { reason, approval: await signApproval(hash, signer) });
  checkAgreement(`your signature on order ${number}`, {
    hash: ended.hash === served.hash,
    state: ended.state === "ended",
  });
  return printOrder(ended, review.output);
}

function printOrder(order: CourtOrder, output: Output): ExitCode {
  const { number, state, records, reason, resting: dependentRecords, applications } = order;
  if (output.json) output.printJson(order);
  output.line(
    `Order ${sanitize(number)} on ${sanitize(records.join(", "))}: ${state}${reason === undefined ? "" : `. ${sanitize(reason)}`}`,
  );
  for (const record of dependentRecords)
    output.line(`  ${sanitize(record)} still depends on it: check whether that should remain.`);
  if (!output.json) for (const application of applications) printApplication(application, output);
  return applications.some(({ state: applicationState }) => applicationState === "refused") ? 1 : 0;
}
