/** Checks, before an approval, that a step's effect on a ledger is the change that the signer reads. */
import { AttestryError } from "../errors.ts";
import { fallbackIf, hasCode } from "../fallback.ts";
import { confirmEffect } from "../register/describe-effect.ts";
import type { StepRequest } from "../register/matches-request.ts";
import type { Rules } from "../register/register-rules.ts";
import type { Step } from "../register/register-step.ts";
import { coversDecisions, type Grants, isGranted, isPublicRegister } from "../register/visibility.ts";
import type { ApplicationState, RegisterRecord } from "./api-types.ts";
import { recordStateOf } from "./record-state.ts";
import type { RegisterClient } from "./register-client.ts";
import { stepOf } from "./served-steps.ts";

export interface LedgerEffect {
  readonly status: "confirmed" | "unconfirmed" | "mismatch";
  /** The resulting records, or why they cannot be shown. */
  readonly lines: readonly string[];
}

const hidden: LedgerEffect = {
  status: "unconfirmed",
  lines: [
    "NOT CONFIRMED: the record is hidden from you, so the effect on the ledger may differ from these changes. If you should see the record, do not sign.",
  ],
};
const decided: LedgerEffect = {
  status: "unconfirmed",
  lines: ["The effect on the ledger is not confirmed, since the application is decided and needs no signature."],
};
const mismatch: LedgerEffect = {
  status: "mismatch",
  lines: ["NOT CONFIRMED: the effect on the ledger differs from these changes to the present record."],
};

/** Undefined for a step without a ledger. */
export async function findLedgerEffect(
  client: Pick<RegisterClient, "record">,
  application: ApplicationState,
  rules: Rules,
): Promise<LedgerEffect | undefined> {
  const { step } = stepOf(application);
  const numbers = step.ledger === undefined || isDecided(application) ? [] : listEffectRecords(step);
  const served = await Promise.all(
    numbers.map((number) => client.record(step.register, number).catch(fallbackIf(hasCode("NOT_FOUND"), undefined))),
  );
  return judgeLedgerEffect(application, rules, served);
}

/** As `findLedgerEffect`. @param fetched the step's record and those that it closes, as far as the notary shows them */
export function judgeLedgerEffect(
  application: ApplicationState,
  rules: Rules,
  fetched: readonly (RegisterRecord | undefined)[],
): LedgerEffect | undefined {
  const { step } = stepOf(application);
  if (step.ledger === undefined) return undefined;
  if (isDecided(application)) return decided;
  const served = listEffectRecords(step).map((number) => fetched.find((record) => record?.number === number));
  const records = served.flatMap((record) => (record?.register === step.register ? [recordStateOf(record)] : []));
  const lines = confirmEffect(step, {
    rules,
    record: records.find(({ number }) => number === step.record),
    others: records.filter(({ number }) => number !== step.record),
  });
  if (lines !== undefined) return { status: "confirmed", lines };
  return served.some((record) => mayBeHidden(rules, record)) ? hidden : mismatch;
}

function listEffectRecords({ version, record, change }: Step): string[] {
  const closed = change.flatMap((item) => (item.verb === "close" ? (item.record ?? []) : []));
  return [...new Set([...(version === 0 ? [] : [record]), ...closed])];
}

/** Whether the rules explain that an answer lacks something that the effect depends on. */
function mayBeHidden(rules: Rules, record: RegisterRecord | undefined): boolean {
  const { public: everybody, recordParties, officers, auditors, offices } = rules.visibility;
  const showsContent = (grants: Grants): boolean => coversDecisions(grants) && isGranted(grants, "parcels");
  if (isPublicRegister(rules) && isGranted(everybody, "step")) return false;
  if (record?.ledger === undefined || record.state === "undisclosed") return true;
  // An answer does not say as which audience it was read, and a hidden list looks like an empty one.
  return [everybody, recordParties, officers, auditors, ...Object.values(offices)]
    .map((grants) => [...everybody, ...grants])
    .some((grants) => isGranted(grants, "record") && !showsContent(grants));
}

/** What `--expect` binds beside a draft, so that the notary cannot serve other records after the dry run. */
export function listEffectInputs({ rules, record, others = [] }: StepRequest): string[] {
  return rules.ledger === undefined ? [] : [JSON.stringify([record, ...others])];
}

function isDecided({ state }: ApplicationState): boolean {
  return state === "registered" || state === "refused";
}

/**
 * The effect of a decided application cannot be checked, and its state is only the notary's word. So it is not signed.
 * @throws CONFLICT_EXISTS, as the notary would
 */
export function checkUndecidedOnLedger(application: ApplicationState): void {
  if (stepOf(application).step.ledger === undefined || !isDecided(application)) return;
  const message = `Application ${application.application} was already decided. It was ${application.state}.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/** @throws VERIFY_DIGEST */
export function checkEffectMatches(
  { application }: ApplicationState,
  status: LedgerEffect["status"] | undefined,
): void {
  if (status !== "mismatch") return;
  const message = `Application ${application} would change the ledger otherwise than it says, so nothing was signed. If the record or the rules have changed since it was lodged, make the application again. Otherwise tell the agency.`;
  throw new AttestryError("VERIFY_DIGEST", message, { data: { member: "effect" } });
}
