/**
 * The public view of registers in which the law seals the link between records. After an adoption or a change of legal
 * gender, the old record looks like a corrected one, so that it does not reveal the new record.
 */
import { decodeBase64Url, encodeBase64Url } from "@attestry/core";
import type { ApplicationState, ApplicationSummary, FoundRecord, RegisterRecord } from "@attestry/core/client";
import { encodeStep, hidesLink, parseStep, type Rules, type StepRule } from "@attestry/core/register";
import { isDecided } from "../state/application.ts";

/** Undefined in registers without such a step. */
function findClosing(rules: Rules): readonly [name: string, rule: StepRule] | undefined {
  return Object.entries(rules.steps).find(([, rule]) => hidesLink(rule));
}

/** The name shown for every step, since hiding only one step's name would give that step away. */
const change = "change";

/**
 * Undefined if only users with a role may know of it: a request to close a record. All decided applications look alike.
 */
export function publicApplication<T extends ApplicationSummary>(rules: Rules, application: T): T | undefined {
  const closing = findClosing(rules);
  if (closing === undefined) return application;
  if (isDecided(application)) {
    const { application: number, record, state, lodgedAt } = application;
    const told = { application: number, record, name: change, state, message: "", lodgedAt };
    return { ...told, ...withoutContent(application) } as unknown as T;
  }
  return closing[0] === application.name ? undefined : application;
}

/** A placeholder step for pages, which shows only that the record has changed. */
function withoutContent(application: ApplicationSummary | ApplicationState): Partial<Pick<ApplicationState, "step">> {
  if (!("step" in application)) return {};
  const step = parseStep(decodeBase64Url(application.step));
  const nothing = { name: change, change: [], instruments: [], applicant: "0".repeat(64) };
  return { step: encodeBase64Url(encodeStep({ ...step, ...nothing })) };
}

/** Whether an application for this step is public. */
export function isPublicStep(rules: Rules, name: string): boolean {
  return findClosing(rules)?.[0] !== name;
}

function publicState(rules: Rules, state: string): string {
  const [, closing] = findClosing(rules) ?? [];
  return closing !== undefined && closing.to === state ? (closing.from[0] as string) : state;
}

export function publicRecord(rules: Rules, record: RegisterRecord): RegisterRecord {
  if (findClosing(rules) === undefined) return record;
  const { links: _, ...shown } = record;
  return {
    ...shown,
    state: publicState(rules, record.state),
    // Without the values, hashes reveal only whether something has changed.
    entries: [],
    fields: [],
    applications: record.applications.flatMap((one) => publicApplication(rules, one) ?? []),
    steps: record.steps.map(({ closed: _closed, opened: _opened, ...step }, at) =>
      at === 0 ? step : { ...step, name: change },
    ),
  };
}

export function publicFound(rules: Rules, found: readonly FoundRecord[]): FoundRecord[] {
  return found.map((one) => ({ ...one, state: publicState(rules, one.state) }));
}
