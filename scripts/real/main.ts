// `npm run test:real -- NAME`: runs an end-to-end scenario (a "story") on the real programs, and
// prints a report to send in (contributing/testing.md). Exit code 1: a step failed. 2: it could not begin.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { writeAtomically } from "@attestry/files";
import { type AddOnName, findAddOn } from "@attestry/platform/internal/add-ons";
import { findGeth } from "../../packages/network/src/ethereum/geth.ts";
import { azureStory, checkBicep } from "./azure.ts";
import { checkCameraSamples, createCamerasStory } from "./cameras.ts";
import { checkFaketime, createClockStory } from "./clock.ts";
import { checkDocker } from "./docker.ts";
import { checkNftables, firewallStory } from "./firewall.ts";
import { keycloakStory, prepareKeycloak } from "./keycloak.ts";
import { checkKubernetes, kubernetesStory } from "./kubernetes.ts";
import { besuStory, fabricStory, gethStory } from "./ledger-stories.ts";
import { sqlServerStory } from "./sql-server-story.ts";
import { runStory, type StoryFunction } from "./story.ts";
import { checkSystemd, createSystemdStory } from "./systemd.ts";
import { windowsStory } from "./windows.ts";
import { prepareWine } from "./wine.ts";

const root = join(import.meta.dirname, "../..");
const [name = "", ...files] = process.argv.slice(2);

interface StoryEntry {
  readonly run: StoryFunction;
  /** Whether files or cases may follow its name. */
  readonly takesFiles?: true;
  /** Returns facts for the report. @throws an error that says what to do, if the story cannot begin */
  prepare(): Promise<string[]>;
}

async function prepareDocker(addOn?: AddOnName, library = ""): Promise<string[]> {
  const reportLines = await checkDocker();
  if (addOn !== undefined && findAddOn(addOn, library) === undefined)
    execFileSync(join(root, "packages/cli/bin/attestry"), ["install", addOn, "--libraries-only"], { stdio: "inherit" });
  return reportLines;
}

const stories: Readonly<Record<string, StoryEntry>> = {
  besu: { run: besuStory, prepare: prepareDocker },
  fabric: { run: fabricStory, prepare: () => prepareDocker("fabric", "@hyperledger/fabric-gateway") },
  sqlserver: {
    run: sqlServerStory,
    async prepare() {
      if (process.env["ACCEPT_EULA"] === "Y") return prepareDocker("azure", "tedious");
      throw new Error("Microsoft's image of SQL Server needs you to accept its licence. If you do, set ACCEPT_EULA=Y.");
    },
  },
  windows: { run: windowsStory, prepare: async () => prepareWine() },
  keycloak: { run: keycloakStory, prepare: prepareKeycloak },
  kubernetes: { run: kubernetesStory, prepare: checkKubernetes },
  firewall: { run: firewallStory, prepare: checkNftables },
  azure: { run: azureStory, prepare: checkBicep },
  cameras: { run: createCamerasStory(files), prepare: () => checkCameraSamples(files), takesFiles: true },
  clock: { run: createClockStory(files), prepare: checkFaketime, takesFiles: true },
  systemd: { run: createSystemdStory(files), prepare: () => checkSystemd(files), takesFiles: true },
  geth: {
    run: gethStory,
    async prepare() {
      // The story's commands run with another home folder, so they would not find geth in this user's cache.
      process.env["ATTESTRY_GETH"] = (await findGeth()).program;
      return [];
    },
  },
};

function exitWith(message: string): never {
  console.error(message);
  process.exit(2);
}

const storyEntry = Object.hasOwn(stories, name) ? stories[name] : undefined;
if (storyEntry === undefined || (files.length > 0 && !storyEntry.takesFiles))
  exitWith(
    `Usage: npm run test:real -- ${Object.keys(stories).join("|")}\n       npm run test:real -- cameras FOLDER\n       npm run test:real -- clock FILE…\n       npm run test:real -- systemd [CASE…] [OLD.tgz]`,
  );
const reportLines = await storyEntry.prepare().catch((error: Error) => exitWith(error.message));

process.env["ATTESTRY_TEST_OWN_PROCESS"] = "1"; // each command is the real binary
const interruptController = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"])
  process.on(signal, () => interruptController.abort(new Error("Interrupted.")));
const { passed, text } = await runStory(name, storyEntry.run, {
  reportLines,
  signal: interruptController.signal,
  print: console.log,
});
const file = join(root, `.tmp/real-${name}.txt`);
await writeAtomically(file, text, { folderMode: 0o755 });
console.log(
  `\n${text}\nThis report is in ${file}. Please attach it to an issue in Attestry's repository, whether the test passed or not.`,
);
process.exit(passed ? 0 : 1);
