import { createLocalPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { stub, testCases } from "../../../../packages/server/test-kit/cases.ts";
import type { AlarmContext } from "./feed-alarms.ts";
import { type Dismissal, dismissRefusals, listRefusals, reviewHeldRows } from "./feed-refusals.ts";
import type { Comparison, FeedTarget, Insight } from "./model/feed-target.ts";
import type { FeedStore, StoredNight } from "./store/feed-store.ts";
import type { HeldRow } from "./store/refusal-list.ts";

const officer = createLocalPrincipal("Ana");
const since = "1970-01-01T00:00:00Z";
const refusal = { code: "value", detail: "Not a date: 31 June" };

/** The rows a and b are open, and are held for their files. The row c is dismissed. */
function setUp(target: Partial<FeedTarget>) {
  const toEntry = (id: string) => ({ id, number: id, count: 1, since, refusal, fingerprint: id, origins: [] });
  const pages = new Map<string, readonly unknown[]>([
    ["v1", [toEntry("a"), toEntry("b"), { ...toEntry("c"), isDismissed: true }]],
    ["held", ["a", "b"].map((number) => ({ item: { record: { number } }, since }))],
  ]);
  let night = stub<StoredNight>({
    refusals: { openCount: 2, entries: { id: "v1", count: 1 }, heldRows: { id: "held", count: 1 } },
  });
  const putListPage: FeedStore["putListPage"] = async (id, _page, items) =>
    void pages.set(id.replace("list ", ""), items);
  const context = stub<AlarmContext>({
    target: { mayDecide: () => true, readInsights: async () => ["values", "values"], ...target },
    store: {
      listNights: async () => [night],
      loadHasher: async () => (text) => text,
      readLogSize: () => 1,
      readListPage: async (id) => pages.get(id.replace("list ", ""))?.slice(),
      putListPage,
      updateListPage: putListPage,
      removeListPage: async (id) => void pages.delete(id.replace("list ", "")),
      async putDismissal(_principal, _feed, next) {
        night = next;
      },
    },
  });
  return {
    context,
    pages,
    list: async (before?: string) => (await listRefusals(context, officer, before)).refusals,
    listHeld: () => ([...pages.values()].flat() as Partial<HeldRow>[]).flatMap(({ item }) => item?.record.number ?? []),
  };
}

testCases(
  "a refused row shows",
  async (insight: Insight) => (await setUp({ readInsights: async () => ["values", insight] }).list())[1],
  {
    "its number and reason": ["values", { id: "b", count: 1, since, refusal, number: "b", awaitsFile: true }],
    "neither, for a hidden record": ["none", { id: "b", count: 1, since, refusal: { code: "value" } }],
  },
);

testCases(
  "an entry",
  async (members: object) => {
    const { pages, list } = setUp({});
    pages.set("v1", [{ id: "a", count: 2, ...members }]);
    return list();
  },
  {
    "without a number shows its reason": [{ refusal }, [{ id: "a", count: 2, refusal }]],
    "without a reason shows no number": [{ number: "a" }, [{ id: "a", count: 2 }]],
  },
);

testCases("the list has", async (before?: string) => (await setUp({}).list(before)).map(({ id }) => id), {
  "only open rows": [undefined, ["a", "b"]],
  "the rows after the last page": ["a", ["b"]],
  "nothing after an unknown row": ["x", []],
});

testCases(
  "what the log counts as open stays open",
  async (page: unknown[] | undefined) => {
    const { pages, list } = setUp({});
    if (page === undefined) pages.delete("v1");
    else pages.set("v1", page);
    return (await list()).map(({ problem, count }) => `${count} ${problem}`);
  },
  { "if the list is deleted": [undefined, ["2 lost"]], "if it is emptied": [[], ["2 unlisted"]] },
);

testCases(
  "a dismissal",
  async ({ mayDecide = true, ...dismissal }: Partial<Dismissal> & { mayDecide?: boolean }) => {
    const { context, list, listHeld } = setUp({ mayDecide: () => mayDecide });
    await dismissRefusals(context, officer, { reason: "a test row", ...dismissal });
    return { open: (await list()).map(({ id }) => id), held: listHeld() };
  },
  {
    "of one row deletes only that held row": [{ id: "a" }, { open: ["b"], held: ["b"] }],
    "of the list deletes them all": [{ version: "v1" }, { open: [], held: [] }],
    "needs a reason": [{ id: "a", reason: "" }, "MALFORMED_REQUEST"],
    "needs a row or a list": [{}, "MALFORMED_REQUEST"],
    "cannot name both": [{ id: "a", version: "v1" }, "MALFORMED_REQUEST"],
    "needs an officer": [{ id: "a", mayDecide: false }, "POLICY_FORBIDDEN"],
    "of a list that has changed is refused": [{ version: "v0" }, "CONFLICT_EXISTS"],
    "is not repeated": [{ id: "c" }, "CONFLICT_EXISTS"],
  },
);

testCases(
  "a held row",
  async ({ days = 0, ...changes }: Partial<Comparison> & { days?: number }) => {
    const comparison = stub<Comparison>({
      kind: "different",
      isFirstFile: true,
      differences: [{ part: "file" }],
      ...changes,
    });
    const { context, listHeld } = setUp({ compare: async (items) => items.map(() => comparison) });
    await reviewHeldRows(context, days * 86_400);
    return listHeld();
  },
  {
    "stays while its record awaits a file": [{}, ["a", "b"]],
    "stays while there is no record": [{ kind: "absent", days: 400 }, ["a", "b"]],
    "is deleted once the record has a file": [{ isFirstFile: false }, []],
    "is deleted with the record's values": [{ obstacle: "erased" }, []],
    "does not wait forever": [{ days: 400 }, []],
  },
);
