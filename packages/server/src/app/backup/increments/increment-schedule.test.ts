import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import type { TestContext } from "node:test";
import { stub, testCases } from "../../../../test-kit/cases.ts";
import { scheduleIncrements } from "./increment-schedule.ts";
import type { IncrementAnswer, IncrementTask } from "./process.ts";

interface Case {
  readonly answer?: IncrementAnswer;
  readonly isWriter?: boolean;
  readonly hasBackup?: boolean;
}

const written = { needsSnapshot: false, bytesWritten: 0, pendingCount: 0 };
const needsSnapshot = { needsSnapshot: true, bytesWritten: 0 };

/** A schedule that began some seconds ago, and whose process always gives that answer. */
function start({ answer = written, isWriter = true, hasBackup = true }: Case, t: TestContext) {
  const events: string[] = [];
  const worker = new EventEmitter();
  function send({ job }: IncrementTask): void {
    events.push(job);
    worker.emit("message", answer);
  }
  const fork = t.mock.method(childProcess, "fork", () => Object.assign(worker, { send, kill() {} }));
  syncBuiltinESMExports();
  const clock = t.mock.method(performance, "now", () => 0);
  const schedule = scheduleIncrements({
    options: stub({}),
    shouldRun: () => isWriter,
    hasBackup: () => hasBackup,
    onAttempt: () => async () => {},
    logger: { error: () => events.push("error"), warn: () => events.push("warning"), info() {} },
  });
  clock.mock.mockImplementation(() => 61_000);
  t.after(async () => {
    await schedule.finish();
    fork.mock.restore();
    syncBuiltinESMExports();
  });
  return { schedule, events };
}

testCases(
  "after an attempt, the backup",
  async (given: Case, t) => {
    const { schedule, events } = start(given, t);
    await schedule.run();
    return { lag: schedule.state()?.lagSeconds, events };
  },
  {
    "is up to date": [{}, { lag: 0, events: ["write"] }],
    "is not known to be current if a stored file is missing": [
      { answer: { ...written, problem: "missing" } },
      { lag: undefined, events: ["write", "error"] },
    ],
    "is not known to be current after a failure": [
      { answer: { failure: "full" } },
      { lag: undefined, events: ["write", "error"] },
    ],
    "is not known to be current without a snapshot": [{ answer: needsSnapshot }, { lag: undefined, events: ["write"] }],
    "is left alone by a copy that may not write": [{ isWriter: false }, { lag: undefined, events: [] }],
  },
);

testCases(
  "a stop",
  async (given: Case, t) => {
    const { schedule, events } = start(given, t);
    await schedule.finish();
    return events;
  },
  {
    "writes the last increment": [{}, ["finish"]],
    "warns if that fails": [{ answer: { failure: "full" } }, ["finish", "warning"]],
    "warns if a stored file is missing": [{ answer: { ...written, problem: "missing" } }, ["finish", "warning"]],
    "warns of files that have not arrived": [{ answer: { ...written, pendingCount: 1 } }, ["finish", "warning"]],
    "warns of both": [
      { answer: { ...written, problem: "missing", pendingCount: 1 } },
      ["finish", "warning", "warning"],
    ],
    "writes nothing without a backup": [{ hasBackup: false }, []],
    "writes nothing from a copy that may not write": [{ isWriter: false }, []],
  },
);
