/**
 * Approvals: signatures over a step (docs/format/register.md). Each party signs with their own key. Nobody can use the
 * signature for another step, or for anything but an approval.
 */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { asMap } from "../cose/cbor.ts";
import { coseKeyFromMap, coseKeyToMap, keyThumbprint } from "../cose/cose-key.ts";
import { isRsa } from "../crypto/crypto-provider.ts";
import { type PublicKey, type Signer, verifySignature } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { liftingHash } from "./abi/lifting-hash.ts";
import {
  bytesCodec,
  type CborCodec,
  listCodec,
  literalCodec,
  mapCodec,
  optionalCodec,
  stepErrorCode,
  unionCodec,
  visibleTextCodec,
} from "./cbor-codec.ts";
import { isPasskeyApproval, type PasskeyApproval } from "./passkey.ts";
import type { Hash, RegisterParty } from "./record-state.ts";

/** Made with a plain key. */
export interface KeyApproval {
  readonly kind: "key";
  readonly key: PublicKey;
  /** Raw: r ‖ s for ECDSA. */
  readonly signature: Uint8Array;
  /** Ids of blocking entries that a court lifts for the step. If set, the signature is over `liftingHash`. */
  readonly lifts?: readonly string[] | undefined;
}

export type Approval = KeyApproval | PasskeyApproval;

/** The text that is signed. @param hash of a step (`stepHash`) or an order (`orderHash`) */
export function approvalText(hash: Hash): Uint8Array {
  return encodeUtf8(`attestry register approval\nsha-256 ${hash}\n`);
}

/** @param lifts the ids of the blocking entries that a court lifts for the step */
export async function signApproval(hash: Hash, signer: Signer, lifts?: readonly string[]): Promise<KeyApproval> {
  const signedHash = lifts === undefined ? hash : liftingHash(hash, lifts);
  return {
    kind: "key",
    key: signer.publicKey,
    signature: await signer.sign(approvalText(signedHash)),
    ...(lifts && { lifts }),
  };
}

/** The blocking entries that each signer lifts for the step. They take effect only if the signer is a court. */
export function liftsOf(approvals: readonly Approval[]): Map<RegisterParty, readonly string[]> {
  return new Map(
    approvals.flatMap((approval): [RegisterParty, readonly string[]][] =>
      approval.kind === "key" && approval.lifts !== undefined ? [[partyOf(approval.key), approval.lifts]] : [],
    ),
  );
}

const partyCache = new WeakMap<PublicKey, RegisterParty>();

export function partyOf(key: PublicKey): RegisterParty {
  if (isRsa(key.algorithm))
    throw new AttestryError("MALFORMED_KEY", "A party to a register needs a key of P-256, P-384 or Ed25519, not RSA.");
  const party = partyCache.get(key) ?? encodeHex(keyThumbprint(key));
  partyCache.set(key, party); // officers sign thousands of steps with one key
  return party;
}

/**
 * Checks the signatures, and returns the parties that made them, in the given order and without duplicates.
 * @param passkeyOrigin the origin at which passkeys sign; without it no passkey's approval is accepted
 * @param thread as for `verifySignature`
 * @throws VERIFY_SIGNATURE when an approval is not a valid signature over this hash
 */
export async function checkApprovals(
  hash: Hash,
  approvals: readonly Approval[],
  passkeyOrigin?: string | undefined,
  thread?: "background",
): Promise<RegisterParty[]> {
  const plainText = approvalText(hash);
  const results = await Promise.all(
    approvals.map((approval) => {
      if (approval.kind === "key") {
        const { key, signature, lifts } = approval;
        return verifySignature(
          key,
          lifts === undefined ? plainText : approvalText(liftingHash(hash, lifts)),
          signature,
          thread,
        );
      }
      return passkeyOrigin !== undefined && isPasskeyApproval(hash, approval, passkeyOrigin);
    }),
  );
  const parties = approvals.map(({ key }) => partyOf(key));
  const invalidParty = parties[results.indexOf(false)];
  if (invalidParty !== undefined)
    throw new AttestryError("VERIFY_SIGNATURE", "An approval is not for this step. Its signer must approve again.", {
      data: { party: invalidParty },
    });
  return [...new Set(parties)];
}

const keyCodec: CborCodec<PublicKey> = {
  encode: coseKeyToMap,
  decode: (value, label) => {
    const members = asMap(value, label, stepErrorCode);
    const publicKey = coseKeyFromMap(members);
    if (members.size === (publicKey.algorithm === "EdDSA" ? 3 : 4)) return publicKey;
    throw new AttestryError(stepErrorCode, `${label} has more members than a key needs.`);
  },
};

export const approvalCodec: CborCodec<Approval> = unionCodec<Approval, "kind">("kind", {
  key: mapCodec<KeyApproval>({
    kind: literalCodec("key"),
    key: keyCodec,
    signature: bytesCodec,
    lifts: optionalCodec(listCodec(visibleTextCodec(40), 256)),
  }),
  passkey: mapCodec<PasskeyApproval>({
    kind: literalCodec("passkey"),
    key: keyCodec,
    authenticator: bytesCodec,
    client: bytesCodec,
    signature: bytesCodec,
  }),
});
