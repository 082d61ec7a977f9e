// What the search does in registers other than a recorder's.
import assert from "node:assert/strict";
import { hkdfSync, randomBytes } from "node:crypto";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { areAlike, comparisonKeysOf } from "../fields/duplicate-fields.ts";
import { createValueCipher } from "../store/secrets/value-cipher.ts";

test("the public finds and browses by a field that is public and searched, and by no other", async (t) => {
  const { url, token } = await startTestServer(t);
  const [admin, anybody] = [createRegisterClient({ url, token }), createRegisterClient({ url })];
  const { rules = "", profile = "" } = (await admin.templates()).find(({ name }) => name === "licenses") ?? {};
  const searchedProfile = JSON.parse(profile);
  searchedProfile.fields.contact.search = true;
  await admin.proposeRules("licenses", rules, JSON.stringify(searchedProfile));
  const fields = {
    name: "Mc Gee's Cafe, L.L.C.",
    premises: "Lot 2, Block 7",
    contact: "Ada Quill",
    "valid-until": "2099-01-01",
  };
  await admin.importRecords("licenses", { records: [{ number: "L1", holders: [], fields }] });
  await admin.importRecords("births", { records: [{ number: "B1", holders: [], fields: { name: "Ana Diaz" } }] });

  const counts = { "McGees Cafe Inc": [1, 1], "Lot 2 Blk 7": [1, 1], "Lot 7 Blk 2": [0, 0], Quill: [0, 1] };
  for (const [text, expected] of Object.entries(counts)) {
    const results = await Promise.all([anybody, admin].map((client) => client.search("licenses", text)));
    assert.deepEqual(
      results.map(({ length }) => length),
      expected,
      text,
    );
  }
  assert.deepEqual(await anybody.browseNames("licenses", "A"), { before: [], after: [fields.premises, fields.name] });
  assert.deepEqual(await anybody.browseNames("births", "A"), { before: [], after: [] });
  assert.deepEqual(await admin.browseNames("births", "D"), { before: ["Ana Diaz"], after: ["Diaz, Ana"] });
});

test("the warning about duplicates knows other spellings, but not a sibling's name", () => {
  const isWarned = (...names: [string, string]): boolean => {
    const [a, b] = [
      { name: "name", value: names[0] },
      { name: "name", value: names[1] },
    ];
    return areAlike(a, b) && comparisonKeysOf(a).some((key) => comparisonKeysOf(b).includes(key));
  };
  assert.ok(isWarned("Ana Maria Delacruz", "DE LA CRUZ, ANA M"));
  assert.ok(isWarned("Ronan Mc Donald", "Ronan McDonald Jr."));
  assert.ok(!isWarned("Daniel Diaz", "Daniela Diaz"));
  assert.ok(!isWarned("Maria Elena Diaz", "Maria Jose Diaz"));
});

test("the index files of 0.3.0, which lack the keys of names, cannot be opened beside new ones", () => {
  const dataKey = randomBytes(32);
  const releasedKey = Buffer.from(hkdfSync("sha256", dataKey, "", "attestry register index", 32));
  assert.notDeepEqual(createValueCipher(dataKey).indexKey.export(), releasedKey);
});
