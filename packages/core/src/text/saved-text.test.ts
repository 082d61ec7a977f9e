import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeLossyText, decodeSavedText } from "./saved-text.ts";
import { spellingsOf, tidyText } from "./typed-text.ts";

const text = '{"name": "M\u00fcller"}\r\n';

test("a text is decoded the same with any Unicode encoding and byte order mark", () => {
  const utf16 = Buffer.from(text, "utf16le");
  const forms = {
    "UTF-8": Buffer.from(text),
    "UTF-8 with a mark": Buffer.from(`\ufeff${text}`),
    "UTF-16": Buffer.from(`\ufeff${text}`, "utf16le"),
    "UTF-16 without a mark": utf16,
    "UTF-16, big-endian": Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
    "UTF-16, big-endian, without a mark": Buffer.from(utf16).swap16(),
  };
  for (const [name, bytes] of Object.entries(forms)) assert.equal(decodeSavedText(bytes), text, name);
  assert.equal(decodeSavedText(new Uint8Array()), "");
  assert.equal(decodeSavedText(Buffer.from("\ufffd")), "\ufffd", "a character that is there is no damage");
});

test("text in a legacy code page is refused with its line number, unless only ASCII matters", () => {
  const bytes = Buffer.from("one\ntwo\nM\u00fcller", "latin1");
  assert.throws(() => decodeSavedText(bytes), { code: "MALFORMED_REQUEST", message: /^Line 3 .* encoding UTF-8\.$/ });
  assert.equal(decodeLossyText(bytes), "one\ntwo\nM\ufffdller");
});

test("record numbers that differ only in invisible characters or in kinds of spaces and hyphens are treated as equal", () => {
  for (const typed of ["2026-004711 ", "2026-004711\u00a0", "\u200b2026\u2011004711", "2026-004711\n"])
    assert.equal(tidyText(typed), "2026-004711", JSON.stringify(typed));
  assert.equal(tidyText("Mu\u0308ller\u202f12"), "M\u00fcller 12");
  assert.deepEqual(spellingsOf("2026-004711"), ["2026-004711"]);
});

test("a named code page is used, but never for Unicode or for a text with a byte order mark", () => {
  assert.equal(decodeSavedText(Buffer.from("\x80 Pe\xf1a", "latin1"), "windows-1252"), "€ Peña");
  assert.equal(decodeSavedText(Buffer.from(text), "windows-1252"), text);
  assert.throws(() => decodeSavedText(Buffer.from("\xef\xbb\xbfPe\xf1a", "latin1"), "windows-1252"), /Line 1/);
});
