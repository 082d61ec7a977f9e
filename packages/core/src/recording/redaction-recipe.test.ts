import assert from "node:assert/strict";
import { test } from "node:test";
import { describeRecipe } from "../client/report/describe-segments.ts";
import { encodingToCbor, recipeFromCbor, recipeToCbor } from "./redaction-recipe.ts";

const plain = recipeFromCbor(recipeToCbor({ boxes: [], mutes: [], channels: [1, 2] }));

test("what was encoded anew or left out is signed beside the recipe, which keeps its released form, and the verdict says it", () => {
  assert.equal(encodingToCbor(plain), undefined);
  assert.doesNotMatch(describeRecipe(plain, undefined), /anew/);
  for (const [more, text] of [
    [{ isConverted: true }, /Fully re-encoded: the file\./],
    [{ reencoded: [2] }, /Fully re-encoded: channel 2\./],
    [{ droppedSeconds: 1.5 }, /Left out: 1\.5 seconds of sound before the first picture\./],
    [
      {
        omittedTracks: [
          { channel: 3, kind: "picture" },
          { channel: 4, kind: "sound" },
        ],
      },
      /Left out: all the picture of channel 3; all the sound of channel 4\./,
    ],
  ] as const) {
    const recipe = { ...plain, ...more };
    assert.deepEqual(recipeToCbor(recipe), recipeToCbor(plain));
    assert.deepEqual(recipeFromCbor(recipeToCbor(recipe), encodingToCbor(recipe)), recipe);
    assert.match(describeRecipe(recipe, undefined), text);
  }
});
