/**
 * A process that stores five papers at once, and prints the seed of each that was acknowledged. It kills itself at the
 * step that KILL_AT names, as `vault-child.ts` does. Argument: the data folder.
 */
import { writeSync } from "node:fs";
import { samplePaper } from "./sample-papers.ts";
import { localLocation, openTestVault } from "./sample-vault.ts";
import { tellSteps } from "./steps.ts";

const [folder = ""] = process.argv.slice(2);
const [killStep, killCount] = (process.env["KILL_AT"] ?? "").split(":");
let left = Number(killCount);

function reach(step: string): void {
  if (step === killStep && --left === 0) process.kill(process.pid, "SIGKILL");
}

const location = localLocation(folder);
const vault = await openTestVault(
  { after() {} },
  {
    folder,
    catalogue: tellSteps("catalogue", await location.openCatalogue(), reach),
    objects: tellSteps("objects", await location.openObjects(), reach),
    tellIssuer: (issuer) => ({ ...issuer, ...tellSteps("log", { submitAll: issuer.submitAll }, reach) }),
  },
);
await Promise.all(
  [0, 1, 2, 3, 4].map(async (seed) => {
    await vault.storePaper(samplePaper(seed));
    writeSync(1, `${seed}\n`);
  }),
);
await vault.close();
