import assert from "node:assert/strict";
import { test } from "node:test";
import { batchCalls } from "./batch-calls.ts";

for (const isCommitting of [false, true])
  test(`a batch that fails ${isCommitting ? "as it commits is not repeated" : "early fails only its bad item"}`, async () => {
    const runs: string[] = [];
    const call = batchCalls<string, string>(async (items, attempt) => {
      runs.push(items.join(""));
      attempt.isCommitting = isCommitting;
      if (items.includes("!")) throw new RangeError("bad");
      return items.map((item) => item.toUpperCase());
    }, 3);
    const results = await Promise.all([..."ab!cd"].map((item) => call(item).catch(() => "-")));
    assert.deepEqual(
      [results.join(""), runs.join(" ")],
      isCommitting ? ["A---D", "a b!c d"] : ["AB-CD", "a b!c b ! c d"],
    );
  });
