import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { digestOf } from "../../../../notary/src/log/state/item-facts.ts";

test("an item's digest is that of its canonical JSON, whatever items were hashed before", () => {
  const check = (value: object, text: string): void =>
    assert.deepEqual(digestOf(value as Parameters<typeof digestOf>[0]), sha256(encodeUtf8(text)), text);
  for (let round = 0; round < 2; round++) {
    check({ b: [1, null, ""], a: undefined, c: Uint8Array.of(1, 255) }, '{"b":[1,null,""],"c":x01ff}');
    check({ b: { 'q"': "Núñez\n" }, a: "\ud800", c: [] }, '{"a":"\ufffd","b":{"q\\"":"Núñez\\n"},"c":[]}');
    check({ b: 1, a: 2, d: {} }, '{"a":2,"b":1,"d":{}}');
    for (let shape = 0; shape < 100; shape++) check({ [`n${shape}`]: true }, `{"n${shape}":true}`);
  }
});
