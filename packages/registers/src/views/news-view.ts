/** What a mail, a feed or a webhook says of an event of an application. */
import type { RegisterNews } from "@attestry/core/client";
import { profileLabelOf } from "@attestry/core/internal/register";
import { deadline, isGranted, nameFieldOf, type RecordState } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { toApprovalInput } from "../applications/approvals.ts";
import { createEvaluator } from "../applications/evaluator.ts";
import { findTaking } from "../applications/takings/guard-taking.ts";
import { locationFieldsOf } from "../fields/place-fields.ts";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { decryptMentions } from "../records/record-history.ts";
import { type NewsItem, noteEventsOf } from "../store/register-store.ts";
import { newsOf } from "../store/state/due-alerts.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { toVisibleReason, type ViewerRelation } from "./application-view.ts";

const ownerChanges = {
  owner: { en: "change of owner", es: "cambio de titular" },
  name: { en: "change of an owner’s name", es: "cambio del nombre de un titular" },
} as const;

/**
 * Undefined for an event that is not for a feed: only the parties are told of a request, by mail. An overtaken
 * application counts as lodged again, since it needs its approvals again. Damage to the record omits details, and never
 * the event.
 */
export async function toVisibleNews(
  context: ReadContext,
  row: NewsItem,
  relation: ViewerRelation,
  baseUrl: string,
): Promise<RegisterNews | undefined> {
  const item = newsOf(row, relation.application);
  if (item === undefined) return undefined;
  const { id, record, application: number, state, reason: message, time } = item;
  if (noteEventsOf(relation.application).get(state)?.kind === "request") return undefined;

  const { register, name: step } = relation.application.step;
  const type = state === "registered" || state === "refused" ? state : "lodged";
  const [storedRecord] = await context.reader.readIntactRecords(register, [record]);
  const place = storedRecord && (await readPublicPlace(context, storedRecord));
  const noticeEnd = type === "lodged" && (await findNoticeEnd(context, relation).catch(skipMismatch(undefined)));
  return {
    id,
    type,
    register,
    record,
    application: number,
    step,
    label: await labelChange(context, relation, storedRecord),
    ...(place && { place }),
    ...(noticeEnd && { objectUntil: toIsoTime(noticeEnd) }),
    ...(state === "refused" && { reason: toVisibleReason({ message }, relation).message }),
    time: toIsoTime(time),
    link: `${baseUrl}/registers/${encodeURIComponent(register)}/applications/${number}`,
  };
}

/** The land's address as the public sees it. An alert is not confidential, so a party's alert shows no more. */
export async function readPublicPlace(context: ReadContext, record: RecordState): Promise<string | undefined> {
  const fields = new Set(locationFieldsOf(record).map(({ name }) => name));
  if (fields.size === 0) return undefined;

  async function read(): Promise<string | undefined> {
    const { grants } = await readVisibility(context, anonymousViewer, record);
    const mentions = await decryptMentions(context, record, [], grants, fields);
    return mentions.flatMap(({ source, text }) => (source === "field" ? text : [])).join(", ");
  }
  return read().catch(skipMismatch(undefined));
}

/** The step's name in plain words. It adds a change of the owners, which a name such as "Correction" would hide. */
async function labelChange(
  { profiles }: ReadContext,
  relation: ViewerRelation,
  record: RecordState | undefined,
): Promise<RegisterNews["label"]> {
  const { register, step } = relation.application;
  const profile = await profiles.readParsed(register).catch(skipMismatch(undefined));
  const ownerChange = record && findOwnerChange(relation, record);
  const labelIn = (language: "en" | "es"): string =>
    profileLabelOf(profile, "steps", step.name, language) + (ownerChange ? ` (${ownerChange[language]})` : "");
  return { en: labelIn("en"), es: labelIn("es") };
}

function findOwnerChange(
  { rules, grants, application: { step } }: ViewerRelation,
  { holders }: RecordState,
): RegisterNews["label"] | undefined {
  if (!isGranted(grants, "holders") || holders.length === 0) return undefined;
  if (step.version === 0 || rules.steps[step.name]?.replaces) return undefined;
  if (step.change.some(({ verb }) => verb === "move")) return ownerChanges.owner;

  const nameFields = holders.map(({ party }) => nameFieldOf(party));
  const renames = step.change.some((change) => change.verb === "set" && nameFields.includes(change.field ?? ""));
  return renames ? ownerChanges.name : undefined;
}

/** In seconds of Unix time. A notice period runs from the application, also while approvals are missing. */
async function findNoticeEnd(
  context: ReadContext,
  { rules, application }: ViewerRelation,
): Promise<number | undefined> {
  const { step, state } = application;
  if (state !== "waiting") return undefined;

  const input = await createEvaluator(context, rules).buildDecisionInput(step, toApprovalInput(application));
  const taking = await findTaking(context, input);
  const days = rules.steps[step.name]?.notice ?? 0;
  const takingEnd = taking?.isConfirmed ? undefined : taking?.noticeEnd;
  return days === 0 ? takingEnd : Math.max(deadline(step.at.time, days, rules.holidays), takingEnd ?? 0);
}
