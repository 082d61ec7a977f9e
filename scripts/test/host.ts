/**
 * A process that runs the test files of its arguments one after another, each with Node's test runner. Modules are then
 * loaded and compiled once for all of them. A file has ended when the event loop is empty. The host exits after a file
 * that failed, or that changed the process's state. `run-files.ts` starts these hosts and reads their output.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { flushCompileCache, syncBuiltinESMExports } from "node:module";
import { resolve } from "node:path";
import { mock, run } from "node:test";
import { spec, type TestEvent } from "node:test/reporters";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { inspect, isDeepStrictEqual } from "node:util";
import { readProcessorSeconds } from "./processor-time.ts";
import { endMarker } from "./run-files.ts";

const isFiltered = process.execArgv.some((option) => /^--test-(name|skip)-pattern/.test(option));

function setExitCodeFromSummary({ success, counts }: { success: boolean; counts: { topLevel: number } }): void {
  const isEmpty = counts.topLevel === 0 && !isFiltered;
  if (isEmpty) console.log("The file declared no test. Did an earlier file of this process import it?");
  if (!success || isEmpty) process.exitCode = 1;
}

/** Prints a test's error as soon as it fails. Node's reporter waits for the end, which a hung file never reaches. */
async function* printCauses(events: AsyncIterable<TestEvent>): AsyncGenerator<TestEvent> {
  for await (const event of events) {
    yield event;
    if (event.type === "test:summary") setExitCodeFromSummary(event.data);
    if (event.type !== "test:fail") continue;
    process.exitCode = 1; // the summary leaves out a failed hook of the file
    const { cause } = event.data.details.error;
    if (cause instanceof Error) console.log(inspect(cause).split("\n").slice(0, 12).join("\n"));
  }
}

/** The process state that a test file could change for the files after it. */
function snapshotProcessState(): unknown[] {
  const { NODE_TEST_WORKER_ID: _, ...environment } = process.env; // Node's runner sets this variable
  const functions = [fs, fs.promises, crypto].flatMap((module) => Object.values(module));
  return [environment, process.cwd(), process.umask(), functions, fetch, Date, Date.now, setTimeout];
}

async function runFile(file: string): Promise<void> {
  // The run gets no files, and so takes the tests that the import declares. If it were given the file, it would hide an
  // error that the file throws after its first test.
  const report = run({ files: [], isolation: "none" }).compose(printCauses).compose(new spec());
  const reportWritten = report.forEach((text) => void process.stdout.write(text));
  await setImmediate(); // the run is ready for tests
  process.argv.splice(1, Infinity, resolve(file));
  process.emit("nextTestFile");
  await import(pathToFileURL(file).href).catch((error: unknown) => {
    console.log(error);
    process.exit(1);
  });
  await reportWritten;
}

const initialState = snapshotProcessState();
let spentSeconds = 0;
for (const file of process.argv.slice(2)) {
  await runFile(file);
  mock.reset();
  syncBuiltinESMExports();
  flushCompileCache(); // or else each host that starts before this one ends would strip the same modules' types
  const seconds = readProcessorSeconds() - spentSeconds;
  spentSeconds += seconds;
  let hostStatus: "failed" | "continues" | "ends" = "failed";
  if (!process.exitCode) hostStatus = isDeepStrictEqual(snapshotProcessState(), initialState) ? "continues" : "ends";
  console.log(`${endMarker}${hostStatus} ${seconds}`);
  if (hostStatus !== "continues") break;
}
