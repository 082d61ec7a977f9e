import assert from "node:assert/strict";
import { test } from "node:test";
import { findReusableResults } from "./reports.ts";

const whole = {
  passed: 1,
  failed: 0,
  skipped: 0,
  leftToRelease: 0,
  isShortened: false,
  processorSeconds: 1,
  seconds: 1,
};
const results = [
  { ...whole, file: "whole" },
  { ...whole, file: "shortened", isShortened: true },
  { ...whole, file: "with a case for releases", skipped: 1, leftToRelease: 1, isShortened: true },
  { ...whole, file: "without a sample", skipped: 1 },
  { ...whole, file: "with both", skipped: 2, leftToRelease: 1, isShortened: true },
];

const listReusable = (depth: number): string[] =>
  findReusableResults({ depth: 0.1, results }, depth).map(({ file }) => file);

test("at the same depth, a file runs again only if it lacked something", () => {
  assert.deepEqual(listReusable(0.1), ["whole", "shortened", "with a case for releases"]);
});

test("at a greater depth, a file runs again unless it ran whole", () => {
  assert.deepEqual(listReusable(1), ["whole"]);
});
