import assert from "node:assert/strict";
import { test } from "node:test";
import { createStabilityTracker } from "../files/stability-tracker.ts";
import { formatNumber, formatProgressLine } from "./progress.ts";

test("the line shows percentage, counts, rate and time left once the total is known", () => {
  const state = { fileCount: 250, byteCount: 500_000_000, totalFiles: 1000, elapsedSeconds: 10 };
  assert.equal(
    formatProgressLine("Notarizing", { ...state, fractionDone: 0.25 }),
    "Notarizing █████░░░░░░░░░░░░░░░ 25%  250 of 1,000 files, 500 MB (25 files/s, 50.0 MB/s), 30 s left",
  );
  assert.equal(
    formatProgressLine("Notarizing", { ...state, totalFiles: 0, fractionDone: undefined }),
    "Notarizing: 250 files, 500 MB (25 files/s, 50.0 MB/s)",
  );
  assert.equal(
    formatProgressLine("Auditing", { ...state, byteCount: 0, fractionDone: 0.25 }, "entries"),
    "Auditing █████░░░░░░░░░░░░░░░ 25%  250 of 1,000 entries (25 entries/s), 30 s left",
  );
});

test("the percentage never exceeds 100", () => {
  const line = formatProgressLine("Verifying", {
    fileCount: 12,
    byteCount: 0,
    totalFiles: 10,
    elapsedSeconds: 1,
    fractionDone: 1.2,
  });
  assert.match(line, /100%.*, 0 s left$/);
});

test("numbers are grouped in thousands", () => {
  assert.deepEqual([0, 999, 1234567].map(formatNumber), ["0", "999", "1,234,567"]);
});

test("a file counts as complete after it was unchanged for the quiet time", () => {
  const settling = createStabilityTracker(1000);
  const look = { dev: 1, ino: 1, size: 10, mtimeMs: 5, ctimeMs: 5 };
  assert.equal(settling.isStable("a", look, 0), false);
  assert.equal(settling.isStable("a", look, 999), false);
  assert.equal(settling.isStable("a", { ...look, size: 11 }, 1500), false);
  assert.equal(settling.isStable("a", { ...look, size: 11 }, 2499), false);
  assert.equal(settling.isStable("a", { ...look, size: 11 }, 2500), true);
  for (const change of [{ mtimeMs: 6 }, { ctimeMs: 6 }, { ino: 2 }]) {
    assert.equal(settling.isStable("a", { ...look, size: 11, ...change }, 9000), false);
    settling.isStable("a", { ...look, size: 11 }, 9000);
  }
  settling.retainOnly(new Set());
  assert.equal(settling.isStable("a", { ...look, size: 11 }, 99_000), false);
});
