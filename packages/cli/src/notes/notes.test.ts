import assert from "node:assert/strict";
import { test } from "node:test";
import { runEach, temporaryHome } from "../../test-kit/program.ts";
import { notes } from "./notes.ts";

const wordsOf = (text: string): string => text.replace(/\s+/g, " ").trim();

test("each note is at the end of its command's help, whole and within a terminal's width", async (t) => {
  const all = Object.entries(notes);
  const helps = await runEach(
    all.map(([words]) => [...words.split(" "), "--help"]),
    { home: temporaryHome(t) },
  );
  for (const [at, [words, text]] of all.entries()) {
    const [, shown = ""] = helps[at]?.stdout.split("\nNotes:\n") ?? [];
    assert.equal(wordsOf(shown), wordsOf(text), words);
    assert.doesNotMatch(shown, /^.{81}/m, words);
  }
});
