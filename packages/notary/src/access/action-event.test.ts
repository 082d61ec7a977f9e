import assert from "node:assert/strict";
import { test } from "node:test";
import { type CborValue, encodeCbor } from "@attestry/core";
import { parseAction } from "./action-event.ts";

test("a logged action that no route makes any more, such as a backup's waiver, is still read", () => {
  const members = { action: "backup-waived", format: 2, who: "Ada Novak", as: "session", time: 1, facts: new Map() };
  const event = encodeCbor(new Map<string, CborValue>(Object.entries(members)));
  assert.partialDeepStrictEqual(parseAction({ sequence: 1, entryIndex: 7, event }), {
    action: "backup-waived",
    who: "Ada Novak",
  });
});
