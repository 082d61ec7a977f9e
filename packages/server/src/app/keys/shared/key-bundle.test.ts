import assert from "node:assert/strict";
import { test } from "node:test";
import type { ExportedKey } from "../../../../../vault/src/keys/local-keyring.ts";
import { mergeKeyrings } from "./key-bundle.ts";

/** Each key is a letter for its id, and a digit for its time. */
const toKeys = (text: string): ExportedKey[] =>
  (text.match(/\w\d/g) ?? []).map(([id = "", created = ""]) => ({ id, created, secret: "" }));

const cases = [
  { name: "the shared keyring has a newer key", shared: "a1 b2", own: "a1", retired: "", merged: "ab" },
  { name: "the shared keyring was rolled back", shared: "a1", own: "a1 b2", retired: "", merged: "ab" },
  { name: "a retired key does not come back", shared: "a1", own: "b2", retired: "a", merged: "b" },
  { name: "an earlier version deleted the old key", shared: "b2", own: "a1", retired: "", merged: "ab" },
  { name: "two folders each have a new key", shared: "a1 c3", own: "a1 b2", retired: "", merged: "abc" },
  { name: "of two new keys, the own one is later", shared: "a1 b2", own: "a1 c3", retired: "", merged: "abc" },
  { name: "two new keys have the same time", shared: "a1 b2", own: "a1 c2", retired: "", merged: "abc" },
  { name: "the shared key's clock was behind", shared: "a5 b1", own: "a5", retired: "", merged: "ab" },
  { name: "the keyrings disagree on the order", shared: "a1 b2", own: "b2 a1", retired: "", merged: "ab" },
  { name: "the own key's clock was behind", shared: "b1", own: "a5 b1", retired: "", merged: "ab" },
];

for (const { name, shared, own, retired, merged } of cases)
  test(`keyrings are merged with the newest key last: ${name}`, () => {
    const keys = mergeKeyrings(toKeys(shared), toKeys(own), [...retired]);
    assert.equal(keys.map(({ id }) => id).join(""), merged);
  });
