// An index must find whatever a comparison with every name finds.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../../../core/test-kit/runs.ts";
import { inventName, namePairs, personArbitrary } from "../../../test-kit/name-pairs.ts";
import { compareNames, parseName } from "./compare-names.ts";
import { createStoredNameIndex, createTypedNameIndex } from "./name-index.ts";

const knownTexts = Object.values(namePairs).flat(2);
const wordArbitrary = fc.constantFrom(...new Set(knownTexts.flatMap((text) => text.split(/[ ,]+/))));

/** A name, and the same one reordered, respaced, shortened and lengthened. */
const variantsArbitrary: fc.Arbitrary<string[]> = fc
  .oneof(personArbitrary, fc.constantFrom(...knownTexts), fc.array(wordArbitrary, { maxLength: 9 }).map(String))
  .chain((text) => {
    const words = text.split(/[ ,]+/);
    const separatorArbitrary = fc.constantFrom(" ", " ", ", ", "", "-", " and ");
    const changeArbitrary = fc.tuple(fc.constantFrom(99, 99, 99, 0, 1, 3, 7), separatorArbitrary);
    const variantArbitrary = fc
      .tuple(
        fc.nat(words.length),
        fc.iterator(changeArbitrary, { minLength: Number.POSITIVE_INFINITY }),
        fc.array(wordArbitrary, { maxLength: 1 }),
      )
      .map(([start, changes, extraWords]) =>
        [...words.slice(start), ...words.slice(0, start), ...extraWords]
          .map((word) => {
            const [length, separator] = changes.next().value!;
            return word.slice(0, length) + separator;
          })
          .join(""),
      );
    return fc.array(variantArbitrary, { minLength: 6, maxLength: 6 }).map((variants) => [text, ...variants]);
  });

function assertFindsEveryMatch(texts: readonly string[]): void {
  const names = texts.map((text) => ({ text, name: parseName(text) }));
  const typedIndex = createTypedNameIndex<string>();
  const storedIndex = createStoredNameIndex<string>();
  for (const { text, name } of names) for (const index of [typedIndex, storedIndex]) index.add(name, text);
  for (const typed of names)
    for (const stored of names.filter(({ name }) => compareNames(typed.name, name) !== undefined)) {
      const pair = `${typed.text} | ${stored.text}`;
      assert.ok(typedIndex.findCandidates(stored.name).has(typed.text), pair);
      assert.ok(storedIndex.findCandidates(typed.name).has(stored.text), pair);
    }
}

test("the indexes miss none of the known pairs, in either direction", () => {
  for (const pair of Object.values(namePairs).flat()) assertFindsEveryMatch(pair);
});

test("the indexes miss no match among a name's variants, or among similar people", async () => {
  const peopleArbitrary = fc.array(personArbitrary, { minLength: 12, maxLength: 12 });
  await fc.assert(fc.property(fc.oneof(variantsArbitrary, peopleArbitrary), assertFindsEveryMatch), {
    numRuns: runs(3000),
  });
});

test("among a thousand other people, they suggest only the one who matches", () => {
  for (const index of [createTypedNameIndex<string>(), createStoredNameIndex<string>()]) {
    for (let number = 0; number < 500; number++)
      for (const text of [`Doe, B${inventName(number)}`, `${inventName(number)}, Jane`])
        index.add(parseName(text), text);
    index.add(parseName("DOE, JANE A"), "DOE, JANE A");
    assert.deepEqual([...index.findCandidates(parseName("Jane Alexandra Doe"))], ["DOE, JANE A"]);
  }
});

test("a deleted name is no longer found, and its namesake still is", () => {
  const index = createTypedNameIndex<string>();
  for (const value of ["deleted", "kept"]) index.add(parseName("Jane Doe"), value);
  index.delete(parseName("Jane Doe"), "deleted");
  assert.deepEqual([...index.findCandidates(parseName("DOE, JANE"))], ["kept"]);
});
