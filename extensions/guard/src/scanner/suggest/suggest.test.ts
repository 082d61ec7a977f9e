import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { columnsOf, pinnedAt, tableAt } from "../../../test-kit/sample-catalogue.ts";
import { holdLock } from "../../../test-kit/sample-guard.ts";
import { createState, type InventedScan, storeInventedScan } from "../../../test-kit/sample-state.ts";
import type { KnownTable } from "../catalogue/known-catalogue.ts";
import type { GuardSettings } from "../guard-settings.ts";
import { createContentColumn } from "../sources/snapshot.ts";
import type { GuardState } from "../state/guard-state.ts";
import { acceptProposals, suggest } from "./suggest.ts";

const columns = columnsOf("id", "owner", "price", "updated_at");
const deeds = pinnedAt("deeds", "deeds", { columns });
const noDelete = "deeds:no-delete";
const stamped = Array(10).fill({ columns: ["updated_at"] });
const namesIn = (state: GuardState, first?: number): string[] =>
  suggest(state, first).proposals.map(({ name }) => name);
const accept = (state: GuardState, ...names: string[]) => acceptProposals(state, { names, by: "Ann", from: undefined });

/** A guard whose second scan found these changes. */
async function createHistory(
  t: TestContext,
  changes: NonNullable<InventedScan["changes"]>,
  settings: Partial<GuardSettings> = {},
  tables: KnownTable[] = [deeds],
): Promise<GuardState> {
  const state = createState(t, settings);
  const described = tables.flatMap(({ name, carried }) => (carried ? [] : { name }));
  await storeInventedScan(state, { described, changes: [{ kind: "removed" }] });
  await storeInventedScan(state, { described, changes, catalogue: { tables } });
  return state;
}

test("nothing is proposed before the second scan, or under settings that no scan has used", async (t) => {
  const state = createState(t);
  for (const _ of [0, 1]) {
    assert.throws(() => suggest(state, 1), { code: "USAGE", message: /changes between scans/ });
    await storeInventedScan(state);
  }
  assert.throws(() => suggest(state, 3), { code: "USAGE", message: /changes between scans/ });
  state.write("settings", { ...state.settings(), keep: true });
  assert.throws(() => suggest(state), { code: "USAGE", message: /settings have changed/ });
});

test("proposals come from the scans since the one that is asked for, if their lists are intact", async (t) => {
  const state = await createHistory(t, [{ columns: ["owner"] }]);
  await storeInventedScan(state, {
    described: [{}],
    changes: [{ columns: ["price"] }],
    catalogue: { tables: [deeds] },
  });
  assert.deepEqual(namesIn(state), ["deeds:fixed:updated_at", noDelete]);
  assert.deepEqual(namesIn(state, 3), ["deeds:fixed:owner", "deeds:fixed:updated_at", noDelete]);
  state.db.exec("DELETE FROM changes WHERE scan = 2");
  assert.throws(() => suggest(state), { code: "VERIFY_AUDIT" });
});

const renamed = { ...deeds, columns: [...columnsOf("id", "price"), { name: "holder", type: "", aliases: ["owner"] }] };
const withFile = { ...deeds, columns: [...columnsOf("id", "price", "scan"), createContentColumn("scan")] };
const ruled = (rules: GuardSettings["tables"][number]["rules"], called?: string): Partial<GuardSettings> => ({
  tables: [
    { name: "liens", rules: [] },
    { name: "deeds", rules, called },
  ],
});
const fixedTax = { kind: "fixed", column: "tax" } as const;
const onlyGrows = ["deeds:append-only"];

for (const [what, changed, settings, pinned, expected] of [
  ["a renamed column's changes count", ["owner"], {}, renamed, ["deeds:fixed:price", noDelete]],
  [
    "a changed file counts for the column that names it",
    ["scan (content)"],
    {},
    withFile,
    ["deeds:fixed:price", noDelete, "deeds:fixed-files"],
  ],
  ["a dropped column's changes count", ["tax"], {}, renamed, ["deeds:fixed:price", "deeds:fixed:holder", noDelete]],
  ["an ignored column's changes do not count", ["tax"], { ignore: ["deeds.tax"] }, renamed, onlyGrows],
  ["nor if its table has a new name", ["tax"], { ignore: ["t.tax"], ...ruled([], "t") }, renamed, onlyGrows],
  [
    "nor if its schema is named",
    ["tax"],
    { ignore: ["s.*"] },
    { ...renamed, at: tableAt("s.deeds") },
    ["s.deeds:append-only"],
  ],
  [
    "a ruled column gets no rule",
    ["price"],
    ruled([fixedTax, { kind: "closed", column: "owner" }]),
    renamed,
    [noDelete],
  ],
  ["an append-only table gets no rule", ["price"], ruled([fixedTax, { kind: "append-only" }]), renamed, []],
] satisfies [string, string[], Partial<GuardSettings>, KnownTable, string[]][])
  test(what, async (t) =>
    assert.deepEqual(namesIn(await createHistory(t, [{ columns: changed }], settings, [pinned])), expected),
  );

test("a table that lost a row is named, and gets no rule against deletion", async (t) => {
  const { proposals, removals } = suggest(await createHistory(t, [{ kind: "removed" }]));
  assert.deepEqual([proposals, removals], [[], [{ table: "deeds", rows: 1 }]]);
});

test("changes of ignored columns are no evidence that the others stay fixed", async (t) => {
  assert.deepEqual(
    namesIn(await createHistory(t, [{ kind: "removed" }, { columns: ["tax"] }], { ignore: ["*.tax"] })),
    [],
  );
});

test("a table that the stream left to the scans gets proposals, and an unreadable one none", async (t) => {
  const carried = (name: string) => ({ scan: 1, table: { name, key: ["id"], columns, rows: 1, root: "" } });
  const state = await createHistory(t, [], {}, [
    pinnedAt("liens", "liens", { carried: carried("liens") }),
    pinnedAt("wills", "wills", { carried: carried("wills"), fault: "table-unreadable" }),
  ]);
  assert.deepEqual(namesIn(state), ["liens:append-only"]);
});

for (const [what, names, message] of [
  ["a name that is not proposed", ["deeds.updated_at", "deeds.owner"], /deeds.owner is not proposed/],
  ["a rule without all that it needs", ["deeds:append-only", "deeds.updated_at"], /Also accept .* and deeds.synced/],
] as const)
  test(`accepting ${what} is refused, and changes no setting`, async (t) => {
    const noisy = { ...deeds, columns: columnsOf("id", "owner", "updated_at", "synced") };
    const state = await createHistory(t, Array(10).fill({ columns: ["updated_at", "synced"] }), {}, [noisy]);
    const settings = state.settings();
    await assert.rejects(accept(state, ...names), { code: "USAGE", message });
    assert.deepEqual(state.settings(), settings);
  });

test("accepting all is refused if nothing is proposed", async (t) => {
  await assert.rejects(accept(await createHistory(t, [{ kind: "removed" }]), "all"), { message: /No such proposal/ });
});

for (const [names, accepted] of [
  [["all"], ["deeds.updated_at", "deeds:append-only", noDelete, "liens:append-only"]],
  [["rules"], [noDelete, "liens:append-only"]],
  [["deeds.updated_at"], ["deeds.updated_at"]],
  [
    ["rules", "deeds.updated_at"],
    ["deeds.updated_at", "deeds:append-only", noDelete, "liens:append-only"],
  ],
] as const)
  test(`accepting ${names.join(" and ")} takes exactly ${accepted.join(", ")}`, async (t) => {
    const state = await createHistory(t, stamped, {}, [deeds, pinnedAt("liens")]);
    await accept(state, ...names);
    const { ignore = [], tables } = state.settings();
    const rules = tables.flatMap(({ name, rules }) => rules.map(({ kind }) => `${name}:${kind}`));
    assert.deepEqual([...ignore, ...rules], accepted);
  });

test("accepted proposals are added to the settings, and noted for the next scan with who accepted them", async (t) => {
  const pinned = { ...deeds, at: tableAt("titles"), columns: [...columns, ...columnsOf("lot")] };
  const settings = { ignore: ["*.seen"], tables: [{ name: "deeds", key: ["id"], rules: [fixedTax] }] };
  const state = await createHistory(t, Array(10).fill({ columns: ["owner", "updated_at"] }), settings, [pinned]);
  {
    using _ = holdLock(t, state.folder);
    await assert.rejects(accept(state, "all"), { code: "CONFLICT_LOCKED" });
  }
  await accept(state, "all");
  const { ignore, tables, accepted } = state.settings();
  const added = ["price", "lot"].map((column) => ({ kind: "fixed", column }));
  assert.deepEqual(ignore, ["*.seen", "deeds.updated_at"]);
  assert.deepEqual(tables, [{ name: "deeds", key: ["id"], rules: [fixedTax, ...added, { kind: "no-delete" }] }]);
  assert.deepEqual(accepted, {
    after: 2,
    findings: [
      { reason: "ignore-accepted", table: "deeds", columns: ["updated_at"], rows: 0, detail: "Ann" },
      { reason: "rule-accepted", table: "deeds", columns: ["price", "lot"], rows: 0, detail: "fixed, accepted by Ann" },
      { reason: "rule-accepted", table: "deeds", columns: [], rows: 0, detail: "no-delete, accepted by Ann" },
    ],
  });
});
