import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseProfile } from "@attestry/core/internal/register";
import { recordTitleOf } from "./record-title.ts";

function titleOf(template: string, values: Record<string, string | undefined>, language = "en"): string | undefined {
  const path = new URL(`../../../../registers/templates/${template}/profile.json`, import.meta.url);
  const fields = Object.entries(values).map(([name, value]) => ({ name, digest: "", ...(value && { value }) }));
  return recordTitleOf(parseProfile(readFileSync(path, "utf8")), { number: "2026-000002", fields }, language);
}

test("a record is called by its address or names, and an instrument by its kind", () => {
  assert.equal(titleOf("land", { price: "1", place: "303 River Street" }), "303 River Street");
  assert.equal(titleOf("births", { name: "Ben Abbott", "date-of-birth": "2024-01-04", mother: "Ada" }), "Ben Abbott");
  assert.equal(titleOf("marriages", { "first-spouse": "Ana Ruiz", "second-spouse": "Jo Elm" }), "Ana Ruiz · Jo Elm");
  assert.equal(titleOf("instruments", { kind: "mortgage", book: "12/7" }), "Mortgage 2026-000002");
  assert.equal(titleOf("instruments", { kind: "mortgage" }, "es"), "Hipoteca 2026-000002");
});

test("a record whose names the reader may not see has no title", () => {
  assert.equal(titleOf("births", { name: undefined, "date-of-birth": "2024-01-04" }), undefined);
  assert.equal(titleOf("instruments", { book: "12/7" }), undefined);
});
