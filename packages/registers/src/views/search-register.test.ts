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

test("an address is found as people write it", async (t) => {
  const { url, token } = await startTestServer(t);
  const places = [
    "303 River St",
    "303 River Road",
    "12 N Main Ave",
    "40 Southwest Elm Lane",
    "9 Broadway",
    "7 Oak Ct Apt 2",
    "5 Bay Dr, Ross",
    "5 Bay Dr, Larkspur",
    "6 Mill Lane South",
    "8 Elm St, Lot 7",
  ];
  const holders = [{ name: "Ida Owner", share: [1, 1] as const }];
  const records = places.map((place, index) => ({
    number: `T${index}`,
    holders,
    parcels: [{ number: `P-90${index}` }],
    fields: { place },
  }));
  await createRegisterClient({ url, token }).importRecords("land", { records });

  const expectedByText = {
    "303 River Street, Larkspur": ["303 River St"],
    "303 River Street Larkspur CA 94939": ["303 River St"],
    "303 river st., San Rafael, California 94901-1234": ["303 River St"],
    "303 River Rd, Larkspur": ["303 River Road"],
    "303 River Lane, Larkspur": [],
    "303 River Lane": [],
    "304 River Street, Larkspur": [],
    "12 North Main Avenue, Larkspur": ["12 N Main Ave"],
    "12 South Main Avenue, Larkspur": [],
    "40 SW Elm Ln 94939": ["40 Southwest Elm Lane"],
    "40 S.W. Elm Ln., Larkspur": ["40 Southwest Elm Lane"],
    "9 Broadway Larkspur CA": ["9 Broadway"],
    "7 Oak Court, Apartment 2, Larkspur": ["7 Oak Ct Apt 2"],
    "7 Oak Court, Apartment 3, Larkspur": [],
    "5 Bay Drive, Ross, CA 94957": ["5 Bay Dr, Ross"],
    "5 Bay Drive, Novato": [],
    "6 Mill Lane North": [],
    "8 Elm St, Lot 5": [],
  };
  const anybody = createRegisterClient({ url });
  const found = await Array.fromAsync(Object.keys(expectedByText), async (text) => [
    text,
    (await anybody.search("land", text)).map(({ number }) => places[Number(number.slice(1))]),
  ]);
  assert.deepEqual(Object.fromEntries(found), expectedByText);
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
