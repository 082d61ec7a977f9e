/** Lists applications: those on a record, those that await a party, and an officer's work list. */
import { AttestryError, decodeBase64Url, encodeBase64Url } from "@attestry/core";
import type { ApplicationPage, ApplicationState, ApplicationSummary, RegisterValue } from "@attestry/core/client";
import { hashesIn, type Party, parseStep, type Rules } from "@attestry/core/register";
import { isOutline, isOutlineField } from "../fields/places.ts";
import type { Secrets } from "../secrets/secrets.ts";
import type { Application } from "../state/application.ts";
import type { ReadContext } from "../state/context.ts";
import { signersOf } from "./approvals.ts";
import { canApprove, createDescriber } from "./describe.ts";
import { publicApplication } from "./discretion.ts";

export interface ApplicationQuery {
  readonly record?: string | undefined;
  /** Only those that await this party, personally or as an office holder. */
  readonly party?: Party | undefined;
  readonly state?: "waiting" | "registered" | "refused" | undefined;
  /** Only those with smaller numbers. */
  readonly before?: number | undefined;
}

/** Maximum applications per response. */
const pageLength = 50;

/** @throws NOT_FOUND */
export async function readApplication(
  context: ReadContext,
  register: string,
  number: number,
  withWarnings = false,
): Promise<ApplicationState> {
  const { rules } = context.rules.current(register);
  const application = await context.reader.readApplication(register, number);
  const described = application && (await createDescriber(context, rules)(application, withWarnings));
  const shown = withWarnings ? described : described && publicApplication(rules, described);
  if (shown !== undefined) return shown;
  throw new AttestryError("NOT_FOUND", `There is no application ${number} in the register "${register}".`);
}

/** Includes names, and warnings to check before approval. @throws NOT_FOUND, UNAVAILABLE_* */
export async function readForOfficers(
  context: ReadContext,
  register: string,
  number: number,
): Promise<ApplicationState> {
  const state = await readApplication(context, register, number, true);
  return { ...state, values: await openValues(await context.secrets(), { register, number, step: state.step }) };
}

/** Includes parcel outlines, so that approvers can see the land. @throws as `readForOfficers` */
export async function readForAnybody(
  context: ReadContext,
  register: string,
  number: number,
): Promise<ApplicationState> {
  const state = await readApplication(context, register, number);
  const isAboutLand = parseStep(decodeBase64Url(state.step)).change.some(
    (change) =>
      (change.verb === "open" && (change.fields ?? []).length > 0) ||
      (change.verb === "set" && isOutlineField(change.field)),
  );
  if (!isAboutLand) return state;
  const values = await openValues(await context.secrets(), { register, number, step: state.step });
  const outlines = values.filter(({ field, value }) => isOutlineField(field) && isOutline(value));
  return outlines.length === 0 ? state : { ...state, values: outlines };
}

/** The known values behind the hashes in its step. */
async function openValues(
  secrets: Secrets,
  { step, ...application }: Pick<Application, "register" | "number"> & Pick<ApplicationState, "step">,
): Promise<RegisterValue[]> {
  const hashes = hashesIn(parseStep(decodeBase64Url(step)).change);
  const opened = await secrets.open(hashes, application);
  return [...hashes].flatMap((hash) => {
    const opening = opened(hash);
    // The name of a party identified by a key has no hash of its own.
    return opening === undefined || opening.salt.length === 0
      ? []
      : [{ ...opening, salt: encodeBase64Url(opening.salt) }];
  });
}

/**
 * Newest first. Applications that no required approver has signed are omitted: they affect nobody yet.
 * @throws NOT_FOUND
 */
export async function listApplications(
  context: ReadContext,
  register: string,
  { record, party, state, before }: ApplicationQuery,
  withWarnings: boolean,
): Promise<ApplicationPage> {
  const { rules } = context.rules.current(register);
  const describe = createDescriber(context, rules);
  const found: ApplicationSummary[] = [];
  const wanted = party === undefined ? state : "waiting";
  for (let last = before; ; ) {
    const page = await context.reader.listApplications(register, { record, state: wanted, before: last }, pageLength);
    const all = await Promise.all(page.map((application) => describe(application, withWarnings)));
    for (const [at, application] of page.entries()) {
      const whole = all[at] as ApplicationState;
      const described = withWarnings ? whole : publicApplication(rules, whole);
      if (described === undefined) continue;
      if (party !== undefined && !isAwaited(party, application, described.missing, rules)) continue;
      if (found.length === pageLength)
        return { applications: found, next: (found.at(-1) as ApplicationSummary).application };
      const { step: _, ...summary } = described;
      found.push(summary);
    }
    last = page.at(-1)?.number;
    if (page.length < pageLength) return { applications: found };
  }
}

function isAwaited(
  party: Party,
  { approvals }: Application,
  missing: ApplicationSummary["missing"],
  rules: Rules,
): boolean {
  return !signersOf(approvals).includes(party) && canApprove(party, missing ?? [], rules);
}

/** The pending applications that touch a record, including those made on other records, oldest first. */
export async function pendingOn(context: ReadContext, rules: Rules, record: string): Promise<ApplicationSummary[]> {
  const waiting = await context.reader.listWaiting(rules.register, [record]);
  if (waiting.length === 0) return [];
  const describe = createDescriber(context, rules);
  const all = await Promise.all(waiting.map((application) => describe(application)));
  return all.map(({ step: _, ...summary }) => summary);
}
