import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { decodeCsvCell, encodeCell } from "./csv-cell.ts";

const texts = fc.string({ unit: fc.constantFrom(..."a;,\t\r\n \"'=+-@"), maxLength: 8 });

test("no cell becomes a formula in a spreadsheet that splits at semicolons or tabs, with or without quotes", () => {
  assert.equal(encodeCell("Smith;=5+6"), `"Smith;'=5+6"`);
  fc.assert(
    fc.property(texts, (text) => {
      for (const cell of `7,${encodeCell(text)},7`.split(/[;\t\r\n]/)) assert.doesNotMatch(cell, /^[" ]*[=+\-@]/);
    }),
    { numRuns: 5000 },
  );
});

test("an encoded cell decodes to the original text", () => {
  const unquote = (cell: string): string => (cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell);
  fc.assert(
    fc.property(texts, (text) => assert.equal(decodeCsvCell(unquote(encodeCell(text))), text)),
    { numRuns: 5000 },
  );
});
