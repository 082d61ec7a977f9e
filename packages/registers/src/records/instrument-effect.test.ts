// The two plain cases that an index can decide, and the many that it cannot.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decideEffect, type IndexedInstrument } from "./instrument-effect.ts";

const [owner, bank, trust] = ["WREN, OTTO A", "FIRST BANK NA", "LARK TRUST CO"];

/** Names are separated by "/", and "?" is a hidden one. */
function paper(number: string, kind: string, grantors: string, grantees: string, refers: string[], parcels = "") {
  const lines = Object.entries({ grantor: grantors, grantee: grantees, parcel: parcels }).flatMap(([role, names]) =>
    names.split("/").flatMap((name) => (name === "" ? [] : { role, name: name === "?" ? undefined : name })),
  );
  return { number, kind, lines, refers } satisfies IndexedInstrument;
}

const mortgage = paper("1", "mortgage", owner, bank, [], "12-345");
const assignment = paper("2", "assignment", bank, trust, ["1"]);
const releaseBy = (giver: string, refers = ["1"]) => paper("5", "release", giver, owner, refers);
const release = releaseBy(bank);
const other = (number: string, ...refers: string[]) => paper(number, "other", bank, owner, refers);
const dated = { ...mortgage, recorded: "2001-01-06T09:30:00-06:00" };
const lentBy = (lender: string) => paper("1", "mortgage", owner, lender, []);
const ofTwoLots = paper("1", "mortgage", owner, bank, [], "77-1/77-2");
const ofTwoLenders = paper("1", "mortgage", owner, `${bank}/${trust}`, []);

const cases: Record<string, [expected: string, later: IndexedInstrument[], instrument?: IndexedInstrument]> = {
  "nothing refers to it": ["continues", []],
  "an assignment and a partial release": [
    "continues",
    [assignment, paper("3", "partial-release", trust, owner, ["1"])],
  ],
  "the lender's release": ["5", [release]],
  "the lender's release, spelled otherwise": ["5", [releaseBy("First Bank, N.A.")]],
  "a release to a later owner of the parcel": ["5", [paper("5", "release", bank, "OAK, BEN", ["1"], "12-345")]],
  "a release that names only its giver": ["5", [paper("5", "release", bank, "", ["1"])]],
  "a release of a shielded borrower": ["5", [paper("5", "release", bank, "?", ["1"])]],
  "the assignee's release": ["5", [assignment, releaseBy(trust, ["1", "2"])]],
  "a second assignee's release": [
    "5",
    [assignment, paper("3", "assignment", trust, "ELM LLC", ["2"]), releaseBy("ELM LLC")],
  ],
  "a release that is older than the mortgage": ["unclear", [{ ...release, recorded: "2001-01-05" }], dated],
  "a release of the mortgage's own day": ["5", [{ ...release, recorded: "2001-01-06" }], dated],
  "a release after a modification": ["5", [other("2", "1"), release]],
  "a release that was recorded twice": ["5", [release, { ...release, number: "6" }]],
  "releases by both lenders": ["6", [release, { ...releaseBy(trust), number: "6" }], ofTwoLenders],
  "a release by one of two lenders": ["unclear", [release], ofTwoLenders],
  "a revocation": ["unclear", [other("2", "1")], paper("1", "other", owner, "WREN, IDA", [])],
  "a foreclosure deed": ["unclear", [paper("2", "deed", "SHERIFF", bank, ["1"])]],
  "a re-recording": ["unclear", [paper("2", "mortgage", owner, bank, ["1"])]],
  "a stranger's release, by a mistyped number": ["unclear", [paper("5", "release", trust, "OAK, BEN", ["1"])]],
  "the same bank's release of another loan": ["unclear", [paper("5", "release", bank, "OAK, BEN", ["1"], "77-1")]],
  "the same bank's release of the borrower's other lot": [
    "unclear",
    [paper("5", "release", bank, owner, ["1"], "77-1")],
  ],
  "a release of one of two lots": ["unclear", [paper("5", "release", bank, owner, ["1"], "77-1")], ofTwoLots],
  "a release of the lot that a partial release has left": [
    "5",
    [paper("3", "partial-release", bank, owner, ["1"], "77-1"), paper("5", "release", bank, owner, ["1"], "77-2")],
    ofTwoLots,
  ],
  "a release of one lot, after a stranger's of the other": [
    "unclear",
    [paper("3", "partial-release", trust, owner, ["1"], "77-1"), paper("5", "release", bank, owner, ["1"], "77-2")],
    ofTwoLots,
  ],
  "a release of both lots": ["5", [paper("5", "release", bank, owner, ["1"], "77-2/77-1")], ofTwoLots],
  "a release by the lender's next fund": ["unclear", [releaseBy("ELM FUND II LLC")], lentBy("ELM FUND LLC")],
  "the borrower's own release": ["unclear", [releaseBy(owner)]],
  "a son's release of his father's loan to him": [
    "unclear",
    [releaseBy("OAK, BEN JR")],
    paper("1", "mortgage", "OAK, BEN JR", "OAK, BEN SR", []),
  ],
  "a bank with a longer name": ["unclear", [releaseBy("FIRST BANK OF KENT")]],
  "the lender's release after it has assigned": ["unclear", [assignment, release]],
  "a release by whoever assigned it to himself": [
    "unclear",
    [paper("2", "assignment", trust, trust, ["1"]), releaseBy(trust)],
  ],
  "the lender's release after it has assigned under a shorter name": [
    "unclear",
    [paper("2", "assignment", "FIRST BK", trust, ["1"]), release],
  ],
  "the assignee's release after the assignment was recorded again": [
    "5",
    [assignment, { ...assignment, number: "3" }, releaseBy(trust)],
  ],
  "a release by the lender's son": ["unclear", [releaseBy("OAK, BEN JR")], lentBy("OAK, BEN SR")],
  "a release by the lender's sister fund": ["unclear", [releaseBy("ELM FUND III LLC")], lentBy("ELM FUND II LLC")],
  "a release that leaves out the lender's generation": ["5", [releaseBy("OAK, BEN")], lentBy("OAK, BEN SR")],
  "a release that writes out the generation": ["5", [releaseBy("OAK, BEN SENIOR")], lentBy("OAK, BEN SR")],
  "a release after an assignment with a hidden name": [
    "unclear",
    [paper("2", "assignment", "?", trust, ["1"]), release],
  ],
  "a release after a disputed assignment": ["unclear", [assignment, other("3", "2"), releaseBy(trust)]],
  "a release that names only the assignment": ["unclear", [assignment, releaseBy(trust, ["2"])]],
  "a rescission that names the release": ["unclear", [release, other("6", "5")]],
  "a rescission that names the mortgage": ["unclear", [release, other("6", "1")]],
  "a rescission that is filed as a release": ["unclear", [release, { ...releaseBy(bank, ["1", "5"]), number: "6" }]],
  "a rescission among an old index's releases": ["unclear", [{ ...release, oldKind: "RESCISSION OF SATISFACTION" }]],
  "a partial release among them": ["unclear", [{ ...release, oldKind: "PART REL" }]],
  ...Object.fromEntries(
    ["PT REL", "PRT REL", "PARTL REL", "P/REL", "PARTIALRELEASE"].map((oldKind) => [
      `a partial release that is written ${oldKind}`,
      ["unclear", [{ ...release, oldKind }]],
    ]),
  ),
  "a department's release among them": ["5", [{ ...release, oldKind: "DEPT OF REVENUE REL BY THIRD PARTY" }]],
  "a kind that only sounds like a release": ["unclear", [{ ...release, kind: "notice-of-intent-to-release" }]],
  "a leasehold mortgage's release that cites the lease": [
    "unclear",
    [release],
    paper("1", "lease", "ELM LLC", owner, []),
  ],
  "a release that cites its giver's deed": ["unclear", [release], { ...mortgage, kind: "deed" }],
  "a release of a mortgage whose lender is hidden": ["unclear", [release], paper("1", "mortgage", owner, "?", [])],
};

for (const [name, [expected, later, instrument = mortgage]] of Object.entries(cases))
  test(`${name}: ${expected}`, () => {
    const effect = decideEffect(instrument, later);
    assert.equal(effect.state === "released" ? effect.release : effect.state, expected);
  });
