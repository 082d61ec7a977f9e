/**
 * Works out from proved state which alerts must exist: one for each event of an application and each subscription that
 * followed one of its records before the application was lodged, or that follows an instrument's land. Such an alert is
 * either queued, or sealed by the notary as sent. So deleting or editing rows can repeat an alert, but not drop it unnoticed.
 */

import { secondsPerDay } from "@attestry/core/internal/units";
import { recordsOf } from "@attestry/core/register";
import type { SealCheck, SealedContent } from "@attestry/platform/internal/keys";
import { selectRows } from "@attestry/platform/internal/sql";
import { type Delivery, type NewsItem, noteEventsOf, type RegisterStore, timeOfEvent } from "../register-store.ts";
import type { RegisterTables } from "../tables/register-schema.ts";
import { landFollowersOf, partyTargetsOf } from "../tables/stored-types.ts";
import type { RegisterApplication } from "./application-state.ts";
import { type SubscriptionReader, wholeRegisterTarget } from "./subscriptions.ts";

/** Seconds after an event during which its alerts must exist. The rows of sent alerts are kept twice as long. */
export const alertCheckWindowSeconds: number = 7 * secondsPerDay;

type AlertId = Pick<Delivery, "follow" | "news">;

export interface AlertSources extends SubscriptionReader {
  readonly store: RegisterStore;
  readonly isSealed: SealCheck;
}

type AlertEvent = Pick<NewsItem, "register" | "application"> & { readonly state: string };

/** What the seal of a sent alert covers. It names the event itself, because the ids of events are not proved. */
export function sentAlertSealContentOf(
  followId: string,
  { register, application, state }: AlertEvent,
  time: number,
): SealedContent {
  return ["alert sent", followId, register, application, state, time];
}

/** Whether the row is a queued alert, or one that the notary has sealed as sent. */
export async function isQueuedOrSent(
  { follow, sent_at, seal }: RegisterTables["deliveries"],
  event: AlertEvent,
  isSealed: SealCheck,
): Promise<boolean> {
  return sent_at === 0 ? seal === "" : isSealed(sentAlertSealContentOf(follow, event, sent_at), seal);
}

/** The register, records and parties whose followers are told of an application. */
export function followTargetsOf({ step, notes }: RegisterApplication): string[] {
  return [wholeRegisterTarget, ...recordsOf(step), ...partyTargetsOf(step, notes)];
}

/** The event that a row of news refers to, derived from the application itself; undefined if it had no such event. */
export function newsOf(
  { id, state }: Pick<NewsItem, "id" | "state">,
  application: RegisterApplication | undefined,
  aboutRecord?: string,
): NewsItem | undefined {
  if (application?.signedAt === undefined) return undefined;
  if ((state === "registered" || state === "refused") && state !== application.state) return undefined;
  const { register, record, number, step, signedAt, decidedAt = signedAt, message } = application;
  const time = timeOfEvent(state, { ...application, decidedAt });
  if (time === undefined || (aboutRecord !== undefined && !recordsOf(step).includes(aboutRecord))) return undefined;
  return { id, register, record, application: number, state, reason: state === "refused" ? message : "", time };
}

/** The events that the application has had, in their order, without their ids. */
export function eventsOf(application: RegisterApplication): NewsItem[] {
  const states = ["waiting", ...noteEventsOf(application).keys(), "registered", "refused"] as const;
  return states.flatMap((state) => newsOf({ id: 0, state }, application) ?? []);
}

/**
 * The alerts about an application that are neither queued nor sent. `news` is undefined if the event's own row is
 * missing too.
 * @param now seconds of Unix time
 */
export async function findMissingAlerts(
  { store, isSealed, listFollowers, readSubscriptions }: AlertSources,
  application: RegisterApplication,
  now: number,
): Promise<{ readonly follow: string; readonly news: number | undefined }[]> {
  const { register, number } = application;
  const events = eventsOf(application).filter(({ time }) => time > now - alertCheckWindowSeconds);
  const targets = followTargetsOf(application);
  const followers = events.length === 0 ? [] : await listFollowers(register, targets);
  const missingAlerts = [];
  for (const event of events) {
    const landFollowers = landFollowersOf(application, event.state);
    if (followers.length === 0 && landFollowers.length === 0) continue;
    const [row] = await selectRows(store, "news", { register, application: number, state: event.state });
    const servedFollowers = new Set<string>();
    for (const delivery of row === undefined ? [] : await selectRows(store, "deliveries", { news: row.id }))
      if (await isQueuedOrSent(delivery, event, isSealed)) servedFollowers.add(delivery.follow);
    const unservedFollowers = followers.filter((id) => !servedFollowers.has(id));
    for (const { id, followed } of await readSubscriptions(register, unservedFollowers))
      if (followed.some(({ record, afterNumber }) => targets.includes(record) && number > afterNumber))
        missingAlerts.push({ follow: id, news: row?.id });
    for (const { register: landRegister, id } of landFollowers)
      if (!servedFollowers.has(id) && (await readSubscriptions(landRegister, [id])).length > 0)
        missingAlerts.push({ follow: id, news: row?.id });
  }
  return missingAlerts;
}

/** The missing alerts that can be queued again, which are those whose event still has its row. */
export function filterQueueable(missingAlerts: Awaited<ReturnType<typeof findMissingAlerts>>): AlertId[] {
  return missingAlerts.flatMap(({ follow, news }) => (news === undefined ? [] : { follow, news }));
}
