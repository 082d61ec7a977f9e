/**
 * Under systemd, root copies renewed certificates for the service, and refuses those that cannot be served. It leaves the
 * reason in a file beside the copies, so that the notary's checks show it too.
 */
import { existsSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomically } from "@attestry/files";

export const refusalPathIn = (tlsFolder: string): string => join(tlsFolder, "attestry-renewal-refused");

/** @param problem undefined once a renewal has succeeded */
export async function saveRenewalRefusal(tlsFolder: string, problem: string | undefined): Promise<void> {
  if (problem === undefined) await rm(refusalPathIn(tlsFolder), { force: true });
  else await writeAtomically(refusalPathIn(tlsFolder), problem, { mode: 0o644 });
}

export function readRenewalRefusal(path: string | undefined): string | undefined {
  return path !== undefined && existsSync(path) ? readFileSync(path, "utf8") : undefined;
}
