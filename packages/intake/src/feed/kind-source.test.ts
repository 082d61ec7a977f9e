import assert from "node:assert/strict";
import { test } from "node:test";
import { findKindSource } from "./kind-source.ts";

const kind = { from: "{type}", codes: { D: "deed", MISC: "other" }, otherwise: "other" };
const sourceOf = (oldKind: string, values: Record<string, string>) =>
  findKindSource({ scope: "full", tables: [{ file: "a.csv", fields: { kind, "old-kind": oldKind } }] }, values);

test("the kind of `otherwise` is a guess, unless the record has kept a listed code", () => {
  assert.equal(sourceOf("{type}", { kind: "other", "old-kind": "MIL" }), "guess");
  assert.equal(sourceOf("{type}", { kind: "other", "old-kind": "misc" }), "listed-code");
  assert.equal(sourceOf("{type}", { kind: "other", "old-kind": "D" }), "guess");
  assert.equal(sourceOf("{title}", { kind: "other", "old-kind": "MISC" }), "guess");
  assert.equal(sourceOf("{title}", { kind: "deed" }), "row");
});

test("a row without a code has no known kind", () => {
  assert.equal(sourceOf("{type}", {}), "guess");
});
