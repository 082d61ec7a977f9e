import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf, pinnedAt, tableAt } from "../../test-kit/sample-catalogue.ts";
import { createState, storeInventedScan } from "../../test-kit/sample-state.ts";
import type { KnownTable } from "./catalogue/known-catalogue.ts";
import { toCommandOptions } from "./command-options.ts";
import type { GuardSettings, TableSettings } from "./guard-settings.ts";
import type { GuardState } from "./state/guard-state.ts";

const shown = (state: GuardState): string => toCommandOptions(state).options.slice(1).flat().join(" ");
const table = (name: string, isNamed?: boolean): TableSettings => ({ name, rules: [], isNamed });

for (const [settings, expected] of [
  [{}, ""],
  [{ tables: [table("a"), { ...table("b"), called: "c" }] }, "--table a --allow a:delete --table c --allow c:delete"],
  [{ all: true, tables: [table("a"), table("b", true)] }, "--all --allow a:delete --table b --allow b:delete"],
  [{ tables: [table("a")], defaultRules: [{ kind: "fixed-files" }] }, "--table a --allow *:delete"],
  [{ passwordFile: "/secret", encoding: "cp1252", rate: 5 }, "--password-file /secret --encoding cp1252 --rate 5"],
  [{ ignore: ["*.a", "*.b"], publication: "land" }, "--ignore *.a --ignore *.b --stream land"],
  [{ vouchToken: "its hash" }, "--vouch"],
  [{ keep: true }, "--keep"],
] satisfies [Partial<GuardSettings>, string][])
  test(`settings are shown as ${expected || "only their source"}, without a secret`, (t) =>
    assert.equal(shown(createState(t, settings)), expected));

const deeds: TableSettings = {
  name: "deeds",
  key: ["lot"],
  files: [{ column: "lot", folder: "/maps" }],
  rules: [{ kind: "append-only" }, { kind: "fixed", column: "lot" }],
};
const optionsFor = (name: string, column: string): string =>
  `--table ${name} --row-key ${name}:${column} --file ${name}:${column}=/maps --rule ${name}:append-only --rule ${name}:fixed:${column}`;
const parcel = { name: "parcel", type: "text", aliases: ["lot"] };

for (const [what, pinned, expected] of [
  [
    "a renamed table and column by their new names",
    { at: tableAt("titles"), columns: [parcel] },
    optionsFor("titles", "parcel"),
  ],
  [
    "a rule for each column that has had its name",
    { columns: [parcel, ...columnsOf("lot")] },
    optionsFor("deeds", "lot").replace("only", "only --rule deeds:fixed:parcel"),
  ],
  ["nothing of a column that is gone", {}, "--table deeds --rule deeds:append-only"],
  ["nothing of a table that is gone", { fault: "table-missing" }, ""],
  ["all of a table that was never read", { fault: "table-unreadable", columns: [] }, optionsFor("deeds", "lot")],
] satisfies [string, Partial<KnownTable>, string][])
  test(`the options show ${what}, until the settings change`, async (t) => {
    const state = createState(t, { tables: [deeds] });
    await storeInventedScan(state, { catalogue: { tables: [pinnedAt("deeds", "deeds", pinned)] } });
    assert.equal(shown(state), expected);
    state.write("settings", { ...state.settings(), source: "sqlite:y" });
    assert.equal(shown(state), optionsFor("deeds", "lot"));
  });
