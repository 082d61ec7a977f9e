import assert from "node:assert/strict";
import { test } from "node:test";
import { createOutput } from "./output.ts";

test("a text that nobody has sanitized keeps its layout, and loses its other controls", (t) => {
  const write = t.mock.method(process.stderr, "write", () => true);
  createOutput(false).note("a\x1b[2J\u009b\u202e\r\x1b[8m\n\tb");
  write.mock.restore();
  assert.equal(write.mock.calls[0]?.arguments[0], "a\ufffd[2J\ufffd\ufffd\ufffd\ufffd\n\tb\n");
});
