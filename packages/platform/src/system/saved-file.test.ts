import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { v } from "@attestry/core/internal/schema";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { readSavedJson } from "./saved-file.ts";

test("a saved file that is missing or has another form reads as none, and one that cannot be read is an error", (t) => {
  const [folder, schema] = [temporaryFolder(t), v.array(v.number())];
  const path = join(folder, "saved.json");
  assert.equal(readSavedJson(path, schema), undefined);
  for (const [text, value] of [["[1]", [1]], ["[1"], ["{}"], ['["1"]']] as const) {
    writeFileSync(path, text);
    assert.deepEqual(readSavedJson(path, schema), value, text);
  }
  assert.throws(() => readSavedJson(folder, schema), { code: "EISDIR" });
});
