/**
 * Which keys speak for the notary: for admission, and for verifiers, who get them in the operator statement
 * (docs/format/authority.md).
 */
import { equalBytes, keyThumbprint, type PublicKey, type Statement } from "@attestry/core";
import { signOperatorStatement } from "@attestry/core/internal/proofs";
import type { HeadSigner } from "./head-signer.ts";
import type { LogState } from "./map/log-state.ts";
import { createNotaryState, type NotaryState } from "./map/notary-state.ts";

export interface NotaryKeys {
  /** The log's signed statement of the agency's name and the notary's keys. */
  readonly operatorStatement: Uint8Array;
  /** Thumbprints of the keys of its events, current and earlier. */
  readonly thumbprints: readonly Uint8Array[];
  readonly notaryState: NotaryState;
  /** Whether the operator statement lists the key. */
  has(key: Statement["key"]): boolean;
}

export interface NotaryKeysOptions {
  readonly signer: Pick<HeadSigner, "receiptSigner" | "receiptKeyThumbprint" | "keyChanges">;
  readonly log: LogState;
  /** The agency's name. */
  readonly agencyName: string | undefined;
}

/** Thumbprints of the log's current and earlier receipt keys, which sign its roots, key changes and corrections. */
export function receiptKeysOf(log: Pick<HeadSigner, "receiptKeyThumbprint" | "keyChanges">): Uint8Array[] {
  return [log.receiptKeyThumbprint, ...log.keyChanges.map(({ from }) => keyThumbprint(from.es256))];
}

/**
 * @param storedKeys the notary's keys, as `readNotaryKeys` gives them
 * @param currentKey the key that signs now, once it is opened
 */
export async function signNotaryKeys(
  { signer, log, agencyName }: NotaryKeysOptions,
  storedKeys: readonly PublicKey[],
  currentKey?: PublicKey,
): Promise<NotaryKeys> {
  const isListed = currentKey === undefined || storedKeys.some(({ bytes }) => equalBytes(bytes, currentKey.bytes));
  const keys = isListed ? storedKeys : [...storedKeys, currentKey];
  const thumbprints = keys.map(keyThumbprint);
  const listedThumbprints = [...thumbprints, ...receiptKeysOf(signer)];
  return {
    operatorStatement: await signOperatorStatement({ name: agencyName, keys: listedThumbprints }, signer.receiptSigner),
    thumbprints,
    notaryState: createNotaryState(log, keys, currentKey),
    has: ({ kind, thumbprint }) =>
      kind === "kid" && listedThumbprints.some((listedThumbprint) => equalBytes(listedThumbprint, thumbprint)),
  };
}
