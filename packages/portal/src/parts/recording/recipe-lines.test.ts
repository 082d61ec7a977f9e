import assert from "node:assert/strict";
import { test } from "node:test";
import { recording as words } from "../../words/en/recording.ts";
import { describeRecipe } from "./recipe-lines.ts";

test("the recipient is told of each track that a release lacks", () => {
  const omittedTracks = [
    { channel: 2, kind: "picture" },
    { channel: 4, kind: "sound" },
  ] as const;
  assert.deepEqual(describeRecipe(words, { boxes: [], mutes: [], omittedTracks }, "en"), [
    ["Left out: all video from one camera (track 2)."],
    ["Left out: a whole sound track (track 4)."],
  ]);
});

test("a muted range outside the released part is not listed", () => {
  const mutes = [{ reason: "a name", from: 5, to: 6 }];
  assert.equal(describeRecipe(words, { boxes: [], mutes, to: 3 }, "en").length, 1);
});
