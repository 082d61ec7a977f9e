import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeMessage } from "../../../test-kit/scripted-postgres.ts";
import { encodeLsn, parseLsn, parseReplicationMessage, parseSnapshotVisibility } from "./pgoutput.ts";

const tuple = (text: string) => ["\0\x01t", text.length, text];

for (const [what, parts, message] of [
  ["a transaction's start", ["B", 500n, 1n, 77], { kind: "begin", commitLsn: 500n, xid: 77 }],
  [
    "a table's columns",
    ["R", 5, "public\0deeds\0d\0\x02", "\x01id\0", 23, 0, "\0owner\0", 25, 0],
    { kind: "relation", relationId: 5, columns: ["id", "owner"] },
  ],
  ["an insert", ["I", 5, "N", ...tuple("1")], { kind: "row", relationId: 5, after: ["1"] }],
  ["an update", ["U", 5, "N", ...tuple("1")], { kind: "row", relationId: 5, after: ["1"] }],
  [
    "an update of the key",
    ["U", 5, "K", ...tuple("1"), "N", ...tuple("2")],
    { kind: "row", relationId: 5, before: ["1"], after: ["2"] },
  ],
  ["a delete", ["D", 5, "K", ...tuple("1")], { kind: "row", relationId: 5, before: ["1"] }],
  [
    "null, unsent, empty and binary values",
    ["I", 5, "N\0\x04nut", 0, "t", 1, "\xff"],
    { kind: "row", relationId: 5, after: [null, undefined, "", "\\xff"] },
  ],
  ["the truncation of two tables", ["T", 2, "\0", 5, 6], { kind: "truncate", relationIds: [5, 6] }],
] as const)
  test(`reads ${what}, and refuses it if its last byte is missing`, () => {
    const bytes = encodeMessage(...parts);
    assert.deepEqual(parseReplicationMessage(bytes), message);
    assert.throws(() => parseReplicationMessage(bytes.subarray(0, -1)), {
      code: "UNAVAILABLE_STORAGE",
      message: /cut off/,
    });
  });

test("skips messages that say nothing about rows", () => {
  for (const type of ["C", "O", "Y", ""]) assert.equal(parseReplicationMessage(encodeMessage(type)), undefined);
});

test("a position keeps both of its halves", () => {
  assert.equal(parseLsn("1A/16B3748"), 0x1a016b3748n);
  assert.equal(encodeLsn(0x1a016b3748n), "1A/16B3748");
});

test("a snapshot shows the transactions that had ended, also where their ids wrap around", () => {
  const visible = (snapshot: string, xids: number[]): number[] =>
    xids.filter(parseSnapshotVisibility(snapshot).isVisible);
  assert.deepEqual(visible("10:14:10,12", [9, 10, 11, 12, 13, 14, 15]), [9, 11, 13]);
  assert.deepEqual(visible("10:10:", [0, 9, 10]), [0, 9]);
  const epoch = 2 ** 32;
  assert.deepEqual(visible(`${epoch - 1}:${epoch + 6}:${epoch + 4}`, [epoch - 2, 4, 5, 6]), [epoch - 2, 5]);
});
