/** The events of applications, and the alerts about them, as collections. The log does not prove their ids. */

import {
  findByIds,
  type ItemCollection,
  memoizeBySources,
  unaccountedFinding,
  unproved,
} from "@attestry/notary/internal/collections";
import { selectRows } from "@attestry/platform/internal/sql";
import type { NewsItem, StoredApplication } from "../../store/register-store.ts";
import { parseApplication, type RegisterApplication } from "../../store/state/application-state.ts";
import {
  eventsOf,
  filterQueueable,
  findMissingAlerts,
  followTargetsOf,
  isQueuedOrSent,
  newsOf,
} from "../../store/state/due-alerts.ts";
import { describeItem } from "../../store/state/register-facts.ts";
import { createSubscriptionReader, followsAny } from "../../store/state/subscriptions.ts";
import { readNews } from "../../store/tables/news-queries.ts";
import { nextId, queuedDeliveryState } from "../../store/tables/news-rows.ts";
import type { RegisterTables } from "../../store/tables/register-schema.ts";
import { landFollowersOf } from "../../store/tables/stored-types.ts";
import { declareTable } from "./declare-table.ts";
import type { RegisterInspector } from "./register-inspector.ts";

type NewsRow = RegisterTables["news"];

const unexpectedRow = { status: "absent", finding: unaccountedFinding } as const;

const applicationsIn = (kind: string, values: readonly unknown[]): RegisterApplication[] =>
  kind === "application" ? (values as StoredApplication[]).map(parseApplication) : [];

const describeApplication = ({ register, number }: RegisterApplication): string =>
  describeItem({ kind: "application", register, id: String(number) });

const assignedIds = memoizeBySources((_: RegisterInspector) => ({
  news: new Map<string, number>(),
  deliveries: new Map<string, number>(),
}));

/** The id for a restored row. The repair stores none of a table before it has compared all. */
async function assignId(inspector: RegisterInspector, table: "news" | "deliveries", row: object): Promise<number> {
  const assigned = assignedIds(inspector)[table];
  const key = JSON.stringify(row);
  if (!assigned.has(key)) assigned.set(key, (await nextId(inspector.store, table)) + assigned.size);
  return assigned.get(key) as number;
}

export const newsCollection: ItemCollection<NewsRow, RegisterInspector> = {
  ...declareTable("news", ["id"]),
  trust: "derived",
  async findMissing({ kind, register, values }, { store }) {
    const events = applicationsIn(kind, values).flatMap(eventsOf);
    const numbers = [...new Set(events.map(({ application }) => application))];
    const rows = (await findByIds(store, { table: "news", idColumn: "application" }, register, numbers)) as NewsRow[];
    const stored = new Set(rows.map(({ application, state }) => `${application} ${state}`));
    return events.flatMap(({ application, state }) =>
      stored.has(`${application} ${state}`) ? [] : { register, application, state },
    );
  },
  async getExpectation(target, { stored }, inspector) {
    const { register = "", application: number = 0, state = "" } = target;
    const application = await inspector.readApplication(register, number);
    if (application === unproved) return { status: "any" };
    const expectedEvent = newsOf({ id: stored?.id ?? 0, state } as NewsItem, application);
    if (application === undefined || expectedEvent === undefined) return unexpectedRow;
    const name = `an event of ${describeApplication(application)}`;
    if (stored === undefined)
      return { status: "present", row: { ...expectedEvent, id: await assignId(inspector, "news", target) }, name };
    const duplicates = await selectRows(inspector.store, "news", { register, application: number, state });
    return duplicates.some(({ id }) => id < stored.id)
      ? unexpectedRow
      : { status: "present", row: expectedEvent, name, finding: unaccountedFinding };
  },
};

/** Subscriptions that do not match the log are left out: they are reported anyway. */
async function findUnqueuedAlerts(
  { store, prover, hasValidSeal }: RegisterInspector,
  application: RegisterApplication,
) {
  const sources = { ...createSubscriptionReader(prover), store, isSealed: hasValidSeal };
  return filterQueueable(await findMissingAlerts(sources, application, Date.now() / 1000));
}

export const deliveriesCollection: ItemCollection<RegisterTables["deliveries"], RegisterInspector> = {
  ...declareTable("deliveries", ["id"]),
  trust: "derived",
  async findMissing({ kind, values }, inspector) {
    const missing = [];
    for (const application of applicationsIn(kind, values))
      missing.push(...(await findUnqueuedAlerts(inspector, application)));
    return missing;
  },
  async getExpectation({ follow = "", news = 0 }, { stored }, inspector) {
    const event = await readNews(inspector.store, news);
    const application = event && (await inspector.readApplication(event.register, event.application));
    if (event === undefined || application === undefined) return unexpectedRow;
    if (stored !== undefined && !(await isQueuedOrSent(stored, event, inspector.hasValidSeal))) return unexpectedRow;
    if (application === unproved) return { status: "any" };
    if (stored !== undefined) {
      if (landFollowersOf(application, event.state).some(({ id }) => id === follow)) return { status: "any" };
      const subscription = (await inspector.readItems("subscription", event.register, [follow])).get(follow);
      if (subscription === unproved) return { status: "any" };
      return subscription && followsAny(subscription, followTargetsOf(application)) ? { status: "any" } : unexpectedRow;
    }
    if (
      !(await findUnqueuedAlerts(inspector, application)).some(
        (delivery) => delivery.follow === follow && delivery.news === news,
      )
    )
      return unexpectedRow;
    return {
      status: "present",
      row: { id: await assignId(inspector, "deliveries", { follow, news }), follow, news, ...queuedDeliveryState },
      name: `an alert about ${describeApplication(application)}`,
      finding: { code: "alert-not-sent", problem: "missing", description: "is neither queued nor sent" },
    };
  },
};
