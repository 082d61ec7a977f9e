// Which changes of a birth's record leave its certificates and credentials current.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules, type RecordState } from "@attestry/core/register";
import births from "../../../core/src/register/rules/births.json" with { type: "json" };
import { findUnchangedKinds } from "./lasting-papers.ts";

const rules = parseRules(JSON.stringify({ ...births, entries: { ...births.entries, freeze: { stops: ["certify"] } } }));
const field = (name: string, digit: string) => ({ name, digest: digit.repeat(64) });
const parts = { state: "registered", holders: [], entries: [], parcels: [], links: [], fields: [field("name", "1")] };
const birth = parts as unknown as RecordState;
const withEntry = (kind: string): Partial<RecordState> => ({ entries: [{ id: "2.0", kind }] });

const cases: Record<string, [change: Partial<RecordState>, certificate: boolean, credential: boolean]> = {
  "a further entitled person": [withEntry("entitled"), true, true],
  "a request for correction": [withEntry("correction"), true, true],
  "a field that only a credential has": [{ fields: [...birth.fields, field("weight", "2")] }, true, false],
  "another name": [{ fields: [field("name", "2")] }, false, false],
  "a marginal note": [{ fields: [...birth.fields, field("note", "2")] }, false, false],
  "the mark of a death": [withEntry("deceased"), false, false],
  "a freeze": [withEntry("freeze"), false, false],
  "a link": [{ links: [{ kind: "voided-by", record: "7" }] }, false, false],
  "a revocation": [{ state: "revoked" }, false, false],
};

for (const [name, [change, certificate, credential]] of Object.entries(cases))
  test(name, () =>
    assert.deepEqual(findUnchangedKinds([rules], birth, { ...birth, ...change }), { certificate, credential }),
  );
