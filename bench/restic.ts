/** restic, as the peer for storing a folder. */
import { execFileSync, spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { processorSeconds } from "./notary-process.ts";

/** The processor seconds of a first backup into a new repository, with restic's defaults. Undefined without restic. */
export function measureRestic(folder: string, workFolder: string): number | undefined {
  if (spawnSync("restic", ["version"]).error !== undefined) {
    console.error("bench: storing is compared with nothing, since restic is missing: apt-get install restic");
    return undefined;
  }
  const env = { PATH: process.env["PATH"], RESTIC_PASSWORD: "bench" };
  const options = ["--quiet", "--repo", join(workFolder, "repository"), "--cache-dir", join(workFolder, "cache")];
  execFileSync("restic", [...options, "init"], { env });
  const before = processorSeconds(process.pid);
  execFileSync("restic", [...options, "backup", folder], { env });
  const seconds = processorSeconds(process.pid) - before;
  rmSync(workFolder, { recursive: true });
  return seconds;
}
