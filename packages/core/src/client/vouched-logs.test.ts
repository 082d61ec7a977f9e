import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "../bytes.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { emptyTrust, type TrustedLog } from "../trust/trust-file.ts";
import type { ConnectResult } from "./check-notary.ts";
import { chooseLogs } from "./vouched-logs.ts";

function generation(origin: string, keys: string, more: Partial<TrustedLog> = {}): TrustedLog {
  const verifierKeys = [{ publicKey: { bytes: encodeUtf8(`checkpoints ${keys}`) } }];
  return { origin, basis: keys, verifierKeys, receiptKeys: [encodeUtf8(keys)], ...more } as unknown as TrustedLog;
}

/** The generations of other pinned logs that count at the named notary of the log `county`. */
function listOthers(...logs: TrustedLog[]) {
  const reached = { status: { origin: "county" } } as ConnectResult;
  const notary = { reached, isTrusted: true, trust: { ...emptyTrust, logs }, warnings: [] };
  const options = { pins: { list: () => [], add() {} }, isNotaryNamed: true };
  return chooseLogs({} as ProofFile, [], notary, options).logs.filter(({ origin }) => origin !== "county");
}

test("a log with only the county's receipt key, or only its checkpoint keys, is no predecessor", () => {
  const county = generation("county", "a");
  assert.deepEqual(listOthers(county, generation("other", "b", { receiptKeys: county.receiptKeys })), []);
  assert.deepEqual(listOthers(county, generation("other", "b", { verifierKeys: county.verifierKeys })), []);
});

test("keys in use vouch for a predecessor's earlier and later generations", () => {
  const predecessor = ["a", "b", "c"].map((keys) => generation("old", keys));
  assert.equal(listOthers(generation("county", "b"), ...predecessor).length, 3);
});

test("a thief of the county's old keys gains nothing by another log's name, or by a key change there", () => {
  const limits = { lastSize: 5, stolenSince: 1000 };
  const county = [generation("county", "a", limits), generation("county", "b")];
  const thief = [generation("thief", "a", { lastSize: 9 }), generation("thief", "z")];
  assert.deepEqual(listOthers(...county, ...thief), [generation("thief", "a", limits)]);
});
