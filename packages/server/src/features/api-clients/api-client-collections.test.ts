// What the seal of a stored row covers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { webhookProgressRows } from "./api-client-collections.ts";

test("a webhook's progress is not trusted once a column of its row was edited", () => {
  const row = { id: "id", ended: 1, anchored: 1, failed_at: 1, failed_with: 1 };
  for (const edit of [{ id: "other" }, { ended: 2 }, { anchored: 2 }, { failed_at: 2 }, { failed_with: 2 }])
    assert.notDeepEqual(webhookProgressRows.content({ ...row, ...edit }), webhookProgressRows.content(row));
});
