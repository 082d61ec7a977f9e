// Tests the description of an application that a person reads before signing it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url } from "@attestry/core";
import { type Change, hashOfValue, nameFieldOf } from "@attestry/core/register";
import { describeAwaitedApprovers, describeNameAccess, formatApplication } from "./format-application.ts";

test("people are called by their names, and a name that does not match its hash is not shown", () => {
  const [owner, buyer] = ["a".repeat(64), "b".repeat(64)];
  const field = nameFieldOf(buyer);
  const salt = new Uint8Array(16);
  const change: Change[] = [
    { verb: "move", from: { party: owner }, to: { party: buyer }, share: [1, 2] },
    { verb: "set", field, digest: hashOfValue(salt, field, "B. Diaz") },
  ];
  const record = { holders: [{ party: owner, share: "1/1", name: "A. Moreau" }], entries: [] };
  const lines = (value: string): readonly string[] =>
    formatApplication(change, [{ salt: encodeBase64Url(salt), field, value }], record).changes;
  assert.equal(lines("B. Diaz")[0], "moves 1/2 from A. Moreau (aaaaaaaaaaaaaaaa…) to B. Diaz (bbbbbbbbbbbbbbbb…)");
  assert.deepEqual(lines("C. Other"), [`moves 1/2 from A. Moreau (aaaaaaaaaaaaaaaa…) to ${buyer}`, "sets the name"]);
  assert.equal(
    formatApplication(change, [], record).describeMissing({ as: "losers", party: owner }).split("…), ")[1],
    "who loses by it",
  );
  const [clerk, officer, senior] = [{ as: "clerk" }, { as: "officer" }, { as: "senior" }];
  const { areAlternatives } = formatApplication([], [], undefined, [["clerk", "officer"], ["senior"]]);
  assert.deepEqual(
    [areAlternatives(officer, clerk), areAlternatives(senior, officer), areAlternatives(clerk, undefined)],
    [true, false, false],
  );
  assert.match(
    formatApplication([], [], undefined, [], ["officer"]).describeMissing(officer),
    /^somebody else .* the applicant cannot/,
  );
  const byName = `00000000${"a".repeat(56)}`;
  assert.match(
    formatApplication(change, [], record).describeMissing({ as: "losers", party: byName }),
    /has no key yet: withdraw this/,
  );
  const listed = describeAwaitedApprovers([{ as: "losers", party: byName, name: "Kent Bank" }, { as: "officer" }]);
  assert.match(listed.join("\n"), /^awaits Kent Bank, who loses by it, but has no key yet: withdraw .*again$/);
});

test("a split says who gets each part, and a new order of charges says which comes first", () => {
  const [owner, bank] = ["a".repeat(64), "b".repeat(64)];
  const record = {
    holders: [{ party: owner, share: "1/1", name: "A. Moreau" }],
    entries: [{ id: "2.0", kind: "mortgage", party: bank, name: "Kent Bank" }],
  };
  const change: Change[] = [
    { verb: "open", record: "1b", holders: [{ party: owner, share: [1, 1] }], parcels: [{ number: "P2", area: 260 }] },
    { verb: "set", ranks: ["2.0", "1.1"] },
  ];
  assert.deepEqual(formatApplication(change, [], record).changes, [
    "opens 1b; parcel P2 of 260 m²; A. Moreau (aaaaaaaaaaaaaaaa…) holds 1/1",
    "changes the order of the charges to: the mortgage 2.0 of Kent Bank (bbbbbbbbbbbbbbbb…); entry 1.1",
  ]);
});

test("a note says why a party is shown only by its key, even to a reader who may see all names", () => {
  const { changes } = formatApplication([{ verb: "add", kind: "entitled", party: "a".repeat(64) }]);
  assert.match(describeNameAccess({ nameAccess: "all" }, changes).join(), /has no name to show you/);
  assert.deepEqual(describeNameAccess({ nameAccess: "all" }, ["sets name: Ana"]), []);
});
