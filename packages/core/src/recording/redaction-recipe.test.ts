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

test("a verdict lists as covered or muted only what the copy hides", () => {
  const moments = [{ at: 0, x: 0, y: 0, width: 0.5, height: 0.5 }];
  const boxes = [2, 5].map((from) => ({ reason: `face ${from}`, from, moments }));
  const recipe = { ...plain, boxes, mutes: [{ reason: "a name", from: 1, to: 2 }], to: 3, changed: [1] };
  const without = [
    { from: 1.5, to: 2 },
    { from: 0, to: 1.5 },
  ];
  assert.match(
    describeRecipe({ ...recipe, without }, undefined),
    /Covered: a box, solid, 0:02 to the end \("face 2"\)\. Neither covered nor muted: channel 2\./,
  );
});
