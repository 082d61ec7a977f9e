import assert from "node:assert/strict";
import { test } from "node:test";
import { itemWordings } from "../../../../notary/src/log/map/stored-item.ts";
import { toAlarm } from "../alarms/saved-alarms.ts";
import { redactMismatch } from "./redact-items.ts";

test("no kind of mismatch shows an id of a closed register, whatever the id looks like", () => {
  for (const kind of [...itemWordings.keys(), "a later kind"])
    for (const id of ["4711", "47\n11 4711", '4711 of the register "land"']) {
      const shown = (register: string): string => {
        const mismatch = { part: "registers", kind, register, id, time: 1 };
        return JSON.stringify(toAlarm(redactMismatch(mismatch, (name) => name === "land")));
      };
      assert.doesNotMatch(shown("births"), /4711/, kind);
      assert.match(shown("land"), /4711/, kind);
    }
});
