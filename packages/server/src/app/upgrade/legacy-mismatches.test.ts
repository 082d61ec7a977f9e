import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { describeStoredItem, toAlarmItem } from "../../../../notary/src/log/map/stored-item.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { readSavedAlarms } from "../alarms/saved-alarms.ts";

/** What released versions wrote, then its kind, its category in the HTTP API, and its id. */
type Released = readonly (readonly [string, string, string, string?])[];

const inRegister: Released = [
  ["record 4 b", "record", "record", "4 b"],
  ["the history of record 4", "history", "record", "4"],
  ["a name or value of record 4", "record-value", "record", "4"],
  ["a name or value of application 4", "application-value", "application", "4"],
  ["the list of records", "records", "other"],
  ["the titles of parcel 4", "titles", "parcel", "4"],
  ["application 4", "application", "application", "4"],
  ["the objections to application 4", "objections", "application", "4"],
  ["the alerts about application 4", "alerts", "application", "4"],
  ["the applications on record 4", "line", "record", "4"],
  ["the applications for parcel 4", "claims", "parcel", "4"],
  ["order 4", "order", "order", "4"],
  ["the orders on record 4", "orders", "record", "4"],
  ["the rules", "rules", "rules"],
  ["the proposed rules", "proposals", "rules"],
  ["the erasures of record 4", "erasures", "record", "4"],
  ["the extracts of record 4", "extracts", "record", "4"],
  ["the subscription 4", "subscription", "subscription", "4"],
  ["the subscriptions to record 4", "followers", "subscription", "4"],
  ["the subscriptions to all events", "followers", "subscription"],
];

const elsewhere: Released = [
  ["a subscription to alerts", "subscription", "subscription"],
  ["a name or value of a register", "value", "other"],
  ["the secret of the registers' facts", "blinding", "other"],
  ["the rows of entry 4", "rows", "entry", "4"],
  ["the stored record 4f", "object", "object", "4f"],
  ["the label 4f", "label", "object", "4f"],
  ["the upload 4f", "upload", "upload", "4f"],
  ['the custody events of "a \\"b\\""', "custody", "object", 'a "b"'],
  ['the record class "deeds"', "class", "class", "deeds"],
  ["the action of entry 4", "action", "entry", "4"],
  ["the issuer 4f", "issuer", "issuer", "4f"],
  ['the token "clerk"', "token", "token", "clerk"],
  ['the certificate "clerk"', "certificate", "token", "clerk"],
  ["a token that no administrator created", "token", "token"],
  ["a session", "session", "session"],
  ["an enrollment code", "code", "code"],
  ["entry 4", "entry", "entry", "4"],
  ["the certificate chain 4f", "chain", "issuer", "4f"],
  ["the anchor of size 4 on the ledger on site", "anchor", "anchor", "4"],
  ["the search index", "search-index", "index"],
  ["the index of files' hashes", "digest-index", "index"],
  ["the map of current state", "map", "index"],
  ["a note that the notaries share", "note", "other"],
  ["something else", "other", "other", "something else"],
];

test("every mismatch in a released alarms.json gets its codes, and keeps its words", (t) => {
  const folder = dataFolder(temporaryFolder(t));
  for (const [released, register] of [[inRegister, "land"], [elsewhere]] as const) {
    const words = released.map(([what]) => (register ? `${what} of the register "${register}"` : what));
    const saved = words.map((what) => ({ part: "any", what, time: 1 }));
    writeFileSync(folder.alarms, JSON.stringify({ mismatches: saved, toldAudits: [] }));
    const { mismatches } = readSavedAlarms(folder);
    assert.deepEqual(mismatches.map(describeStoredItem), words);
    assert.deepEqual(
      mismatches.map((one) => [one.kind, toAlarmItem(one).kind, one.id, one.register]),
      released.map(([, kind, category, id]) => [kind, category, id, register]),
    );
  }
});
