/** Applications by what people look for: those on a record, those that await somebody, an officer's work. */
import { AttestryError, decodeBase64Url, encodeBase64Url } from "@attestry/core";
import type { ApplicationPage, ApplicationState, ApplicationSummary, RegisterValue } from "@attestry/core/client";
import { type Party, parseStep, type Rules } from "@attestry/core/register";
import { canApprove, createDescriber } from "./application-state.ts";
import type { RegisterContext } from "./context.ts";
import { publicApplication } from "./discretion.ts";
import { partiesOf } from "./kept-approval.ts";
import { isOutline, isOutlineField } from "./places.ts";
import type { Secrets } from "./secrets.ts";
import type { Application } from "./store.ts";

export interface ApplicationQuery {
  readonly record?: string | undefined;
  /** Those that await this party: by name, or in an office that they hold. */
  readonly party?: Party | undefined;
  readonly state?: Exclude<Application["state"], "received"> | undefined;
  /** Only those with smaller numbers. */
  readonly before?: number | undefined;
}

/** Applications that one answer has. */
const pageLength = 50;

/** @throws NOT_FOUND */
export async function readApplication(
  context: RegisterContext,
  register: string,
  number: number,
  withWarnings = false,
): Promise<ApplicationState> {
  const { rules } = context.rules.current(register);
  const application = await context.store.readApplication(register, number);
  const described = application && (await createDescriber(context, rules)(application, withWarnings));
  const shown = withWarnings ? described : described && publicApplication(rules, described);
  if (shown !== undefined) return shown;
  throw new AttestryError("NOT_FOUND", `There is no application ${number} in the register "${register}".`);
}

/** With the names in it, and what to look at before it is approved. @throws NOT_FOUND, UNAVAILABLE_* */
export async function readForOfficers(
  context: RegisterContext,
  register: string,
  number: number,
): Promise<ApplicationState> {
  const state = await readApplication(context, register, number, true);
  return { ...state, values: await openValues(await context.secrets(), { register, number, step: state.step }) };
}

/** With the outlines of land in it: those who are asked to approve see where it is. @throws as `readForOfficers` */
export async function readForAnybody(
  context: RegisterContext,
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

/** What the hashes in its step stand for, as far as it is known. */
async function openValues(
  secrets: Secrets,
  { step, ...application }: Pick<Application, "register" | "number"> & Pick<ApplicationState, "step">,
): Promise<RegisterValue[]> {
  const hashes = new Set(JSON.stringify(parseStep(decodeBase64Url(step)).change).match(/\b[0-9a-f]{64}\b/g));
  const opened = await secrets.open(hashes, application);
  return [...hashes].flatMap((hash) => {
    const opening = opened(hash);
    // The name of who is known by their key has no hash of its own.
    return opening === undefined || opening.salt.length === 0
      ? []
      : [{ ...opening, salt: encodeBase64Url(opening.salt) }];
  });
}

/** The newest first. What nobody has signed whose approval is needed is not among them: it is nobody's business yet. @throws NOT_FOUND */
export async function listApplications(
  context: RegisterContext,
  register: string,
  { record, party, state, before }: ApplicationQuery,
  withWarnings: boolean,
): Promise<ApplicationPage> {
  const { rules } = context.rules.current(register);
  const describe = createDescriber(context, rules);
  const found: ApplicationSummary[] = [];
  const wanted = party === undefined ? state : "waiting";
  for (let last = before; ; ) {
    const page = await context.store.listApplications(register, { record, state: wanted, before: last }, pageLength);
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
  return !partiesOf(approvals).includes(party) && canApprove(party, missing ?? [], rules);
}

/** Those that are pending on a record, its own and others' that touch it: the earliest first. */
export async function pendingOn(context: RegisterContext, rules: Rules, record: string): Promise<ApplicationSummary[]> {
  const waiting = await context.store.listWaiting(rules.register, [record]);
  if (waiting.length === 0) return [];
  const describe = createDescriber(context, rules);
  const all = await Promise.all(waiting.map((application) => describe(application)));
  return all.map(({ step: _, ...summary }) => summary);
}
