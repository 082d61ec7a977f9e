/** What became of a file in a run of `notarize` or `watch`. */
import { existsSync } from "node:fs";
import type { AttestryError } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { asAttestryError } from "../file-errors.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { saveCopy, writeFileAtomic } from "../files/write-file.ts";
import type { EndingResult } from "./end-entries.ts";
import { existingProofError, type RequestedClaims, readProofStatus } from "./proof-status.ts";
import { newProofPathFor } from "./sign-file.ts";

/** The result for a file. */
export type FileOutcome =
  /**
   * The file's proof was written. An earlier proof of that name was saved as `kept` unless it was empty. `wasDamaged`:
   * the earlier proof was not a valid proof file.
   */
  | ({
      status: "notarized";
      proofPath: string;
      digest: Uint8Array;
      index: number;
      kept?: string;
      wasDamaged?: true;
      object?: string;
    } & RegistrationNotes)
  /** The file already had a proof of this content. `object`: its id in the vault. */
  | { status: "already"; proofPath: string; digest: Uint8Array; object?: string }
  /** The file's proof is of other content, or differs from the options; nothing was changed. */
  | { status: "changed" | "differs"; proofPath: string; error: AttestryError }
  /** The file was skipped, because its issuer has revoked or replaced the content, or because the content was erased. */
  | { status: "withdrawn" | "erased"; digest: Uint8Array; error: AttestryError }
  /** The file has no proof because of its own error. */
  | { status: "failed"; error: AttestryError }
  /** The file has no proof because another error stopped the run. */
  | { status: "left"; error: AttestryError };

/** What a user must know about a registration, besides its proof. */
export interface RegistrationNotes {
  /** Set if `revive` has put withdrawn content back in force, or stored erased content again. */
  readonly wasWithdrawn?: boolean | undefined;
  readonly wasErased?: boolean | undefined;
  readonly ended?: EndingResult["ended"] | undefined;
  readonly stillInForce?: EndingResult["stillInForce"] | undefined;
}

export function withNotes(outcome: FileOutcome, notes: RegistrationNotes): FileOutcome {
  if (outcome.status !== "notarized") return outcome;
  const { wasWithdrawn, wasErased, ended, stillInForce } = notes;
  return {
    ...outcome,
    ...(wasWithdrawn && { wasWithdrawn }),
    ...(wasErased && { wasErased }),
    ...(ended?.length && { ended }),
    ...(stillInForce?.length && { stillInForce }),
  };
}

/** Whether the content was refused because it was withdrawn or erased. */
export const isBarred: (error: unknown) => boolean = hasCode("POLICY_ERASED", "POLICY_WITHDRAWN");

export function toFailedOutcome(error: AttestryError, digest: Uint8Array | undefined): FileOutcome {
  if (digest !== undefined && error.code === "POLICY_WITHDRAWN") return { status: "withdrawn", digest, error };
  if (digest !== undefined && error.code === "POLICY_ERASED") return { status: "erased", digest, error };
  return { status: "failed", error };
}

/** The result for a file whose proof is of other content or differs from the options. */
export function toRefusedOutcome(
  status: "differs" | "changed",
  file: FoundFile,
  proofPath: string,
  claims: RequestedClaims,
): FileOutcome {
  return { status, proofPath, error: existingProofError(status, file, proofPath, claims) };
}

/**
 * Writes the proof. An earlier proof at that path is first saved under a numbered name.
 * @param keepsOtherProof refuse instead if that proof is of other content, as when another run has just written it
 */
export function writeProof(
  file: FoundFile,
  out: string | undefined,
  digest: Uint8Array,
  { index, proof }: { readonly index: number; readonly proof: Uint8Array },
  { keepsOtherProof = false } = {},
): Extract<FileOutcome, { status: "notarized" | "failed" }> {
  const proofPath = newProofPathFor(file, out);
  try {
    const earlierStatus = existsSync(proofPath) ? readProofStatus(proofPath, digest, {}) : undefined;
    if (earlierStatus === "changed" && keepsOtherProof) throw existingProofError("changed", file, proofPath, {});

    const backupPath = earlierStatus && saveCopy(proofPath);
    // Only in a folder of proofs can two different files race for one name.
    writeFileAtomic(proofPath, proof, { exclusive: earlierStatus === undefined && out !== undefined });
    const earlierProofInfo = {
      ...(backupPath === undefined ? {} : { kept: backupPath }),
      ...(earlierStatus === "open" && { wasDamaged: true as const }),
    };
    return { status: "notarized", proofPath, digest, index, ...earlierProofInfo };
  } catch (error) {
    return { status: "failed", error: asAttestryError(error) };
  }
}
