import assert from "node:assert/strict";
import { test } from "node:test";
import { rewriteMark } from "@attestry/core/internal/register";
import { stubStep } from "../../test-kit/history-step.ts";
import { findReplacement } from "./find-replacement.ts";

const swap = (hash: string) => stubStep("feed-change", { instruments: ["row", hash] });
const rewrite = (hash: string) => stubStep("feed-change", { instruments: ["row", hash, rewriteMark] });
const rescan = stubStep("rescan", { instruments: ["b", rewriteMark] });

for (const [name, steps, position] of [
  ["a swap", [swap("b")], 0],
  ["a rewrite", [rewrite("b")], -1],
  ["a rewrite, and then a swap", [rewrite("b"), swap("c")], 1],
  ["a swap, and then a rewrite", [swap("b"), rewrite("c")], 0],
  ["a swap, its return and a rewrite", [swap("b"), swap("a"), rewrite("c")], -1],
  ["a step with the mark that is not a feed's", [rescan], 0],
] as const)
  test(`after ${name}, a file is ${position < 0 ? "valid" : "replaced"}`, () => {
    assert.equal(findReplacement(steps, "a"), steps[position as 0]);
  });
