/**
 * A notary that may lack steps never reports an extract as current. It still reports outdated and revoked ones, which
 * stay true.
 */
import { AttestryError } from "@attestry/core";
import type { VersionStatus } from "@attestry/core/client";
import type { Notary } from "../../notary/notary.ts";

/** @throws UNAVAILABLE_LOG */
export async function unlessBehind<T extends Pick<VersionStatus, "standing">>(
  notary: Pick<Notary, "checkBehind">,
  status: T,
): Promise<T> {
  const behind = status.standing === "current" ? await notary.checkBehind() : undefined;
  if (behind === undefined) return status;
  throw new AttestryError("UNAVAILABLE_LOG", `${behind} It cannot tell whether the extract is still current.`);
}
