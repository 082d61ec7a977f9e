// The product decides whether a restored copy goes on under its name, and a lost proof closes no office.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseTrustFile } from "@attestry/core";
import { createNotaryClient, createRegisterClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { newMember } from "../../../../notary/test-kit/access/staff.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { checkPaper, handOutPaper, loseOffice, startOnFolder, startRestored } from "../../../test-kit/reopening.ts";
import { backUp } from "./backup.ts";

const statusOf = ({ url }: { readonly url: string }) => createNotaryClient({ url }).status();
const searchAt = ({ url }: { readonly url: string }, token?: string) =>
  createRegisterClient({ url, ...(token && { token }) }).search("land", "T-1");

test("after a disaster", async (t) => {
  const { first, location, clerkToken, kept, lost } = await loseOffice(t, {}, 12);
  const lastLost = lost.at(-1) ?? lost[0];

  await t.test(
    "a lost proof closes no office that a script has reopened, and one act makes the successor",
    async (own) => {
      let copy = await startRestored(own, location);
      await copy.client.confirm("all");
      const raisesAlarm = async () => (await copy.checks.list()).some(({ code }) => code === "lost-entries-seen");
      assert.equal(await raisesAlarm(), false);

      const answer = await checkPaper(copy, lost[0]);
      assert.equal(answer.outcome, "verified");
      assert.ok(
        answer.warnings.some(({ kind }) => kind === "entry_lost"),
        "its number was given out again",
      );
      assert.equal((await statusOf(copy)).closed, undefined);
      assert.equal(await raisesAlarm(), true);
      await handOutPaper(copy); // no number that is still to come is known to be taken

      await checkPaper(copy, lastLost);
      await checkPaper(copy, lost[0]);
      await copy.close();
      copy = await startOnFolder(own, { data: copy.data });
      await assert.rejects(handOutPaper(copy), /503.*Registration is paused/);
      await searchAt(copy);
      await searchAt(copy, clerkToken);
      assert.equal((await copy.fetch("/readyz")).status, 200);
      assert.equal((await checkPaper(copy, kept)).contact, "reached");
      assert.equal(await raisesAlarm(), true);

      assert.notEqual(await copy.client.decide(), first.notary.origin);
      assert.equal((await statusOf(copy)).closed, undefined);
      await handOutPaper(copy);
      assert.equal((await checkPaper(copy, kept)).contact, "behind", "the staff have yet to repeat what was lost");
      await copy.client.confirm("all");
      assert.partialDeepStrictEqual(await checkPaper(copy, kept), { contact: "reached", gap: { isRepeated: true } });
    },
  );

  await t.test("the portal's way begins a successor, and gives out no entry number before that", async (own) => {
    const copy = await startRestored(own, location, { origin: first.notary.origin });
    const { treeSize } = await statusOf(copy);
    const administrator = newMember(copy.url);
    await administrator.browser.fetch(copy.makePortalLink());
    await copy.fetch("/v1/links", { method: "POST", headers: { authorization: `Bearer ${copy.token}` } });
    await assert.rejects(createNotaryClient({ url: copy.url }).statusProof(0, 10), { code: "UNAVAILABLE_LOG" });
    const client = createRestoreClient({ url: copy.url, fetch: administrator.fetch });
    assert.partialDeepStrictEqual(await client.review(), { decision: { finding: "unknown" } });
    assert.equal((await checkPaper(copy, kept)).outcome, "verified");
    assert.equal((await statusOf(copy)).treeSize, treeSize);

    const origin = await client.decide();
    assert.notEqual(origin, first.notary.origin);
    assert.equal(await client.decide(), origin, "a repetition begins no second successor");
    assert.partialDeepStrictEqual(await client.review(), { closed: "restored", gap: { index: treeSize } });
    const { backupTime = assert.fail() } = await client.review();
    assert.equal((await client.confirm("all")).confirmedBackupTime, backupTime, "the public notice names that time");
    for (const paper of lost) assert.equal((await checkPaper(copy, paper)).outcome, "verified");
    await searchAt(copy, clerkToken);
    await handOutPaper(copy);
    const trust = parseTrustFile(await (await copy.fetch("/trust.json")).text());
    const { report } = await checkPaper(copy, kept, trust);
    assert.equal(report?.checks.find(({ name }) => name === "later")?.status, "pass");

    await backUp({ data: copy.data, location });
    await copy.close();
    assert.deepEqual(await findingsOf({ data: copy.data }), []);
    const restarted = await startOnFolder(own, { data: copy.data, origin: first.notary.origin });
    assert.equal(restarted.notary.origin, origin, "the settings may still have the old name");
  });
});
