import assert from "node:assert/strict";
import { test } from "node:test";
import { escapeMarkup } from "./escape-markup.ts";

test("a text can end neither an element nor an attribute", () => {
  assert.equal(escapeMarkup(`<b>"O'Hara" &amp; Peña`), "&#60;b&#62;&#34;O&#39;Hara&#34; &#38;amp; Peña");
});

test("characters that XML forbids are replaced, and white space stays", () => {
  assert.equal(escapeMarkup("a\0\x1b\uffff\tb\r\n"), "a\ufffd\ufffd\ufffd\tb\r\n");
});
