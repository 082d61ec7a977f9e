import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeValues, encodeValues, listFileReferences, listFiles } from "./encode-values.ts";

test("a form's values come back with their types", () => {
  const values = {
    text: '{"\u0000type":"map"}',
    decisions: new Map([[7, new Set(["a"])]]),
    nested: { bytes: Uint8Array.of(1, 2), amount: 5n, nothing: null },
  };
  const { text, isComplete } = encodeValues(values);
  assert.deepEqual(decodeValues(text), values);
  assert.equal(isComplete, true);
});

test("a stored file comes back, and one that has vanished is left out with what describes it", () => {
  const file = new File(["deed"], "deed.pdf");
  const reference = { id: "1", key: "key", name: file.name, type: "" };
  const values = { form: { name: "Ada", documents: [{ file, hash: "00" }] } };
  assert.deepEqual(listFiles(values), [file]);
  const { text, isComplete } = encodeValues(values, new Map([[file, reference]]));
  assert.equal(isComplete, true);
  assert.deepEqual(listFileReferences(text), [reference]);
  assert.deepEqual(decodeValues(text, new Map([["1", file]])), values);
  assert.deepEqual(decodeValues(text), { form: { name: "Ada", documents: [] } });
});

test("unstored files are left out with what describes them, and the draft counts as incomplete", () => {
  const file = new File(["deed"], "deed.pdf");
  const { text, isComplete } = encodeValues({ file, form: { name: "Ada", documents: [{ file, hash: "00" }] } });
  assert.deepEqual(decodeValues(text), { form: { name: "Ada", documents: [] } });
  assert.equal(isComplete, false);
});
