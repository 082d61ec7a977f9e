import assert from "node:assert/strict";
import { test } from "node:test";
import { checkWereShown } from "./check-were-shown.ts";
import type { CustodyRecord } from "./custody-record.ts";
import type { Exhibit } from "./vault.ts";

/** @param events each is an action and who did it */
function check(events: readonly (readonly [string, string])[], isCopy = true): Promise<void> {
  const exhibit = { object: { id: "c", subject: "copy.mp4", state: "whole" }, sourceId: isCopy ? "s" : undefined };
  const vault = {
    readExhibit: async () => exhibit as Exhibit,
    readCustodyEvents: async () => events.map(([action, who]) => ({ event: { action, who } }) as CustodyRecord),
  };
  return checkWereShown(vault, ["c"], "Sam");
}

test("a person's redacted copy is handed over only after its maker or its sender has read it", async () => {
  const stored = ["stored", "Lee"] as const;
  const refusal = { data: { fault: "unseen", names: ["copy.mp4"] } };
  await assert.rejects(check([stored, ["held", "Lee"], ["read", "Kim"]]), refusal);
  await check([stored, ["read", "Lee"]]);
  await check([stored, ["read", "Sam"]]);
  await check([stored, ["exported", "Lee"]]);
  await assert.rejects(check([stored, ["exported", "Kim"]]), refusal);
  await check([stored], false);
  await check([["stored", "records system (token)"]]);
});
