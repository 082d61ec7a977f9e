/** The events of applications, and the alerts about them, as collections. The log does not prove their ids. */

import { selectRows } from "../../db/sql/select.ts";
import { once } from "../../log/state/collection.ts";
import { type Dependent, doubtful, unaccounted } from "../../log/state/item-collections.ts";
import { findByIds } from "../../log/state/items.ts";
import { type Application, parseApplication } from "../state/application.ts";
import {
  eventsOf,
  findMissingAlerts,
  followedRecordsOf,
  isQueuedOrSent,
  newsOf,
  queueable,
} from "../state/due-alerts.ts";
import { describeItem } from "../state/facts.ts";
import { subscriptionReader } from "../state/subscriptions.ts";
import { readNews } from "../store/news.ts";
import { nextId, queued } from "../store/news-rows.ts";
import type { RegisterTables } from "../store/schema.ts";
import type { NewsItem, Application as StoredApplication } from "../store.ts";
import { declare } from "./declare.ts";
import type { Examiner } from "./examiner.ts";

type News = RegisterTables["news"];

const stray = { is: "absent", finding: unaccounted } as const;

const applicationsIn = (kind: string, values: readonly unknown[]): Application[] =>
  kind === "application" ? (values as StoredApplication[]).map(parseApplication) : [];

const describe = ({ register, number }: Application): string =>
  describeItem({ kind: "application", register, id: String(number) });

const givenIds = once((_: Examiner) => ({ news: new Map<string, number>(), deliveries: new Map<string, number>() }));

/** The id for a restored row. The repair stores none of a table before it has compared all. */
async function idFor(on: Examiner, table: "news" | "deliveries", row: object): Promise<number> {
  const [given, key] = [givenIds(on)[table], JSON.stringify(row)];
  if (!given.has(key)) given.set(key, (await nextId(on.store, table)) + given.size);
  return given.get(key) as number;
}

export const news: Dependent<News, Examiner> = {
  ...declare("news", ["id"]),
  trust: "derived",
  async findMissing({ kind, register, values }, { store }) {
    const events = applicationsIn(kind, values).flatMap(eventsOf);
    const numbers = [...new Set(events.map(({ application }) => application))];
    const rows = (await findByIds(store, { table: "news", id: "application" }, register, numbers)) as News[];
    const stored = new Set(rows.map(({ application, state }) => `${application} ${state}`));
    return events.flatMap(({ application, state }) =>
      stored.has(`${application} ${state}`) ? [] : { register, application, state },
    );
  },
  async expect(wanted, { stored }, on) {
    const { register = "", application: number = 0, state = "" } = wanted;
    const application = await on.application(register, number);
    if (application === doubtful) return { is: "any" };
    const told = newsOf({ id: stored?.id ?? 0, state } as NewsItem, application);
    if (application === undefined || told === undefined) return stray;
    const name = `an event of ${describe(application)}`;
    if (stored === undefined) return { is: "present", row: { ...told, id: await idFor(on, "news", wanted) }, name };
    const alike = await selectRows(on.store, "news", { register, application: number, state });
    return alike.some(({ id }) => id < stored.id) ? stray : { is: "present", row: told, name, finding: unaccounted };
  },
};

/** Subscriptions that do not match the log are left out: they are reported anyway. */
async function findUnqueued({ store, prover, isSealed }: Examiner, application: Application) {
  const sources = { ...subscriptionReader(prover), store, isSealed };
  return queueable(await findMissingAlerts(sources, application, Date.now() / 1000));
}

export const deliveries: Dependent<RegisterTables["deliveries"], Examiner> = {
  ...declare("deliveries", ["id"]),
  trust: "derived",
  async findMissing({ kind, values }, on) {
    const missing = [];
    for (const application of applicationsIn(kind, values)) missing.push(...(await findUnqueued(on, application)));
    return missing;
  },
  async expect({ follow = "", news = 0 }, { stored }, on) {
    const event = await readNews(on.store, news);
    const application = event && (await on.application(event.register, event.application));
    if (event === undefined || application === undefined) return stray;
    if (stored !== undefined && !(await isQueuedOrSent(stored, event, on.isSealed))) return stray;
    if (application === doubtful) return { is: "any" };
    if (stored !== undefined) {
      const subscription = (await on.items("subscription", event.register, [follow])).get(follow);
      if (subscription === doubtful) return { is: "any" };
      const records = followedRecordsOf(application);
      return subscription?.followed.some(({ record }) => records.includes(record)) ? { is: "any" } : stray;
    }
    if (!(await findUnqueued(on, application)).some((one) => one.follow === follow && one.news === news)) return stray;
    return {
      is: "present",
      row: { id: await idFor(on, "deliveries", { follow, news }), follow, news, ...queued },
      name: `an alert about ${describe(application)}`,
      finding: { problem: "missing", says: "is neither queued nor sent" },
    };
  },
};
