// A refusal must name a cure that works.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createClockCheck, type OtherClock } from "./clock-check.ts";
import { loadUnconfirmedTime } from "./unconfirmed-time.ts";

const day = 86_400;

/** @param gap the age of the last head in days. `daysLater` gives the unconfirmed days that the next start finds. */
function checkOf(t: TestContext, otherClocks: readonly OtherClock[], isConfirmedByOperator: boolean, gap = 0) {
  const folder = mkdtempSync(join(tmpdir(), "attestry-clock-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const open = () => loadUnconfirmedTime(join(folder, "unconfirmed"));
  const stored = { path: join(folder, "clock"), unconfirmedTime: open(), lastHeadTime: Date.now() / 1000 - gap * day };
  const check = createClockCheck({ otherClocks, isConfirmedByOperator, ...stored, logger: { warn: () => {} } });
  return { ...check, daysLater: () => Math.round(open().seconds / day) };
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

test("a long gap is confirmed by another machine's clock or by the operator, and by no clock of this machine", async (t) => {
  const agreeing = { name: "the database", read: async () => Date.now() };
  const cases = [
    { others: [], isRight: false, gap: 40, days: 40 },
    { others: [], isRight: false, gap: 0.9, days: 0 },
    { others: [], isRight: true, gap: 40, days: 0 },
    { others: [agreeing], isRight: false, gap: 40, days: 0 },
    { others: [{ ...agreeing, isLocal: true }], isRight: false, gap: 40, days: 40 },
  ];
  for (const { others, isRight, gap, days } of cases) {
    const { check, daysLater } = checkOf(t, others, isRight, gap);
    await check();
    assert.equal(daysLater(), days, JSON.stringify({ others, isRight, gap }));
  }
});

test("a clock that is set back again leaves no unconfirmed time", async (t) => {
  const wrong = Date.now() + 40 * day * 1000;
  const ahead = t.mock.method(Date, "now", () => wrong);
  const { check, daysLater } = checkOf(t, [], false, 40);
  await check();
  ahead.mock.restore();
  assert.equal(daysLater(), 0);
});
