/** Verifies hashed files in groups, so that many files need few requests to the server. */
import type { AttestryError } from "@attestry/core";
import { maxEntryStates } from "@attestry/core/client/judge";
import { asAttestryError } from "../file-errors.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { type HashedExhibit, verifyHashedFile } from "../library/verify-hashed-file.ts";
import type { HashOutcome } from "../notarize/hash-pool.ts";
import type { FileReport, VerifyContext } from "../verify/judge-exhibit.ts";
import type { ProofLocator } from "./verify-options.ts";

/** Merges small groups of files that arrive within half a second, so that fewer requests go to the notary. */
export async function* mergeGroups(
  groups: AsyncIterable<readonly HashOutcome[]>,
): AsyncGenerator<readonly HashOutcome[]> {
  const batch: HashOutcome[] = [];
  let batchStart = performance.now();
  for await (const group of groups) {
    if (batch.push(...group) < 8 * maxEntryStates && performance.now() - batchStart < 500) continue;
    yield batch.splice(0);
    batchStart = performance.now();
  }
  yield batch;
}

/**
 * Verifies a group's files, several at a time, and returns the reports in the files' order.
 * @throws UNSUPPORTED_SERVER
 */
export async function verifyGroup(
  outcomes: readonly HashOutcome[],
  locateProof: ProofLocator,
  verifyContext: VerifyContext,
  challenge: Pick<HashedExhibit, "nonce" | "audience">,
): Promise<readonly (readonly [FoundFile, FileReport | AttestryError])[]> {
  const results: (readonly [FoundFile, FileReport | AttestryError])[] = [];
  // Ledger nodes get a request for each file, so with them fewer files are verified at once.
  const concurrency = verifyContext.ledgers === undefined ? maxEntryStates : 16;
  const remaining = outcomes.entries();
  const verifyRemaining = async (): Promise<void> => {
    for (const [index, { file, digest, firstBytesHex, error }] of remaining) {
      const verification =
        digest &&
        verifyHashedFile(
          { ...challenge, path: file.path, digest, firstBytesHex },
          locateProof(file),
          verifyContext,
        ).catch(asAttestryError);
      results[index] = [file, (await verification) ?? asAttestryError(error)];
    }
  };
  await Promise.all(Array.from({ length: concurrency }, verifyRemaining));

  await checkOnlyServer(verifyContext);
  return results;
}

/** If the only server is too old, no file can be checked, so the run ends with one refusal instead of one for each file. */
async function checkOnlyServer({ notaries }: VerifyContext): Promise<void> {
  const connection = notaries?.length === 1 ? await notaries[0]?.reach() : undefined;
  if (connection !== undefined && "error" in connection && connection.error.code === "UNSUPPORTED_SERVER")
    throw connection.error;
}
