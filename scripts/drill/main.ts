// `npm run drill [NAME…]`: the failover drills, on real processes (docs/set-up/several-notaries.md). Prints each step and whether each
// guarantee held. The exit code is 1 if one did not, and 2 if a drill could not begin.
import { clusterDrill } from "./cluster-drill.ts";
import { type Drill, runDrill } from "./drill.ts";
import { listInstallCommands } from "./external-programs.ts";
import { lostFolderDrill } from "./lost-folder-drill.ts";
import { frozenDrill, outdatedDrill } from "./silence-drills.ts";
import { laggingDrill, synchronousDrill } from "./standby-drills.ts";

process.env["ATTESTRY_TEST_OWN_PROCESS"] = "1"; // a drill runs the real binary

const drills = new Map<string, Drill>([
  ["cluster", clusterDrill],
  ["frozen", frozenDrill],
  ["outdated", outdatedDrill],
  ["lagging", laggingDrill],
  ["synchronous", synchronousDrill],
  ["keys", lostFolderDrill],
]);

const names = process.argv.length > 2 ? process.argv.slice(2) : [...drills.keys()];
if (!names.every((name) => drills.has(name))) {
  console.error(`Usage: npm run drill [-- NAME…]. The drills are: ${[...drills.keys()].join(", ")}.`);
  process.exit(2);
}

let failedCount = 0;
let skippedCount = 0;
for (const drill of names.flatMap((name) => drills.get(name) ?? [])) {
  console.log(drill.title);
  const installCommands = listInstallCommands(drill.requiredPrograms);
  if (installCommands.length === 0) failedCount += await runDrill(drill);
  else {
    skippedCount += 1;
    console.log(["  It was not run. Install what it needs:", ...installCommands].join("\n    "));
  }
}
if (failedCount > 0) console.log(`${failedCount} of the promises did not hold.`);
if (skippedCount > 0) console.log(`${skippedCount} of the drills could not begin.`);
if (failedCount + skippedCount === 0) console.log("Every promise held.");
if (failedCount > 0) process.exit(1);
process.exit(skippedCount > 0 ? 2 : 0);
