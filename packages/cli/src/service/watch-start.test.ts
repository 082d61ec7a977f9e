import assert from "node:assert/strict";
import { utimesSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryHome } from "../../test-kit/program.ts";
import { createProblemReporter } from "./problem-reporter.ts";
import { watchStart } from "./watch-start.ts";

/** @param looks what each look finds: the state, the count of restarts, and "job" or "no-data". The last one stays. */
async function watch(...looks: string[]): Promise<string[]> {
  const events: string[] = [];
  let index = 0;
  const current = (): string[] => (looks[Math.min(index, looks.length - 1)] ?? "").split(" ");
  await watchStart({
    readUnit() {
      const [activeState = "", count, flag] = current();
      return { activeState, restartCount: Number(count), hasJob: flag === "job" };
    },
    isDataPresent: () => current()[2] !== "no-data",
    startUnit: () => void events.push("start"),
    reportFailure: async () => void events.push("failure"),
    reportRunning: async () => events.push("running") > 0,
    pause: async () => assert.ok(++index < 50, "it never ends"),
  });
  return [...new Set(events)];
}

test("a start is reported as failing only if it keeps failing, or has been given up", async () => {
  assert.deepEqual(await watch("inactive 0 job", "activating 0", "active 0"), ["running"]);
  assert.deepEqual(await watch("activating 7", "activating 8", "active 8"), ["running"], "one crash");
  assert.deepEqual(await watch("activating 0", "activating 1", "inactive 1"), [], "somebody has stopped it");
  assert.deepEqual(await watch("activating 0", "activating 2", "active 2"), ["failure", "running"]);
  assert.deepEqual(
    await watch("active 0", "active 1", "active 2", "inactive 2"),
    ["failure"],
    "crashes after each start",
  );
  assert.deepEqual(await watch("failed 0", "active 0"), ["failure", "running"]);
  assert.deepEqual(await watch("inactive 0 no-data", "inactive 0", "active 0"), ["failure", "start", "running"]);
});

test("a problem is told once a day, also across restarts, and its end only if it was told", async (t) => {
  t.mock.method(process.stderr, "write", () => true);
  const path = join(temporaryHome(t), "told");
  const sent: string[] = [];
  const notice = (subject: string) => ({ subject, lines: [], advice: "" });
  const createReporter = () => createProblemReporter(path, async ({ subject }) => void sent.push(subject));
  await createProblemReporter(path, () => Promise.reject(new Error("down"))).reportProblem(() => notice("lost"));
  await createReporter().reportEnd(notice("never began"));
  for (const subject of ["first", "too soon"]) await createReporter().reportProblem(() => notice(subject));
  utimesSync(path, 0, Date.now() / 1000 - 90_000);
  await createReporter().reportProblem(() => notice("next day"));
  for (const subject of ["over", "over twice"]) await createReporter().reportEnd(notice(subject));
  assert.deepEqual(sent, ["first", "next day", "over"]);
});
