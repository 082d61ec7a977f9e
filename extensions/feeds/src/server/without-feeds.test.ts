import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { listAlarmSubjects } from "../../../../packages/registers/src/papers/record-papers.ts";
import { isUnderReview, needsRelease } from "../../../../packages/registers/src/records/audience/withdrawals.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import { browardExport, browardMapping, writeExport } from "../../test-kit/server/feeds.ts";

test("registers that are opened without feeds withhold what was fed, and erase none of it by halves", async (t) => {
  const [feedsFolder, register] = [temporaryFolder(t), "instruments"];
  const { feeds, registers, vault } = await openFeedCounter(t, { feedsFolder });
  await feeds.propose(localPrincipal, register, {
    target: "register",
    publishes: "records",
    folder: "a",
    mapping: browardMapping,
  });
  writeExport(join(feedsFolder, "a", "night"), browardExport([{ number: "101" }]));
  await feeds.takeNow(register);
  const { context } = registers.keeper;
  const record = (await context.reader.readRecord(register, "101")) ?? assert.fail("It was not fed.");
  assert.deepEqual([await isUnderReview(context, record), await needsRelease(context, record)], [false, false]);

  const bare = { ...context, feedFacts: undefined };
  assert.deepEqual([await isUnderReview(bare, record), await needsRelease(bare, record)], [true, true]);
  await assert.rejects(listAlarmSubjects(bare, vault, record), { code: "POLICY_FORBIDDEN" });
});
