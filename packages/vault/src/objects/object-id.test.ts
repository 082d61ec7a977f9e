import assert from "node:assert/strict";
import { test } from "node:test";
import { isAttestryError } from "@attestry/core";
import * as fc from "fast-check";
import { newObjectId, parseObjectId } from "./object-id.ts";

const alphabet = "abcdefghijklmnopqrstuvwxyz234567";

test("object names have 26 safe characters, can be parsed, and are unique", () => {
  const ids = Array.from({ length: 2000 }, newObjectId);
  for (const id of ids) {
    assert.match(id, /^[a-z2-7]{26}$/);
    assert.equal(parseObjectId(id), id);
  }
  assert.equal(new Set(ids).size, ids.length);
});

test("every character of a name varies, so all 128 bits are random", () => {
  const ids = Array.from({ length: 3000 }, newObjectId);
  for (let offset = 0; offset < 26; offset += 1) {
    assert.equal(new Set(ids.map((id) => id[offset])).size, offset === 25 ? 8 : 32, `offset ${offset}`);
  }
});

test("names of other lengths, letters, cases or encodings are refused", async () => {
  const id = newObjectId();
  const others = ["", id.slice(1), `${id}a`, id.toUpperCase(), `${id.slice(0, 25)}b`, ` ${id}`, `${id}\n`, `../${id}`];
  for (const text of [...others, `${id.slice(0, 25)}1`, `${id.slice(0, 24)}é${id[25]}`]) {
    assert.throws(() => parseObjectId(text), { code: "MALFORMED_REQUEST" }, JSON.stringify(text));
  }
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...alphabet), minLength: 26, maxLength: 26 }), (text) => {
      let bits = 0n;
      for (const character of text) bits = bits * 32n + BigInt(alphabet.indexOf(character));
      const isName = (bits & 3n) === 0n;
      try {
        return parseObjectId(text) === text && isName;
      } catch (error) {
        return isAttestryError(error) && !isName;
      }
    }),
  );
});
