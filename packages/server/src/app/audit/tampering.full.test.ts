// Changes each database file of a notary in at least ten ways, one at a time, and checks that the audit reports each
// change.
import assert from "node:assert/strict";
import { globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  deleted,
  ofFile,
  pageOverwritten,
  type Tampering,
  testTamperings,
  trigger,
} from "../../../test-kit/tampering.ts";
import { usedNotary } from "../../../test-kit/used-notary.ts";

const tamperings: Readonly<Record<string, readonly Tampering[]>> = {
  "log.db": [
    ["UPDATE entry SET entry = zeroblob(90) WHERE idx = 2", /Entry 2 is not the one that was registered/],
    ["UPDATE entry SET entry = (SELECT entry FROM entry WHERE idx = 3) WHERE idx = 2", /Entry 2 .* it is entry 3/],
    ["DELETE FROM entry WHERE idx = 2", /Entry 2 is missing/],
    ["INSERT INTO entry VALUES (999, x'00')", /Entry 999 is beyond/],
    ["UPDATE tile SET hashes = zeroblob(length(hashes))", /leaf hash of entry 0 in its tile/],
    ["UPDATE head SET time = time - 86400 WHERE size = 1", /signature of the head of size 1 is not valid/],
    ["DELETE FROM head WHERE size = 1", /head of size 1, .* is missing/],
    [
      "DELETE FROM head WHERE size = 1; UPDATE head SET previous_size = 0 WHERE previous_size = 1",
      /Heads are missing \(1\) among those of the entries from 0 to/,
    ],
    ["DELETE FROM head WHERE size = (SELECT max(size) FROM head)", /The log had \d+ entries and now has/],
    ["DELETE FROM look_up WHERE idx = 2", /look-up row of entry 2 .* is missing/],
    ["UPDATE seen SET idx = 3 WHERE idx = 2", /duplicate of entry 2 names entry 3/],
    ["UPDATE log SET note = x'00'", /checkpoint that is served is not valid/],
    ["INSERT INTO cosigned VALUES (999, x'00')", /cosigned checkpoint of size 999, but no head/],
    trigger("log.db", "look_up"),
  ],
  "issuers.db": [
    [
      "INSERT INTO issuers VALUES (99, 'AAAA', 'root', 'fraud', x'00', 1, NULL, NULL, NULL)",
      /fraud .* no administrator enrolled/,
    ],
    ["DELETE FROM issuers WHERE issuer = 'clerk'", /issuer clerk is missing from issuers\.db/],
    ["UPDATE issuers SET issuer = 'judge' WHERE issuer = 'clerk'", /clerk .* edited: name is "judge", not "clerk"/],
    ["UPDATE issuers SET material = (SELECT material FROM issuers WHERE issuer = 'former')", /clerk .* edited: key is/],
    ["UPDATE issuers SET added_at = 1 WHERE issuer = 'clerk'", /clerk .* edited: addedAt is 1970-/],
    ["UPDATE issuers SET kind = 'root' WHERE issuer = 'clerk'", /clerk .* edited: kind is "root", not "key"/],
    ["UPDATE issuers SET revoked_at = NULL, reason = NULL", /former .* edited: revoked is none, not 2/],
    ["UPDATE issuers SET revoked_at = revoked_at + 86400", /former .* edited: revoked is 2\S+, not 2/],
    ["UPDATE issuers SET reason = 'retired' WHERE issuer = 'former'", /former .* edited: reason is "retired", not "/],
    [
      "UPDATE issuers SET revoked_at = 1, reason = 'x' WHERE issuer = 'clerk'",
      /clerk .* edited: revoked is 1970-\S+, not none/,
    ],
    [deleted, /issuers\.db, .* is missing/],
    [pageOverwritten, /issuers\.db is damaged/],
    ...ofFile("issuers.db", "chains"),
  ],
  "access.db": [
    [
      "INSERT INTO credentials VALUES (9, 'A', 'token', '1', 'friend', 'reader', 1, NULL, NULL, NULL)",
      /"friend" .* no administrator created/,
    ],
    ["DELETE FROM credentials WHERE name = 'clerk'", /"clerk" is missing/],
    ["UPDATE credentials SET roles = 'administrator'", /"clerk" .* edited: roles/],
    ["UPDATE credentials SET key = '1' WHERE name = 'clerk'", /"clerk" .* edited: secret/],
    ["DELETE FROM credentials WHERE name = 'former'", /"former" is missing/],
    ["UPDATE credentials SET key = '1' WHERE name = 'former'", /"former" .* edited: secret/],
    ["UPDATE credentials SET name = 'judge' WHERE name = 'clerk'", /"clerk" .* edited: name is "judge"/],
    ["UPDATE credentials SET expires_at = 4000000000", /"clerk" .* edited: expiry/],
    ["UPDATE credentials SET expires_at = 9000000000000000", /"clerk" .* edited: expiry/],
    ["UPDATE credentials SET revoked_at = NULL", /"former" .* edited: revoked is none/],
    ["UPDATE credentials SET added_at = 1", /"clerk" .* edited: time of creation/],
    [
      "INSERT INTO sessions VALUES ('1', 'friend', 'administrator', NULL, 1, 1, NULL, NULL)",
      /session of "friend" was inserted/,
    ],
    ["INSERT INTO invitations VALUES ('1', 'cam', 'ana', 'local', 1, NULL)", /code of "cam" was inserted/],
    ["UPDATE actions SET event = x'00' WHERE sequence = 1", /action .* differs from the one in access\.db/],
    ["DELETE FROM actions WHERE sequence = 1", /action .* is missing from access\.db/],
    ["INSERT INTO actions SELECT 99, x'00', entry_index FROM actions LIMIT 1", /action of entry \d+ was inserted/],
    ["INSERT INTO actions VALUES (99, x'00', 999)", /action of entry 999 was inserted/],
    [deleted, /access\.db is missing/],
    [pageOverwritten, /access\.db is damaged/],
    ...ofFile("access.db", "credentials"),
  ],
  "anchors.db": [
    ["UPDATE anchor SET root_hash = zeroblob(32)", /anchor of size \d+ .* has another root hash/],
    ["UPDATE anchor SET size = 999 WHERE rowid = 1", /anchor of size 999 .* matches no head/],
    ["UPDATE anchor SET block_time = block_time - 86400", /block is not the recorded one/],
    ["UPDATE anchor SET block_id = '00'", /block is not the recorded one/],
    ["UPDATE anchor SET proof = NULL", /There is no proof/],
    ["UPDATE anchor SET proof = (SELECT proof FROM anchor WHERE rowid = 1)", /anchor of size \d+ .* is not valid/],
    ["UPDATE anchor SET ledger = 'chain 1 0x00'", /but recorded for chain 1 /],
    ["UPDATE anchor SET kind = 'authority'", /anchor of size \d+ .* is not valid/],
    [pageOverwritten, /anchors\.db is damaged/],
    ...ofFile("anchors.db", "anchor"),
  ],
  "vault.db": [
    ["UPDATE vault_object SET retain_until = 1", /edited: retainUntil is 1,/],
    ["UPDATE vault_object SET record_class = 'scrap'", /edited: recordClass is "scrap"/],
    ["UPDATE vault_object SET subject = 'other'", /edited: subject is "other"/],
    ["UPDATE vault_object SET content_hash = lower(hex(zeroblob(32)))", /edited: contentHash is "0+",/],
    ["UPDATE vault_object SET state = 'erased', erased_at = 1", /edited: state is "erased"/],
    [`UPDATE vault_object SET holds = '["case 1"]'`, /edited: holds is/],
    ["DELETE FROM vault_object WHERE rowid = 1", /\(deed of clerk\) is missing/],
    ["INSERT INTO vault_label VALUES ('a', 'file', x'00')", /label a belongs to no object/],
    ["INSERT INTO vault_custody VALUES ('a', 0, x'00', x'00', NULL)", /the notary did not record it/],
    ["UPDATE vault_custody SET event = x'00' WHERE rowid = 1", /event 0 .* does not have the hash/],
    ["UPDATE vault_custody SET entry_index = 1 WHERE rowid = 1", /event 0 .* edited: entryIndex is 1, not/],
    ["DELETE FROM vault_custody WHERE rowid = 1", /custody event of deed of clerk .* is missing/],
    [deleted, /catalogue is missing/],
    [pageOverwritten, /catalogue is damaged/],
    ...ofFile("vault.db", "vault_custody"),
  ],
  "registers.db": [
    [
      "UPDATE records SET state = json_set(state, '$.version', 9) WHERE record = 'T-1'",
      /T-1 .* was changed outside Attestry. What differs: version\./,
    ],
    ["INSERT INTO records SELECT register, 'T-9', state FROM records LIMIT 1", /T-9 .* has no steps/],
    ["DELETE FROM records WHERE record = 'T-1'", /has steps of record T-1 .* but not the record/],
    ["DELETE FROM records WHERE record = 'T-1'; DELETE FROM touched WHERE record = 'T-1'", /record T-1 .* is missing/],
    [
      "UPDATE records SET state = 'no JSON' WHERE record = 'T-1'",
      /T-1 .* was changed outside Attestry. What differs: content\./,
    ],
    ["UPDATE steps SET step = x'00' WHERE rowid = 2", /of entry \d+ .* does not have the hash in the log/],
    ["DELETE FROM steps WHERE rowid = 2", /of entry \d+ .* is missing from registers\.db/],
    ["INSERT INTO steps SELECT register, 99, step, 999 FROM steps LIMIT 1", /step of entry 999 was inserted/],
    ["UPDATE rules SET text = '{}'", /of entry \d+ .* does not have the hash in the log/],
    ["DELETE FROM rules", /of entry \d+ .* is missing from registers\.db/],
    ["UPDATE rules SET register = 'other'", /rule file .* was edited: register is "other", not "land"/],
    ["DELETE FROM touched WHERE record = 'T-1'", /T-1 .* has no steps/],
    ["DELETE FROM found_by WHERE record = 'T-1'", /found_by for record T-1 .* is missing/],
    ["UPDATE secrets_key SET wrapped = x'00'", /registers\.keyring lacks the key/],
    [deleted, /No registers are in registers\.db/],
    [pageOverwritten, /registers\.db is damaged/],
    ...ofFile("registers.db", "records"),
  ],
};

test("the audit names each kind of tampering in each database file", async (t) => {
  const data = await usedNotary(t);
  rmSync(join(data, "map.db")); // the map is checked whenever it is read, and is rebuilt from the log
  assert.deepEqual(globSync("**/*.db", { cwd: data }).sort(), Object.keys(tamperings).sort());
  rmSync(join(data, "keys/vault.passphrase")); // an auditor needs no secret to detect these changes
  await testTamperings(t, data, tamperings);
});
