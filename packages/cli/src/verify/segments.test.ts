import assert from "node:assert/strict";
import { test } from "node:test";
import { spanText } from "./segments.ts";

test("a time that rounds up to a whole minute is not shown with 60 seconds", () => {
  assert.equal(spanText({ from: 59.9996, to: 3723.5 }, { unit: "seconds" }), "1:00 to 1:02:03.5");
});
