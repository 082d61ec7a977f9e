/**
 * Asks the present notary whether it still has what the journal says was stored. A token that may only store cannot read
 * objects. But it may repeat its commit, which changes nothing, and returns the object if there is one.
 */
import { decodeHex, type ProofFile, parseProofFile } from "@attestry/core";
import type { NotaryClient, VaultClient, VaultObject } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createRefusalError } from "../trust/served-proof.ts";
import { encodeForResubmission } from "./register-statements.ts";
import type { JournalEntry, UploadJournal } from "./upload-journal.ts";

type VaultAnswer = "stored" | "erased" | "lost";

/** The notary looks at the key only if it has no object yet, and so would have to register the statement. */
const isKeyRefused = hasCode("POLICY_ISSUER_REVOKED", "POLICY_ISSUER_UNKNOWN", "VERIFY_CERTIFICATE");

interface VaultClients {
  readonly notary: Pick<NotaryClient, "find" | "proofFile">;
  readonly vault: Pick<VaultClient, "commit">;
}

/**
 * @param proof a proof of the stored content
 * @param checkObject may refuse an object that is stored
 * @throws the notary's errors: no answer is never taken for one
 */
export async function askAboutFile(
  entry: JournalEntry,
  proof: ProofFile,
  { vault }: VaultClients,
  journal: Pick<UploadJournal, "save">,
  checkObject?: (object: VaultObject) => Promise<void>,
): Promise<VaultAnswer> {
  if (entry.isErased) return "erased";
  // A backup that was made during the upload has no more than its beginning.
  const object = await vault
    .commit(entry.id, encodeForResubmission(proof), "storing")
    .catch(fallbackIf(hasCode("NOT_FOUND", "CONFLICT_UPLOAD"), "lost" as const))
    .catch(fallbackIf(isKeyRefused, "lost" as const));
  if (typeof object === "string") return object;
  if (object.hash !== entry.stored) throw createRefusalError(`It has stored another file than ${entry.path}.`);
  if (object.state === "whole") {
    await checkObject?.(object);
    return "stored";
  }
  if (object.state !== "erased") throw createRefusalError(`It does not say whether it has ${entry.path}.`);
  try {
    journal.save({ ...entry, isErased: true });
  } catch (error) {
    if (!hasCode("UNAVAILABLE_STORAGE")(error)) throw error; // a full disk needs this answer to make room
  }
  return "erased";
}

/** As `askAboutFile`, for a stored proof file. The statement about that file is only in the log. */
export async function askAboutProof(
  entry: JournalEntry,
  clients: VaultClients,
  journal: Pick<UploadJournal, "save">,
): Promise<VaultAnswer> {
  if (entry.isErased) return "erased";
  if (entry.stored === undefined) return "lost";
  const [logged] = (await clients.notary.find({ digest: decodeHex(entry.stored), limit: 1 })).entries;
  if (logged === undefined) return "lost";
  return askAboutFile(entry, parseProofFile(await clients.notary.proofFile(logged.index)), clients, journal);
}
