/** Finds the witnesses whose confirmation a package lacks, as during a partner's outage (docs/format/package.md). */
import { AttestryError, parseProofFile, type Trust, verify } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import type { Notary } from "@attestry/notary/internal/notary";

/** A little more than the time after which a request to a witness fails. */
const maxWaitMs = 6000;

const listRequired = ({ status }: Notary): Notary["status"]["witnesses"] =>
  status.witnesses.filter(({ isOptional }) => !isOptional);

/** Those of the required witnesses that the proofs lack, by their organizations. Empty if each proof has its quorum. */
export async function findMissingWitnesses(
  notary: Notary,
  proofs: readonly Uint8Array[],
  trust: Trust,
): Promise<string[]> {
  const required = listRequired(notary);
  if (required.length === 0) return [];
  const missing = new Set<string>();
  for (const proof of proofs.flatMap((bytes) => [bytes, parseProofFile(bytes).source?.bytes ?? []].flat())) {
    const { checks, entry } = await verify({ proof, trust });
    if (!checks.some(({ name, status }) => name === "witnesses" && status === "unknown")) continue;
    const behind = required.filter(({ lastSize }) => lastSize <= (entry?.index ?? 0));
    // None is behind if they have come back since the proof was made.
    for (const { organization, name } of behind.length > 0 ? behind : required) missing.add(organization ?? name);
  }
  return [...missing];
}

/** As `findMissingWitnesses`, for an entry. It waits for witnesses that are only slow. */
export async function awaitWitnesses(notary: Notary, index: number, trust: Trust): Promise<string[]> {
  let missing: string[] = [];
  await waitFor(async () => {
    const isExpected = listRequired(notary).some(({ healthy, lastSize }) => healthy && lastSize <= index);
    missing = await findMissingWitnesses(notary, [await notary.proofFile(index)], trust);
    return missing.length === 0 || !isExpected;
  }, maxWaitMs);
  return missing;
}

/** @throws UNAVAILABLE_LOG unless the proof verifies, or lacks only cosignatures */
export async function checkOwnPart(proof: Uint8Array, digest: Uint8Array, trust: Trust): Promise<void> {
  const { witnessGroup: _witnessGroup, ...withoutGroup } = trust;
  const { verdict, summary } = await verify({ proof, digest, trust: { ...withoutGroup, quorum: 0 } });
  if (verdict !== "verified")
    throw new AttestryError("UNAVAILABLE_LOG", `A package made now would not verify. Try again later. ${summary}`);
}

/** Lets the verifying page, whose policy forbids all requests, ask this one notary for the confirmations. */
export function allowRequestsTo(page: Uint8Array, address: string): Uint8Array {
  const { origin } = new URL(address);
  if (!/^https?:\/\/[\w.:-]+$/.test(origin)) return page; // a policy cannot name any other host
  const policyStart = `content="default-src 'none';`;
  return Buffer.from(Buffer.from(page).toString().replace(policyStart, `${policyStart} connect-src ${origin};`));
}
