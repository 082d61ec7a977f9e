/** Gets a root of the notary's map that covers every entry that the notary has acknowledged so far. */
import { poll } from "../../async/schedule.ts";
import { AttestryError, isAttestryError } from "../../errors.ts";
import { parseStatusProof } from "../../map/status-proof.ts";
import type { EnrolledIssuer } from "../api-types.ts";
import { withinRate } from "../batched-notary.ts";
import { matchesRevokedIssuers, readSignedRoot, type SignedRoot } from "../mirror-layout.ts";
import type { LogSource } from "../monitor/served-log.ts";

/** How many seconds to wait for a root that is new enough. A notary reuses a root for ten seconds. */
const maxWaitSeconds = 15;

type NewestRoot = { root: SignedRoot; revokedIssuers: EnrolledIssuer[] };

/**
 * @returns the root, and the revoked issuers that it names
 * @throws UNAVAILABLE_LOG from a notary that is behind; VERIFY_UNTRUSTED; the errors of `NotaryClient`
 */
export async function fetchNewestRoot(source: LogSource): Promise<NewestRoot> {
  const { notary, status, mirror } = source;
  const lastIndex = mirror === undefined ? (await findLogSize(source)) - 1 : -1;
  // The root in an entry's status proof covers that entry. Some entries, such as root statements, have no status proof.
  // Any record has one, even a record that does not exist, but its root may be a few seconds old.
  const fetchRecordProof = (): Promise<Uint8Array> => notary.recordStatusProof({ register: "-", record: "-" });
  async function tryFetchRoot(): Promise<NewestRoot | undefined> {
    const proof = await withinRate(() =>
      // harmless: tried again
      lastIndex < 0 ? fetchRecordProof() : notary.statusProof(lastIndex).catch(fetchRecordProof),
    );
    const root = await readSignedRoot(parseStatusProof(proof).root, status);
    const revokedIssuers = (await withinRate(() => notary.listIssuers())).filter(
      ({ revokedAt }) => revokedAt !== undefined,
    );
    return root.statedRoot.covered.size >= lastIndex && matchesRevokedIssuers(revokedIssuers, root)
      ? { root, revokedIssuers }
      : undefined;
  }
  let waitedSeconds = 0;
  const newest = await poll(tryFetchRoot, (result) => result !== undefined || waitedSeconds++ === maxWaitSeconds, 1000);
  if (newest !== undefined) return newest;
  throw new AttestryError(
    "UNAVAILABLE_LOG",
    "The notary states no root of its map that covers its newest entry and its revoked issuers.",
  );
}

/**
 * Finds the log's size by asking which entries exist. A notary's status may lag behind the other notaries on its
 * database, but the notary checks the database before it answers that an entry does not exist.
 */
async function findLogSize({ notary, status }: LogSource): Promise<number> {
  const exists = (index: number): Promise<boolean> =>
    withinRate(() => notary.entry(index)).then(
      () => true,
      (error: unknown) => (isAttestryError(error) && error.code === "NOT_FOUND" ? false : Promise.reject(error)),
    );
  let low = status.treeSize;
  let high = status.treeSize;
  for (let step = 1; await exists(high); step *= 16) {
    if (!Number.isSafeInteger(high + step)) throw new AttestryError("UNAVAILABLE_SERVER", "The log has no end.");
    low = high + 1;
    high += step;
  }
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await exists(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
