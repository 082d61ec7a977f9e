import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { apiShapesFile, generateApiShapes } from "./generate-api-shapes.ts";
import { apiTypesFile, generateApiTypes } from "./generate-api-types.ts";

test("the client's types are those of the server's schemas", async () => {
  const isCurrent = readFileSync(apiTypesFile, "utf8").replaceAll("\r\n", "\n") === (await generateApiTypes());
  assert.ok(isCurrent, "A schema has changed, or api-types.ts was edited by hand. Run: npm run api-types");
});

test("the client's checks of answers are current", async () => {
  assert.equal(readFileSync(apiShapesFile, "utf8"), await generateApiShapes(), "Run npm run api-types.");
});
