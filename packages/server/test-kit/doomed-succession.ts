/**
 * Carries out a folder's pending successor, and is killed just before its COUNTth change of a file's name or existence, or
 * sync of a folder. Usage: `node doomed-succession.ts DATA COUNT`.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { finishPendingSuccessor } from "../src/app/backup/pending-successor.ts";

const [data = "", count] = process.argv.slice(2);
let remaining = Number(count);

function countCalls<Args extends unknown[], Result>(original: (...args: Args) => Result): (...args: Args) => Result {
  return (...args) => {
    if (--remaining === 0) process.kill(process.pid, "SIGKILL");
    return original(...args);
  };
}

fs.renameSync = countCalls(fs.renameSync);
fs.rmSync = countCalls(fs.rmSync);
fs.fsyncSync = countCalls(fs.fsyncSync);
fs.promises.rename = countCalls(fs.promises.rename);
syncBuiltinESMExports();
await finishPendingSuccessor({ data });
