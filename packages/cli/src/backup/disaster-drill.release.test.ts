// An office at work is killed at a seeded moment, loses its folder, and is restored by the command on its recovery sheet.
// ATTESTRY_TEST_SEED runs other moments.

import assert from "node:assert/strict";
import { describe, type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { sha256 } from "@attestry/core";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { newMember } from "../../../notary/test-kit/access/staff.ts";
import { officeAt } from "../../../registers/test-kit/counter.ts";
import { recordDeed } from "../../../registers/test-kit/restored-office.ts";
import { createDice } from "../../../server/test-kit/simulation/dice.ts";
import { startDrillOffice } from "../../test-kit/disaster/drill-office.ts";
import { startOfficeWork } from "../../test-kit/disaster/office-work.ts";

async function startDrill(t: TestContext, seed: string, hasWitness: boolean) {
  const dice = createDice(seed);
  const office = await startDrillOffice(t, hasWitness);
  const { url } = office.admin();
  const work = await startOfficeWork(office.admin());
  const tasks = Object.values(work.tasks);
  const readStatus = () => createNotaryClient({ url }).status();
  for (const task of tasks) await task();

  return {
    office,
    work,
    readStatus,

    /** Returns the time until which the check had reported everything as backed up. */
    async killAtWork(moment: "during a task" | "during an increment"): Promise<number> {
      await office.awaitBackup();
      await work.tasks.deed();
      for (let count = dice.below(3); count > 0; count--) await dice.pick(tasks)?.();
      const backedUpTime = await office.readBackedUpTime();
      assert.ok(backedUpTime > 0, "the backup is at most a minute behind");
      const writing = moment === "during an increment" ? office.awaitBackupWrite() : undefined;
      let isKilled = false;
      const lastTask = dice
        .pick(tasks)?.()
        .catch((error: unknown) => {
          if (!isKilled) throw error;
        });
      await writing;
      await sleep(dice.below(100));
      isKilled = true;
      await office.kill();
      await lastTask;
      return backedUpTime;
    },

    /** Takes the requests of the page "After a restore", in a session from the one-time link. Returns the decision. */
    async reopenInPortal() {
      const administrator = newMember(url);
      const link = new URL((await office.command("token", "link")).trim());
      await administrator.browser.fetch(url + link.pathname + link.search);
      const client = createRestoreClient({ url, fetch: administrator.fetch });
      const { decision, takeover } = await client.review();
      assert.notEqual(takeover, "rehearsal");
      if (takeover === "waiting") await client.takeOver();
      await client.decide();
      await office.enrollWithWitness();
      await client.confirm("access");
      await client.confirm("all");
      return decision;
    },

    /** Checks that nothing from before that time is lost, and has the staff repeat what is. Returns the number of lost acts. */
    async repeatLostActs(backedUpTime: number): Promise<number> {
      const lostActs = [];
      for (const act of work.acts) if (!(await act.isKept())) lostActs.push(act);
      const tooOld = lostActs.filter(({ acknowledgedAt }) => acknowledgedAt < backedUpTime).map(({ name }) => name);
      assert.deepEqual(tooOld, [], "these acts were reported as backed up");
      t.diagnostic(`Of ${work.acts.size} acts, these were lost: ${lostActs.map(({ name }) => name).join(", ")}`);
      for (const act of lostActs) {
        work.acts.delete(act);
        await act.repeat?.();
      }
      return lostActs.length;
    },

    /** Citizens check every paper. Returns how many of them are told that the office has lost their entry. */
    async checkPapers(): Promise<number> {
      let lostCount = 0;
      for (const { name, content, proof } of work.papers) {
        const { outcome, warnings } = await judgeContent(
          { digest: sha256(content), content: contentOf(content), ...(proof && { proof }) },
          { pins: { list: () => [], add() {} }, reach: () => reachNotary({ url }), takesKeysOfProofs: true },
        );
        assert.equal(outcome, "verified", name);
        assert.equal((await readStatus()).closed, undefined, `the check of ${name} has closed the office`);
        if (warnings.some(({ kind }) => kind === "entry_lost")) lostCount += 1;
      }
      return lostCount;
    },

    async goOn(): Promise<void> {
      await work.tasks.deed();
      await work.tasks.step();
    },

    async hasAlarm(): Promise<boolean> {
      const { items } = await createAccessClient(office.admin()).checks();
      return items.some(({ code }) => code === "lost-entries-seen");
    },
  };
}

const firstSeed = process.env["ATTESTRY_TEST_SEED"] ?? "drill";
const seeds = Array.from({ length: 3 }, (_, index) => `${firstSeed} ${index + 1}`);

// The two offices run at once, since each mostly waits for its next increment.
for (const seed of sampleCases(seeds, 1))
  describe(`with the seed "${seed}"`, { concurrency: true }, () => {
    test("without a witness: a script, then a rehearsal beside the office, then a real disaster", async (t) => {
      const { office, work, ...drill } = await startDrill(t, `${seed} alone`, false);
      const { origin } = await drill.readStatus();
      const backedUpTime = await drill.killAtWork("during a task");
      await office.loseAndRestore();
      await office.command("reopen", "--confirm", "all", "--take-over");
      assert.equal((await drill.readStatus()).origin, origin, "a script keeps the log's name");
      await drill.repeatLostActs(backedUpTime);
      await drill.goOn();
      const lostPaperCount = await drill.checkPapers();
      t.diagnostic(`Lost proofs that turned up: ${lostPaperCount}`);
      assert.equal(await drill.hasAlarm(), lostPaperCount > 0);

      await office.awaitBackup(); // so the successor begins while increments are written
      await office.command("reopen", "--decide", "--confirm", "all");
      const { origin: successor } = await drill.readStatus();
      assert.equal(successor !== origin, lostPaperCount > 0);
      assert.equal(await drill.hasAlarm(), false);
      await office.awaitBackup();
      await drill.goOn();

      const rehearsal = await office.startRehearsal();
      assert.match(rehearsal.report, /This copy is a rehearsal/);
      await recordDeed(officeAt(rehearsal.url, work.clerkToken), "REHEARSAL, RITA");
      await drill.goOn();
      await rehearsal.stop();
      await drill.goOn();
      await office.awaitBackup();

      await office.kill();
      await office.loseAndRestore();
      await drill.reopenInPortal();
      assert.equal(await drill.repeatLostActs(Date.now()), 0);
      const { anybody } = officeAt(office.admin().url, work.clerkToken);
      assert.doesNotMatch(JSON.stringify(await anybody.search("instruments", "REHEARSAL")), /RITA/);
      await drill.goOn();
      await drill.checkPapers();
    });

    test("with a witness: the portal, and a second disaster under the successor", async (t) => {
      const { office, ...drill } = await startDrill(t, `${seed} witnessed`, true);
      const origins = [(await drill.readStatus()).origin];
      for (const moment of ["during a task", "during an increment"] as const) {
        const backedUpTime = await drill.killAtWork(moment);
        await office.loseAndRestore();
        const decision = await drill.reopenInPortal();
        assert.partialDeepStrictEqual(decision?.sightings, [{ kind: "witness" }]);
        const { origin } = await drill.readStatus();
        assert.ok(!origins.includes(origin), "the log goes on under a new name");
        origins.push(origin);
        await drill.repeatLostActs(backedUpTime);
        await drill.checkPapers();
        await drill.goOn();
        assert.equal(await drill.hasAlarm(), false);
      }
    });
  });
