/**
 * Checks the applications and orders that a notary serves. People sign them, so an answer must be the one that was asked
 * for, and must agree with its own bytes.
 */
import { decodeBase64Url, encodeHex } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { checkJson, type Schema, textMatching, v } from "../json/json-schema.ts";
import { type Order, orderHash, parseOrder } from "../register/court-order.ts";
import { freezeChange } from "../register/describe-step.ts";
import { hashOfValue } from "../register/party-names.ts";
import type { Hash } from "../register/record-state.ts";
import { changeHash, parseStep, type Step } from "../register/register-step.ts";
import { membersOfApplicationPage, membersOfApplicationState, membersOfCourtOrder } from "./api-shapes.ts";
import type { ApplicationPage, ApplicationState, CourtOrder } from "./api-types.ts";
import { checkAgreement } from "./json-requests.ts";

export interface ServedStep {
  readonly step: Step;
  /** What approvers sign. */
  readonly hash: Hash;
}

// What a command does depends on the state, so an unknown one is refused.
const applicationSchema = v.object({
  ...membersOfApplicationState(),
  state: v.picklist(["received", "waiting", "registered", "refused"]),
});
const orderSchema = v.object({
  ...membersOfCourtOrder(),
  hash: textMatching(/^[0-9a-f]{64}$/, "a hash"),
  state: v.picklist(["in force", "stayed", "ended"]),
});
const pageSchema = v.object(membersOfApplicationPage());

/** Members that a later version adds are kept. */
function checkTypes<T>(answer: unknown, schema: Schema<unknown>): T {
  checkJson(answer, schema, (place, problem) => {
    const message = `The answer is not from an Attestry server (${place || "as a whole"}: ${problem}). Check the URL.`;
    return new AttestryError("UNAVAILABLE_SERVER", message);
  });
  return answer as T;
}

const parsedSteps = new WeakMap<ApplicationState, ServedStep>();

/** The application's step. It is parsed once, so the same value is checked, shown and signed. @throws MALFORMED_* */
export function stepOf(application: ApplicationState): ServedStep {
  const known = parsedSteps.get(application);
  if (known !== undefined) return known;
  const bytes = decodeBase64Url(application.step);
  const parsed = { step: parseStep(bytes), hash: encodeHex(sha256(bytes)) };
  parsedSteps.set(application, parsed);
  return parsed;
}

/**
 * @param number the one that was asked for; undefined for a new application
 * @throws UNAVAILABLE_SERVER for a wrong type, MALFORMED_*, VERIFY_DIGEST
 */
export function checkApplication(answer: unknown, register: string, number?: number): ApplicationState {
  const application = checkTypes<ApplicationState>(answer, applicationSchema);
  const { step } = stepOf(application);
  const signedHashes = new Set(JSON.stringify(step.change).match(/\b[0-9a-f]{64}\b/g));
  // A program in JavaScript may give the number as a string.
  const askedNumber = Number(number ?? application.application);
  checkAgreement(`application ${askedNumber}`, {
    number: application.application === askedNumber && step.at.number === askedNumber,
    register: step.register === register,
    record: application.record === step.record,
    name: application.name === step.name,
    "withheld step": application.withheld !== true || /^0+$/.test(step.applicant),
    value: (application.values ?? []).every(({ salt, field, value }) =>
      signedHashes.has(hashOfValue(decodeBase64Url(salt), field, value)),
    ),
  });
  return application;
}

/** A list has no steps, so only its types can be checked. @throws UNAVAILABLE_SERVER */
export function checkApplicationPage(answer: unknown): ApplicationPage {
  return checkTypes(answer, pageSchema);
}

/**
 * The order behind an answer's `hash`. Only a court gets its bytes. Without them, an order that only freezes is rebuilt
 * from the answer, and any other is undefined.
 * @throws MALFORMED_*
 */
export function orderOf(answer: CourtOrder, register: string): Order | undefined {
  if (answer.order !== undefined) return parseOrder(decodeBase64Url(answer.order));

  const { number, records } = answer;
  const until = expiryOf(answer);
  if (until !== undefined && !Number.isSafeInteger(until)) return undefined;
  const order = { number, register, records, changes: [changeHash(freezeChange)], lifts: [], until };
  return orderHash(order) === answer.hash ? order : undefined;
}

function expiryOf({ until }: CourtOrder): number | undefined {
  return until === undefined ? undefined : Date.parse(until) / 1000;
}

/** @param sentOrder the order that this answers, if one was sent @throws as `checkApplication` */
export function checkOrder(answer: unknown, register: string, number: string, sentOrder?: Order): CourtOrder {
  const served = checkTypes<CourtOrder>(answer, orderSchema);
  const subject = `order ${number}`;
  const applications = served.applications.map((application) => checkApplication(application, register));
  checkAgreement(subject, {
    number: served.number === String(number),
    application: applications.every(({ record }) => served.records.includes(record)),
  });
  for (const order of [orderOf(served, register), sentOrder].filter((known) => known !== undefined))
    checkAgreement(subject, {
      number: order.number === served.number,
      register: order.register === register,
      hash: orderHash(order) === served.hash,
      record: JSON.stringify(order.records) === JSON.stringify(served.records),
      "last day": order.until === expiryOf(served),
    });
  return served;
}
