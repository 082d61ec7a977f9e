import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { type Change, hashOfValue, partyField } from "@attestry/core/register";
import { createPeople } from "./people.ts";

test("somebody who has left the record is described by their role in the step, not by their code", () => {
  const [deceased, heir] = ["1".repeat(64), "2".repeat(64)];
  const change: Change[] = [{ verb: "move", from: { party: deceased }, to: { party: heir }, share: [1, 1] }];
  const people = createPeople({ step: { name: "inherit", change, applicant: heir } });
  assert.deepEqual(people.roleOf(deceased), { kind: "formerOwner", number: undefined });
});

test("the notary's word replaces no value or name that matches a signed hash", () => {
  const salt = new Uint8Array(16);
  const [digest, party] = [hashOfValue(salt, "name", "Ana"), hashOfValue(salt, partyField, "Ana")];
  const values = ["name", partyField].map((field) => ({ salt: encodeBase64Url(salt), field, value: "Ana" }));
  const record: Partial<RegisterRecord> = {
    holders: [],
    entries: [],
    fields: [{ name: "name", digest, value: "Eve" }],
  };
  const people = createPeople({ record: record as RegisterRecord, values, names: [{ party, name: "Eve" }] });
  assert.deepEqual([people.valueOf(digest), people.nameOf(party)], ["Ana", "Ana"]);
});
