/**
 * Checks a server's unsigned answers against the map that the log signed. Such a server is a mirror, a notary behind a
 * proxy that drops headers, or an impostor. A client cannot tell these three apart, so each must prove its answers.
 */
import { isAttestryError } from "../errors.ts";
import { parseStatusProof } from "../map/status-proof.ts";
import { emptyTrust } from "../trust/trust-file.ts";
import { maxClockSkewSeconds } from "../verify/check-not-before.ts";
import { checkStatus } from "../verify/check-status.ts";
import { formatIsoTime } from "../verify/run-check.ts";
import type { ConnectedNotary } from "./check-notary.ts";
import type { VerifiedProof } from "./fetch-later-statements.ts";
import { matchesRevokedIssuers, readSignedRoot } from "./mirror-layout.ts";

/**
 * The evidence for the server's list of revoked issuers.
 * - `notary`: the notary itself. The time that it gives for an entry's registration then counts too.
 * - `root`: the hash in a root statement
 * - `nothing`: only the claim of a server that anybody may run
 */
export type IssuersBasis = "notary" | "root" | "nothing";

export interface ResponseBasis {
  readonly issuersBasis: IssuersBasis;
  /** Why it is not proved that nothing has revoked the entry or its issuer. */
  readonly failureReason?: string | undefined;
  /** The issuer of a later statement that the map lists. */
  readonly laterIssuer?: string | undefined;
}

/**
 * Does not throw on a bad answer.
 * @param status the server's status proof of the entry, if it gave one
 */
export async function checkUnsignedAnswers(
  connection: ConnectedNotary,
  { proof: { statement }, report, trust }: VerifiedProof,
  status: Uint8Array | undefined,
): Promise<ResponseBasis> {
  try {
    // An entry that was registered after its issuer's revocation has no status proof. The root is then taken from the
    // status proof of a made-up record, which always exists.
    const statusProof = status ?? (await connection.notary.recordStatusProof({ register: "-", record: "-" }));
    const root = await readSignedRoot(parseStatusProof(statusProof).root, connection.status);
    const now = Math.floor(Date.now() / 1000);
    const isRecent = now - root.asOf <= maxClockSkewSeconds;
    if (!matchesRevokedIssuers(await connection.issuers(), root))
      return {
        issuersBasis: "nothing",
        failureReason: "The server's list of revoked issuers is not the one that the log signed.",
      };
    const issuersBasis = root.statedRoot.revokedIssuers === undefined ? "nothing" : "root";
    if (issuersBasis === "nothing" && connection.mirror === undefined)
      return { issuersBasis, failureReason: "The log has not signed the server's list of revoked issuers." };
    // A mirror's age is shown in the verdict, and the trust file's `maxStatusAge` is checked with the status proof.
    if (!isRecent && connection.mirror === undefined && trust.maxStatusAge === undefined)
      return {
        issuersBasis,
        failureReason: `The server's status proof is from ${formatIsoTime(root.asOf)}: its copy of the log is old.`,
      };
    if (status === undefined) return { issuersBasis };
    // The log's signature is enough here, as it is for a notary's answer. The witnesses are checked by `verify`.
    const { logs, revokers } = trust;
    const entryContext = { statement, origin: report.entry?.origin, trust: { ...emptyTrust, logs, revokers } };
    const { check } = await checkStatus(entryContext, { embeddedProof: undefined, fetchedProof: status }, now);
    if (check.status === "pass") return { issuersBasis };
    return { issuersBasis, failureReason: check.detail, laterIssuer: check.facts?.["by"] as string | undefined };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return { issuersBasis: "nothing", failureReason: `The server did not prove its answer: ${error.message}` };
  }
}
