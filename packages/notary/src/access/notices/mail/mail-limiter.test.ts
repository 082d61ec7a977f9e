import assert from "node:assert/strict";
import { test } from "node:test";
import { refusal } from "../../../../../server/test-kit/notary.ts";
import { createMailLimiter, type MailAudience } from "./mail-limiter.ts";

const limits = { perMinute: 30, perDay: 100 };

test("the public leaves room for named recipients, and both for the people on duty, by minute and by day", async () => {
  let now = 0;
  const limiter = createMailLimiter(() => now);
  const countSent = async (audience: MailAudience, count = 40) => {
    const attempts = Array.from({ length: count }, () => limiter.run(audience, limits, async () => {}));
    return (await Promise.allSettled(attempts)).filter(({ status }) => status === "fulfilled").length;
  };
  assert.deepEqual([await countSent("public"), await countSent("direct"), await countSent("operators", 3)], [21, 6, 3]);
  const counts = [];
  for (const stepMs of [59_999, 1, 60_000, 60_000, 86_400_000]) {
    now += stepMs;
    counts.push(await countSent("public"));
  }
  assert.deepEqual(counts, [0, 21, 19, 0, 21]);
});

test("failed mails use up nothing; each audience has one connection, and the public does not wait long for it", async () => {
  let now = 0;
  const limiter = createMailLimiter(() => now);
  for (let count = 0; count < 200; count++)
    await assert.rejects(
      limiter.run("public", limits, () => Promise.reject(new Error("down"))),
      /down/,
    );
  const [started, slow] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const first = limiter.run("public", limits, () => {
    started.resolve();
    return slow.promise;
  });
  const second = limiter.run("public", limits, async () => assert.fail("sent"));
  await started.promise;
  await limiter.run("operators", limits, async () => {});
  now += 16_000;
  slow.resolve();
  await first;
  await assert.rejects(second, refusal("PUSHBACK"));
});
