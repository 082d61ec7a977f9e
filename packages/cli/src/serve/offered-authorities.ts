/** The public time stamp authorities that `attestry up` offers. Tests and trials put stand-ins in their place. */
import { AttestryError } from "@attestry/core";
import type { PublicAuthority } from "@attestry/server";
import { readTimeStampAuthority } from "../settings/time-stamp-authority.ts";

const variable = "ATTESTRY_STAND_IN_AUTHORITIES";

/**
 * @param standIns "none", or items of the form URL=ROOTS.pem with commas between them. If it is set at all, the real
 *   authorities are not on offer.
 * @throws USAGE, USAGE_FILE
 */
export async function listOfferedAuthorities(
  standIns: string | undefined = process.env[variable],
): Promise<PublicAuthority[]> {
  if (standIns === undefined) return (await import("@attestry/server")).listPublicAuthorities();
  if (standIns === "none") return [];
  return standIns.split(",").map((text, index) => {
    const { url, roots } = readTimeStampAuthority(text, variable);
    if (!["127.0.0.1", "localhost", "[::1]"].includes(new URL(url).hostname))
      throw new AttestryError("USAGE", `${variable} takes only addresses on this machine. For others, use --tsa.`);
    return { organization: `Mock authority ${index + 1}`, url, roots, minPauseMs: 200, everyMs: 1000 };
  });
}
