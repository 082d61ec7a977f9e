import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf, locatedAs, pinnedAt, tableAt } from "../../../test-kit/sample-catalogue.ts";
import { inheritKnownTables } from "./inherit-known-tables.ts";
import type { KnownTable } from "./known-catalogue.ts";

interface Case {
  readonly pins: readonly KnownTable[];
  /** The tables of the new settings, as `NAME=PATH#ID` with spaces between. */
  readonly chosen: string;
  /** What else the source has. */
  readonly also?: string;
  readonly isRestored?: boolean;
}

/** For each table: the guard's name, what it is called if that differs, and whether it keeps stored rows. */
function inherited({ pins, chosen, also, isRestored }: Case): string {
  const located = chosen.split(" ").map((text) => {
    const [name = "", path = "", id] = text.split(/[=#]/);
    return locatedAs(name, tableAt(path, { id }));
  });
  const listed = [...located.flatMap(({ table }) => table ?? []), ...(also ? [tableAt(also)] : [])];
  return inheritKnownTables(located, { tables: pins }, listed, !isRestored)
    .map(({ settings: { name, called }, knownTable }) => {
      assert.equal(knownTable?.name ?? name, name);
      return `${name}${called ? ` called ${called}` : ""}${knownTable ? "" : " (new)"}`;
    })
    .join(", ");
}

const deeds = pinnedAt("deeds", "public.deeds", { id: "1" });
const other = columnsOf("other");
const released = (name: string): KnownTable => ({ name, columns: other });

for (const [what, input, expected] of [
  ["the same table continues", { pins: [deeds], chosen: "deeds=public.deeds#1" }, "deeds"],
  ["another table is new", { pins: [deeds], chosen: "liens=public.liens#2" }, "liens (new)"],
  [
    "a table continues if it is named with its schema",
    { pins: [deeds], chosen: "public.deeds=public.deeds#2" },
    "deeds called public.deeds",
  ],
  ["a table continues in another spelling", { pins: [deeds], chosen: "DEEDS=public.deeds#2" }, "deeds"],
  [
    "a table outside the default schema is called by its path",
    { pins: [pinnedAt("deeds", "a.deeds")], chosen: "DEEDS=a.deeds" },
    "deeds called a.deeds",
  ],
  ["a renamed table continues by its id", { pins: [deeds], chosen: "titles=a.titles#1" }, "deeds called titles"],
  ["ids say nothing after a restore", { pins: [deeds], chosen: "x=public.x#1", isRestored: true }, "x (new)"],
  ["a table of the same name continues", { pins: [deeds], chosen: "deeds=a.deeds#2" }, "deeds"],
  [
    "the place decides before the id",
    { pins: [deeds], chosen: "old=public.old#1 public.deeds=public.deeds#2" },
    "old (new), deeds called public.deeds",
  ],
  [
    "a table continues only one other",
    { pins: [deeds, pinnedAt("liens", "public.liens", { id: "2" })], chosen: "deeds=public.deeds#2" },
    "deeds",
  ],
  [
    "a table that is named twice continues under the name that it had",
    { pins: [deeds], chosen: "public.deeds=public.deeds#1 deeds=public.deeds#1" },
    "public.deeds (new), deeds",
  ],
  [
    "a new table does not get the rows of one whose name it took",
    { pins: [{ ...deeds, at: tableAt("public.x") }, released("deeds+")], chosen: "deeds=public.deeds#2 x=public.x#1" },
    "deeds++ called deeds (new), deeds called x",
  ],
  [
    "two such tables get different names",
    { pins: [pinnedAt("a", "x"), pinnedAt("a+", "y")], chosen: "a=a a+=a+ x=x y=y" },
    "a++ called a (new), a+++ called a+ (new), a called x, a+ called y",
  ],
  ["a pin of an earlier version continues by its path", { pins: [released("a.x")], chosen: "x=a.x" }, "a.x called x"],
  ["it does so by its bare name too", { pins: [released("x")], chosen: "a.x=a.x" }, "x called a.x"],
  ["a newer pin does not", { pins: [pinnedAt("x", "b.x")], chosen: "a.x=a.x", also: "b.x" }, "a.x (new)"],
  ["without ids, a table like one that is gone continues it", { pins: [pinnedAt("x")], chosen: "y=y" }, "x called y"],
  ["it does not if that one is still there", { pins: [pinnedAt("x")], chosen: "y=y", also: "x" }, "y (new)"],
  ["nor if it continues another", { pins: [pinnedAt("x"), pinnedAt("y")], chosen: "y=y" }, "y"],
  ["nor if that one's place is unknown", { pins: [pinnedAt("x", "x", { at: undefined })], chosen: "y=y" }, "y (new)"],
] satisfies [string, Case, string][])
  test(`under new settings ${what}`, () => assert.equal(inherited(input), expected));
