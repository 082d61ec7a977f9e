/**
 * A witness's name, which is part of its verifier keys. Under another name its cosignatures are worthless to every log,
 * so the witness keeps the name in the file `witness.name`.
 */
import { join } from "node:path";
import {
  createVerifierKey,
  encodeHex,
  equalBytes,
  type PublicKey,
  parseNote,
  sha256,
  signatureType,
} from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { WitnessState } from "./witness-state.ts";

export interface WitnessNameDeps {
  readonly folder: string;
  /** The witness's Ed25519 key. */
  readonly key: PublicKey;
  readonly state: WitnessState;
  readonly logger: Pick<Logger, "warn">;
}

/**
 * Returns the given name, or else the one that the witness had before, or else one that follows from its key.
 * @throws MALFORMED_KEY for an invalid name; USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function loadWitnessName(givenName: string | undefined, deps: WitnessNameDeps): Promise<string> {
  const { folder, key, state, logger } = deps;
  const path = join(folder, "witness.name");
  const defaultName = `witness.localhost/${encodeHex(sha256(key.bytes).subarray(0, 4))}`;
  const storedName = (await readPrivateFile(path).catch(fallbackIf(hasCode("NOT_FOUND"), undefined)))?.trim();
  const earlierName = storedName ?? listSigningNames(state, key).find((name) => name !== defaultName);
  const name = givenName ?? earlierName ?? defaultName;
  createVerifierKey(name, key, signatureType.ed25519Cosignature); // an invalid name must not be stored
  if (earlierName !== undefined && name !== earlierName)
    logger.warn({ name, earlierName }, "the witness has another name, so each log must add it again");
  if (name !== storedName) await replacePrivateFile(path, `${name}\n`);
  return name;
}

/** The state may lack the witness's name, but its stored checkpoints show it. */
function listSigningNames(state: WitnessState, key: PublicKey): string[] {
  return state
    .listOrigins()
    .flatMap((origin) => state.getHead(origin)?.note ?? [])
    .flatMap((note) => parseNote(note).signatures)
    .filter(({ name, keyId }) =>
      equalBytes(keyId, createVerifierKey(name, key, signatureType.ed25519Cosignature).keyId),
    )
    .map(({ name }) => name);
}
