import assert from "node:assert/strict";
import { test } from "node:test";
import { parseName } from "./compare-names.ts";
import { nameKeysOf } from "./name-keys.ts";
import { matchParcel, parcelKeysOf } from "./parcel-numbers.ts";

const linesByParcel = {
  "P-1003": {
    same: ["P-1003", "p1003", "P 001003"],
    loose: ["1003", "01003", "Parcel 1003", "Parcel No. P-1003", "APN: 1003", "PIN1003"],
    none: ["103", "10030", "1003-1", "1003A", "Q-1003", "Lot 1003", "P", ""],
  },
  "1003": { same: ["001003"], loose: ["P-1003"], none: ["A-1003", "1300"] },
  "R-14-203": { same: ["r 014 203"], loose: ["14-203", "R14203", "Parcel R-14-203"], none: ["S-14-203", "R-142-03"] },
  "07-041-120": { same: ["7-41-120", "07 041 120"], loose: ["07041120"], none: ["7-41-12", "41-7-120", "07-041"] },
  Commons: { same: ["COMMONS"], loose: [], none: ["Commons 2"] },
};

for (const [parcel, linesByMatch] of Object.entries(linesByParcel))
  test(`the lines that name the parcel ${parcel}, and their keys`, () => {
    for (const [match, lines] of Object.entries(linesByMatch))
      for (const line of lines) {
        assert.equal(matchParcel(parcel, line) ?? "none", match, line);
        const keys = nameKeysOf(line, parseName(line));
        assert.ok(match === "none" || parcelKeysOf(parcel).some((key) => keys.has(key)), `no key for ${line}`);
      }
  });
