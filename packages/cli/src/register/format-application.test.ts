// Tests the description of an application that a person reads before signing it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url } from "@attestry/core";
import { type Change, hashOfValue, nameFieldOf } from "@attestry/core/register";
import { describeAwaitedApprovers, describeNameAccess, formatApplication } from "./format-application.ts";

test("missing approvers are described by their names and roles", () => {
  const [owner, buyer] = ["a".repeat(64), "b".repeat(64)];
  const field = nameFieldOf(buyer);
  const salt = new Uint8Array(16);
  const change: Change[] = [
    { verb: "move", from: { party: owner }, to: { party: buyer }, share: [1, 2] },
    { verb: "set", field, digest: hashOfValue(salt, field, "B. Diaz") },
  ];
  const record = { holders: [{ party: owner, share: "1/1", name: "A. Moreau" }], entries: [] };
  assert.equal(
    formatApplication(change, [{ salt: encodeBase64Url(salt), field, value: "B. Diaz" }]).describeMissing({
      as: "taker",
      party: buyer,
    }),
    "B. Diaz (bbbbbbbbbbbbbbbb…), who gains by it",
  );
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
    /^someone else .* the applicant cannot/,
  );
  const byName = `00000000${"a".repeat(56)}`;
  assert.match(
    formatApplication(change, [], record).describeMissing({ as: "losers", party: byName }),
    /has no key yet: withdraw this/,
  );
  const listed = describeAwaitedApprovers([{ as: "losers", party: byName, name: "Kent Bank" }, { as: "officer" }]);
  assert.match(listed.join("\n"), /^awaits Kent Bank, who loses by it, but has no key yet: withdraw .*again$/);
});

test("the notes say what the record has for the keys and entries of a change", () => {
  const [owner, bank] = ["a".repeat(64), "b".repeat(64)];
  const record = {
    holders: [{ party: owner, share: "1/1", name: "A. Moreau" }],
    entries: [{ id: "2.0", kind: "mortgage", party: bank, name: "Kent Bank" }],
  };
  const change: Change[] = [
    { verb: "open", record: "1b", holders: [{ party: owner, share: [1, 1] }], parcels: [{ number: "P2", area: 260 }] },
    { verb: "set", ranks: ["2.0", "1.1"] },
  ];
  assert.deepEqual(formatApplication(change, [], record).notes, [
    "entry 2.0 is the mortgage of bbbbbbbbbbbbbbbb…",
    'aaaaaaaaaaaaaaaa… is the holder "A. Moreau"',
    `bbbbbbbbbbbbbbbb… is the mortgage's holder "Kent Bank"`,
  ]);
});

test("a note says why a party is shown only by its key, even to a reader who may see all names", () => {
  const { hasUnnamedParty } = formatApplication([{ verb: "add", kind: "entitled", party: "a".repeat(64) }]);
  assert.match(describeNameAccess({ nameAccess: "all" }, hasUnnamedParty).join(), /has no name to show you/);
  assert.deepEqual(describeNameAccess({ nameAccess: "all" }, false), []);
});
