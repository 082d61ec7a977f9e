import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { testSigner } from "../../test-kit/log.ts";
import { runs } from "../../test-kit/runs.ts";
import { encodeUtf8, keyThumbprint, parseStatement, type StatementClaims, sha256, signStatement } from "../index.ts";
import { addEntries, addEntry } from "./derive-map.ts";
import { eventsKey, parseEntryList } from "./map-keys.ts";
import { createStateMap } from "./state-map.ts";

const signer = testSigner("ES256");
const contentType = "application/vnd.attestry.case";
const hashOf = (text: string) => sha256(encodeUtf8(text));

async function createEntry(name: string, claims: Partial<StatementClaims> = {}) {
  const common = { issuer: "urn:example:office", issuedAt: 1_800_000_000, contentType, subject: "cases" };
  return parseStatement(await signStatement({ ...common, digest: hashOf(name), ...claims }, signer)).entry;
}

test("entries that are added together change their list once, and a repeated statement is listed once", async (t) => {
  const entries = await Promise.all(["first", "second", "first", "third"].map((name) => createEntry(name)));
  const map = createStateMap();
  const set = t.mock.method(map, "set");
  addEntries(map, 10, entries);
  addEntries(map, 14, entries);
  const list = map.get(eventsKey(keyThumbprint(signer.publicKey), contentType, "cases"));
  assert.deepEqual(parseEntryList(list), [10, 11, 13]);
  assert.equal(set.mock.callCount(), 1);
});

test("the root is the same whether entries are added together or one by one", async () => {
  const facts = [{ name: hashOf("name"), value: hashOf("value") }];
  const relation = { kind: "revokes", target: hashOf("target"), reason: "in error" } as const;
  const samples = await Promise.all([
    encodeUtf8(`no statement, though it has ${contentType}`),
    createEntry("an event"),
    createEntry("a fact", { facts }),
    createEntry("the same fact", { facts, also: ["other"] }),
    createEntry("two subjects", { also: ["other"] }),
    createEntry("a revocation", { relation }),
    createEntry("a second revocation", { relation }),
    createEntry("an extract", { extract: { register: "land", record: "1", version: 1, step: hashOf("step") } }),
  ]);
  const property = fc.property(fc.array(fc.constantFrom(...samples), { minLength: 6 }), (entries) => {
    const together = createStateMap();
    addEntries(together, 0, entries);
    const oneByOne = createStateMap();
    for (const [index, entry] of entries.entries()) addEntry(oneByOne, index, entry);
    assert.deepEqual(together.root(), oneByOne.root());
  });
  await fc.assert(property, { numRuns: runs(200) });
});
