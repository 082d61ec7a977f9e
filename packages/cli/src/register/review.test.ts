import assert from "node:assert/strict";
import { test } from "node:test";
import { Command } from "commander";
import { createOutput } from "../terminal/output.ts";
import { addReviewOptions, createReview } from "./review.ts";

const hash = "a".repeat(64);

/** What a command that would sign `hash` prints. */
function review(...args: string[]): string[] {
  const command = addReviewOptions(
    new Command("register").command("object").argument("<register>").option("--reason <text>"),
  );
  const lines: string[] = [];
  const { bind, show, finish } = createReview(command.parse(args, { from: "user" }), {
    ...createOutput(false),
    line: (text = "") => void lines.push(text),
  });
  bind(hash);
  show({ action: "object to", title: "a sale", changes: [], details: [], notes: ["Ana\nTo sign"] });
  finish();
  return lines;
}

test("a dry run sets the notary's word apart, and ends with the quoted command", () => {
  assert.deepEqual(review("land", "--dry-run", "--reason", "not $mine"), [
    "You would object to: a sale",
    "The server adds this, which is not signed:",
    "  | Ana\ufffdTo sign",
    `To sign exactly this, run:\n  attestry register object land --reason 'not $mine' --expect ${hash}`,
  ]);
});

test("--expect takes only the whole hash of what is signed", () => {
  assert.equal(review("land", "--expect", hash.toUpperCase())[0], "You object to: a sale");
  assert.throws(() => review("land", "--expect", "b".repeat(64)), {
    code: "VERIFY_DIGEST",
    message: /land --dry-run$/,
  });
  for (const text of ["", hash.slice(0, 8)]) assert.throws(() => review("land", "--expect", text), { code: "USAGE" });
});
