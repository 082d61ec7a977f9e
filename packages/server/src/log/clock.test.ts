// A refusal must name a cure that works.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type ClockCheck, createClockCheck, type OtherClock } from "./clock.ts";

function checkOf(t: TestContext, others: readonly OtherClock[], isRight: boolean): ClockCheck {
  const folder = mkdtempSync(join(tmpdir(), "attestry-clock-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return createClockCheck({ others, isRight, path: join(folder, "clock"), logger: { warn: () => {} } });
}

test("where another clock contradicts, the advice is to correct one of them, and no option", async (t) => {
  let behind = 44 * 86_400_000;
  const database = { name: "the database", read: async () => Date.now() - behind };
  const message = /^(?!.*--clock-is-right).*ahead of that of the database\. Correct whichever of the two is wrong/;
  for (const isRight of [false, true])
    await assert.rejects(checkOf(t, [database], isRight).check(), { code: "FATAL_CLOCK", message });
  await assert.rejects(checkOf(t, [database], true).confirm(), { code: "FATAL_CLOCK", message });
  behind = 0;
  await checkOf(t, [database], false).check();
});

test("where no other clock answers, the advised option confirms a jump", async (t) => {
  const [usual, confirmed] = [checkOf(t, [], false), checkOf(t, [], true)];
  await Promise.all([usual.check(), confirmed.check()]);
  const later = Date.now() + 3_600_000;
  t.mock.method(Date, "now", () => later);
  await assert.rejects(usual.check(), { message: /jumped.*--clock-is-right/ });
  await confirmed.check();
});
