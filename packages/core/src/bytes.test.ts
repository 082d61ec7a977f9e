/** Hexadecimal and base64 are the same with the runtime's own codecs and, as in Node 24, without them. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { suite, test } from "node:test";
import * as fc from "fast-check";
import * as native from "./bytes.ts";

/** A second instance of the module, loaded while the runtime seems to lack the codecs. */
async function loadWithoutCodecs(): Promise<typeof native> {
  const { fromBase64 } = Uint8Array;
  Reflect.deleteProperty(Uint8Array, "fromBase64");
  try {
    return await import(`${import.meta.resolve("./bytes.ts")}?portable`);
  } finally {
    if (fromBase64 !== undefined) Uint8Array.fromBase64 = fromBase64;
  }
}

const codecs = [
  ["hex", "encodeHex", "decodeHex"],
  ["base64", "encodeBase64", "decodeBase64"],
  ["base64url", "encodeBase64Url", "decodeBase64Url"],
] as const;

for (const [name, module] of Object.entries({ native, portable: await loadWithoutCodecs() })) {
  suite(name, () => {
    for (const [encoding, encode, decode] of codecs) {
      test(`${encoding} encodes as Buffer does, and decodes again`, async () => {
        await fc.assert(
          fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
            const text = Buffer.from(bytes).toString(encoding);
            assert.equal(module[encode](bytes), text);
            assert.deepEqual(module[decode](text), bytes);
          }),
        );
      });

      test(`${encoding} accepts only the canonical text`, async () => {
        const texts = fc.string({ unit: fc.constantFrom(..."AQgwBa0f+/-_= \né"), maxLength: 8 });
        await fc.assert(
          fc.property(texts, (text) => {
            const bytes = Buffer.from(text, encoding);
            if (bytes.toString(encoding) === text) assert.deepEqual(module[decode](text), new Uint8Array(bytes));
            else assert.throws(() => module[decode](text), { code: "MALFORMED_REQUEST" });
          }),
          { numRuns: 3000 },
        );
      });
    }
  });
}

test("no other source calls the runtime's codecs, which Node 24 lacks", () => {
  const cwd = join(import.meta.dirname, "../../..");
  const callers = globSync("{packages,extensions}/*/src/**/*.{ts,tsx}", { cwd, exclude: ["**/*.test.ts"] }).filter(
    (path) => /\.(to|from|setFrom)(Hex|Base64)\(/.test(readFileSync(join(cwd, path), "utf8")),
  );
  assert.deepEqual(callers, [join("packages", "core", "src", "bytes.ts")]);
});
