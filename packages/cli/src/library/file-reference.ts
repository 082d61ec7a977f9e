/** Finds the proof and the entry of a file that a caller names. */
import { AttestryError, encodeHex, equalBytes, leafHash, parseProofFile, type Statement } from "@attestry/core";
import { collectEntries, createNotaryClient, maxLookedUp } from "@attestry/core/client";
import { loadProof } from "../notarize/read-earlier-file.ts";
import { retryWhileUnavailable } from "../notarize/register-statements.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { findFault } from "../verify/refresh-proof.ts";
import { checkPathOrBytes } from "./arguments.ts";
import type { FileReference, NotaryOptions } from "./types.ts";

/**
 * Returns the path or the bytes of the file's proof.
 * @param name the argument, for messages
 * @throws USAGE, USAGE_FILE, NOT_FOUND, VERIFY_DIGEST
 */
export async function resolveReference(
  file: FileReference,
  name: string,
  options: NotaryOptions,
): Promise<string | Uint8Array> {
  if (typeof file === "number") {
    if (!Number.isSafeInteger(file) || file < 0) throw new AttestryError("USAGE", `${name} is not an entry number.`);
    return fetchProof(file, options);
  }
  if (typeof file !== "object" || file === null || !("proof" in file)) {
    checkPathOrBytes(file, name);
    return file;
  }

  // A file that was replaced in place has its successor's proof now. A result still means the version that it names.
  checkPathOrBytes(file.proof, name);
  if (encodeHex(loadProof(file.proof).statement.digest) === file.hash) return file.proof;
  const proof = file.index === undefined ? undefined : await fetchProof(file.index, options);
  if (proof !== undefined && encodeHex(parseProofFile(proof).statement.digest) === file.hash) return proof;
  throw new AttestryError("VERIFY_DIGEST", `${name} is of other content than its result names. Give an entry number.`);
}

/**
 * The server's current proof of an entry. It is checked, since a revocation may be signed on its word.
 * @param expected the entry's statement, if the caller has it
 * @throws NOT_FOUND, VERIFY_UNTRUSTED
 */
export async function fetchProof(index: number, options: NotaryOptions, expected?: Statement): Promise<Uint8Array> {
  const { notary } = await retryWhileUnavailable(() => contactNotary(chooseServer(options), dataFolder(options.data)));
  const bytes = await retryWhileUnavailable(() => notary.proofFile(index));

  const proof = parseProofFile(bytes);
  const { entry } = proof.statement;
  const isThatEntry = proof.receipts[0]?.index === index && equalBytes(entry, expected?.entry ?? entry);
  const fault = isThatEntry ? await findFault(bytes, [proof], options) : "It is of another entry.";
  if (fault === undefined) return bytes;
  throw new AttestryError("VERIFY_UNTRUSTED", `The server's proof of entry ${index} is refused: ${fault}`);
}

/**
 * Looks up the index of the statement's entry at this notary. The index in a proof cannot be used: it may be from another
 * log, and the same number would then be another entry here.
 * @throws NOT_FOUND
 */
export async function findEntryIndex(
  { digest, issuer, subject, entry }: Statement,
  options: NotaryOptions,
): Promise<number> {
  const notary = createNotaryClient({ url: chooseServer(options) });
  const { entries } = await retryWhileUnavailable(() =>
    collectEntries(notary, { digest, issuer, subject }, maxLookedUp),
  );
  const index = entries.find((found) => found.leafHash === encodeHex(leafHash(entry)))?.index;
  if (index === undefined) throw new AttestryError("NOT_FOUND", "This server does not have the proof's entry.");
  return index;
}
