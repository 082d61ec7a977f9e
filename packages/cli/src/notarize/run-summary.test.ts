import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createProgress } from "../terminal/progress.ts";
import { createRunSummary, type RunSummary } from "./run-summary.ts";

const place = { server: "http://127.0.0.1:8080", origin: "log.example/a" };
const file = (path: string) => ({ path, relativePath: path });

/** Creates a run summary whose output is captured in `lines`, `notes` and `values`. */
function summary(json: boolean): RunSummary & { lines: string[]; notes: string[]; values: unknown[] } {
  const [lines, notes, values]: [string[], string[], unknown[]] = [[], [], []];
  const output = {
    json,
    line: (text = "") => void lines.push(text),
    note: (text: string) => void notes.push(text),
    capturesValues: true,
    printJson: (value: unknown) => void values.push(value),
    style: (_style: unknown, text: string) => text,
  };
  return { ...createRunSummary(output, createProgress("", false), () => place), lines, notes, values };
}

test("repeated lines are shortened, every file's error is shown, and the last line counts all", () => {
  const { fileEvents, finish, lines, notes, values } = summary(false);
  for (let index = 0; index < 50; index++) {
    fileEvents.onOutcome(file(`f${index}`), {
      status: "notarized",
      proofPath: `f${index}.proof`,
      digest: new Uint8Array(32),
      index,
    });
    fileEvents.onOutcome(file(`g${index}`), { status: "failed", error: new AttestryError("POLICY_CLAIMS") });
  }
  assert.equal(finish(undefined), 2);
  assert.equal(lines.length, 22);
  assert.equal(lines[0], "✓ f0 → f0.proof (entry 0)");
  assert.equal(lines[20], "  … and more like this");
  assert.equal(lines[21], "50 files notarized at log.example/a (http://127.0.0.1:8080); 50 files without a proof.");
  assert.equal(notes.length, 50);
  assert.match(notes[49] ?? "", /^✗ g49: The statement has a claim/);
  assert.equal(values.length, 100);
});

test("a run that was stopped says why once, and what to do", () => {
  const { fileEvents, finish, lines, notes } = summary(false);
  const error = new AttestryError("UNAVAILABLE_SERVER", "The notary cannot be reached.");
  for (let index = 0; index < 500; index++) fileEvents.onOutcome(file(`f${index}`), { status: "left", error });
  assert.equal(finish(error), 3);
  assert.deepEqual(notes.slice(-3), [
    "✗ f19 has no proof",
    "  … and more like this",
    "attestry: The notary cannot be reached. Run the same command again for the remaining files.",
  ]);
  assert.deepEqual(lines, ["0 files notarized at log.example/a (http://127.0.0.1:8080); 500 files without a proof."]);
});

test("a retry is suggested only where it may help", () => {
  const { finish, notes } = summary(false);
  assert.equal(finish(new AttestryError("POLICY_ISSUER_REVOKED", "It was revoked.")), 2);
  assert.deepEqual(notes, ["attestry: It was revoked."]);
});

test("control characters in names are escaped", () => {
  const { fileEvents, lines } = summary(false);
  const name = "a\x1b[2J\n\u202eb";
  fileEvents.onOutcome(file(name), { status: "already", proofPath: `${name}.proof`, digest: new Uint8Array(32) });
  assert.deepEqual(lines, ["  a\ufffd\ufffdb has its proof already"]);
});
