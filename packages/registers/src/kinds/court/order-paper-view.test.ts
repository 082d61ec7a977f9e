import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import type { PaperStep } from "@attestry/core/client";
import { courtOrderRules, parseRules } from "@attestry/core/register";
import { stubStep } from "../../../test-kit/history-step.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import type { Shown } from "../../model/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { findOrdersOfKey } from "./order-holder.ts";
import { withoutOtherOrders } from "./order-paper-view.ts";

test("a code of version 0.5.0 fits each order of its document, but none that the document only vacates", async () => {
  const [secret, hash] = [new Uint8Array(32), "a".repeat(64)];
  const key = createHmac("sha256", secret).update(`order copy court-orders ${hash}`).digest("hex").slice(0, 32);
  const context = {
    readBlindingSecret: async () => secret,
    reader: { readSteps: async () => [] },
  } as unknown as ReadContext;
  const stepOf = (record: string, name: string) => ({ parsedStep: { record, name } }) as HistoryStep;
  const steps = [stepOf("A", "set-aside"), stepOf("B", "enter"), stepOf("C", "enter")];
  const rules = parseRules(courtOrderRules);
  assert.deepEqual(await findOrdersOfKey(context, rules, steps, hash, key), [{ number: "B" }, { number: "C" }]);
  assert.deepEqual(await findOrdersOfKey(context, rules, steps.slice(0, 1), hash, key), [{ number: "A" }]);
  assert.deepEqual(await findOrdersOfKey(context, rules, steps, hash, "0".repeat(32)), []);
});

test("a code that fits several orders tells only what they agree on", () => {
  const court = { name: "court", value: "District Court" };
  const stepOf = (record: string, petitioner: string, more?: object) => {
    const caption = [court, { name: "petitioner", value: petitioner }];
    return { record, caption, order: { service: "none" }, ...more } as unknown as Shown<PaperStep>;
  };
  const [ida, ola] = [stepOf("A", "Ida"), stepOf("B", "Ola")];
  const summarize = (...steps: Shown<PaperStep>[]) =>
    withoutOtherOrders(steps.map((shown) => ({ step: stubStep("enter"), shown }))).map(
      ({ shown: { caption, incomplete } }) => [caption, incomplete],
    )[0];
  assert.deepEqual(summarize(ida), [ida.caption, undefined]);
  assert.deepEqual(summarize(ida, ola), [[court], undefined]);
  assert.deepEqual(summarize(ida, stepOf("B", "Ola", { ended: { reason: "vacated" } })), [[court], true]);
});
