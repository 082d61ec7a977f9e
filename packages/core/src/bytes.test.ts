import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { decodeBase64, decodeBase64Url, decodeHex, encodeBase64, encodeBase64Url, encodeHex } from "./bytes.ts";

const codecs = [
  ["hex", encodeHex, decodeHex],
  ["base64", encodeBase64, decodeBase64],
  ["base64url", encodeBase64Url, decodeBase64Url],
] as const;

for (const [encoding, encode, decode] of codecs) {
  test(`${encoding} encodes as Buffer does, and decodes again`, async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
        const text = Buffer.from(bytes).toString(encoding);
        assert.equal(encode(bytes), text);
        assert.deepEqual(decode(text), bytes);
      }),
    );
  });

  test(`${encoding} accepts only the canonical text`, async () => {
    const texts = fc.string({ unit: fc.constantFrom(..."AQgwBa0f+/-_= \né"), maxLength: 8 });
    await fc.assert(
      fc.property(texts, (text) => {
        const bytes = Buffer.from(text, encoding);
        if (bytes.toString(encoding) === text) assert.deepEqual(decode(text), new Uint8Array(bytes));
        else assert.throws(() => decode(text), { code: "MALFORMED_REQUEST" });
      }),
      { numRuns: 3000 },
    );
  });
}
