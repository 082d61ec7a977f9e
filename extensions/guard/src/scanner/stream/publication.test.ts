import assert from "node:assert/strict";
import { test } from "node:test";
import { tableAt, validLayout } from "../../../test-kit/sample-catalogue.ts";
import { createScriptedPostgres, type PostgresFacts } from "../../../test-kit/scripted-postgres.ts";
import { inspectPublication, type Publication, type PublicationSettings } from "./publication.ts";

interface Case extends Partial<PostgresFacts>, Partial<Pick<PublicationSettings, "all">> {
  /** The kind and replica identity of `liens`, and whether it has a primary key and is logged. */
  readonly liens?: string;
  readonly chosenKey?: string[];
  readonly readableKey?: string[];
}

const [deeds, liens] = [
  ["1", "r1", "t"],
  ["2", "r2", "t"],
];

/** Of two guarded tables, the first is in order. */
function examine({ all, liens: kind = "rdtt", chosenKey, readableKey = ["id"], ...facts }: Case): Promise<Publication> {
  const tables = [[..."1rdtt"], [..."2", ...kind]];
  const { query } = createScriptedPostgres({ tables, published: [deeds, liens], ...facts }).mark();
  const [first, second] = [
    { name: "deeds", rules: [] },
    { name: "liens", rules: [], key: chosenKey },
  ];
  return inspectPublication(query, { publication: "land", all, tables: [first, second] }, [
    validLayout(first, tableAt("public.deeds", { id: "1" }), undefined),
    validLayout(second, tableAt("public.liens", { id: "2", key: readableKey }), undefined),
  ]);
}

for (const [what, facts] of Object.entries<Case>({
  "plain tables": {},
  "a table with REPLICA IDENTITY FULL": { liens: "rftt" },
  "a partitioned table that is published by its root": { liens: "pdtt" },
  "plain tables that are not published by their root": { publication: ["p1", "f", "t", "f", "9"] },
}))
  test(`a publication of ${what} is followed`, async () => {
    for (const all of [false, true]) {
      const { followedTableIds, isWhole, fault, setupFault } = await examine({ ...facts, all });
      assert.deepEqual([[...followedTableIds], isWhole, fault, setupFault], [["1", "2"], true, undefined, undefined]);
    }
  });

for (const [what, facts, message] of [
  ["does not exist", { publication: undefined }, /There is no publication land.*"public"."deeds", "public"."liens"/],
  ["is FOR ALL TABLES", { publication: ["p1", "t", "t", "t", "9"] }, /FOR ALL TABLES makes updates fail/],
  ["lacks a kind of change", { publication: ["p1", "f", "f", "t", "9"] }, /leaves out/],
] satisfies [string, Case, RegExp][])
  test(`a publication that ${what} is a fault of any guard`, async () => {
    for (const all of [false, true]) {
      const { isWhole, fault = "", setupFault } = await examine({ ...facts, all });
      assert.match(fault, message);
      assert.deepEqual([isWhole, setupFault], [false, fault]);
    }
  });

for (const [what, facts] of Object.entries<Case>({
  "is not in the publication": { published: [deeds] },
  "is filtered": { published: [deeds, ["2", "r2", "f"]] },
  "is published by its partitions": { liens: "pdtt", publication: ["p1", "f", "t", "f", "9"] },
}))
  test(`a table that ${what} is refused at first, and later a fault only if it was named`, async () => {
    for (const all of [false, true]) {
      const { followedTableIds, fault, setupFault = "" } = await examine({ ...facts, all });
      assert.match(setupFault, /leaves out a table/);
      assert.deepEqual([[...followedTableIds], fault], [["1"], all ? undefined : setupFault]);
    }
  });

for (const [what, facts, message] of [
  ["is unlogged", { liens: "rdtf" }, /cannot follow "public"."liens"/],
  ["has no primary key", { liens: "rfft" }, /needs the primary key/],
  ["has no key and is not published", { liens: "rdft", published: [deeds] }, /needs the primary key/],
  ["has a key that the login may not read", { readableKey: [] }, /needs the primary key/],
  ["is guarded by another key", { chosenKey: ["owner"] }, /needs the primary key/],
  ["sends no key", { liens: "rntt" }, /REPLICA IDENTITY DEFAULT/],
  ["sends another index", { liens: "ritt" }, /REPLICA IDENTITY DEFAULT/],
] satisfies [string, Case, RegExp][])
  test(`a table that ${what} is refused if it is named, and left to the scans with --all`, async () => {
    const [named, all] = [await examine(facts), await examine({ ...facts, all: true })];
    assert.match(named.setupFault ?? "", message);
    assert.equal(named.fault, named.setupFault);
    assert.deepEqual([[...all.followedTableIds], all.setupFault, all.fault], [["1"], undefined, undefined]);
  });

test("a publication that makes a table's updates fail is refused even with --all", async () => {
  const { setupFault = "", fault } = await examine({ liens: "rdft", all: true });
  assert.match(setupFault, /makes its updates fail.*DROP TABLE "public"."liens"/);
  assert.equal(fault, undefined);
});

test("a publication's version covers how it has the given tables, and no others", async () => {
  const { versionOf } = await examine({});
  assert.deepEqual([versionOf(new Set(["2"])), versionOf(new Set(["1", "2"]))], ["p1 r2", "p1 r1 r2"]);
  assert.equal((await examine({ publication: undefined })).versionOf(new Set(["1"])), "");
});
