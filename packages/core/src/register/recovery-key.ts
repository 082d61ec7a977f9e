/** A register's recovery key, which is derived from a code on a printed sheet (docs/format/administration.md). */
import { ed25519 } from "@noble/curves/ed25519.js";
import { encodeUtf8 } from "../bytes.ts";
import { publicKey, type Signer, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";

/** Crockford's base 32, which has no I, L, O or U. */
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const codeLength = 32;

/** 160 random bits, in eight groups of four characters. */
export function createRecoveryCode(): string {
  const characters = [...crypto.getRandomValues(new Uint8Array(codeLength))].map((byte) => alphabet[byte % 32]);
  return characters.join("").replaceAll(/(.{4})(?!$)/g, "$1-");
}

/** Case, spaces, hyphens and look-alike letters do not matter. @throws MALFORMED_KEY */
export function recoverySignerOf(typedCode: string): Signer {
  const code = typedCode.toUpperCase().replaceAll(/[\s-]/g, "").replaceAll("O", "0").replaceAll(/[IL]/g, "1");
  if (code.length !== codeLength || [...code].some((character) => !alphabet.includes(character)))
    throw new AttestryError("MALFORMED_KEY", "A recovery key has eight groups of four letters and digits.");
  const seed = sha256(encodeUtf8(`attestry recovery key\n${code}\n`));
  return { publicKey: publicKey("EdDSA", ed25519.getPublicKey(seed)), sign: async (data) => ed25519.sign(data, seed) };
}
