/**
 * Private keys as PEM: PKCS#8 (RFC 5958 §2), encrypted by PBES2 (RFC 8018 §6.2) with AES-256-CBC and scrypt
 * (RFC 7914 §7), or PBKDF2 (RFC 8018 §A.2) for FIPS mode.
 * The encoder is our own because `KeyObject.export` derives its key with 2,048 rounds of PBKDF2, which a graphics card
 * tries millions of times a second. `openssl pkey` opens the result.
 */
import {
  createCipheriv,
  createPrivateKey,
  createPublicKey,
  generateKeyPair,
  type KeyObject,
  randomBytes,
} from "node:crypto";
import { promisify } from "node:util";
import { normalizePem } from "@attestry/core/internal/pem";
import {
  type Algorithm,
  AttestryError,
  concatBytes,
  decodeBase64Url,
  decodeHex,
  encodeBase64,
  type PublicKey,
  publicKey,
  rsaPublicKey,
} from "@attestry/core/signing";
import { checkScryptAllowed, chooseKdfCost, deriveKey } from "./key-derivation.ts";
import { normalizePassphrase, passphraseFormsOf } from "./passphrase-forms.ts";

const oid = {
  pbes2: decodeHex("06092a864886f70d01050d"),
  scrypt: decodeHex("06092b06010401da47040b"),
  pbkdf2: decodeHex("06092a864886f70d01050c"),
  hmacSha256: decodeHex("06082a864886f70d0209"),
  aes256Cbc: decodeHex("060960864801650304012a"),
} as const;

/** Makes a new private key. */
export async function generatePrivateKey(algorithm: Algorithm): Promise<KeyObject> {
  switch (algorithm) {
    case "ES256":
      return (await promisify(generateKeyPair)("ec", { namedCurve: "P-256" })).privateKey;
    case "ES384":
      return (await promisify(generateKeyPair)("ec", { namedCurve: "P-384" })).privateKey;
    case "EdDSA":
      return (await promisify(generateKeyPair)("ed25519")).privateKey;
    case "ML-DSA-44":
      return (await promisify(generateKeyPair)("ml-dsa-44")).privateKey;
    case "RS256":
    case "PS256":
      return (await promisify(generateKeyPair)("rsa", { modulusLength: 3072 })).privateKey;
  }
}

/**
 * PEM of the private key, encrypted if a passphrase is given, and of its public key, which is not encrypted.
 * @throws USAGE_PASSPHRASE when the passphrase is empty
 */
export async function encodeKeyPem(key: KeyObject, passphrase?: string): Promise<string> {
  if (passphrase === "") throw new AttestryError("USAGE_PASSPHRASE", "The passphrase is empty.");
  const der = key.export({ type: "pkcs8", format: "der" });
  const privatePem =
    passphrase === undefined
      ? encodePem("PRIVATE KEY", der)
      : encodePem("ENCRYPTED PRIVATE KEY", await encryptPkcs8(der, normalizePassphrase(passphrase)));
  return privatePem + createPublicKey(key).export({ type: "spki", format: "pem" });
}

/**
 * The private key in a PEM text; everything else in the text is ignored.
 * @throws USAGE_PASSPHRASE when it is encrypted and the passphrase is missing or wrong, MALFORMED_KEY when there is no
 *   key
 */
export function parseKeyPem(pem: string, passphrase?: string): KeyObject {
  const text = normalizePem(pem);
  const isEncrypted = /^-----BEGIN ENCRYPTED PRIVATE KEY-----|^Proc-Type: 4,ENCRYPTED/m.test(text);
  if (usesScrypt(text)) checkScryptAllowed(); // otherwise it would look like a wrong passphrase
  if (isEncrypted && passphrase === undefined) {
    throw new AttestryError(
      "USAGE_PASSPHRASE",
      "The key is encrypted and no passphrase was given. Name the file that has the passphrase with --passphrase-file, or set ATTESTRY_PASSPHRASE.",
    );
  }
  for (const form of passphraseFormsOf(passphrase ?? "")) {
    try {
      return createPrivateKey({ key: text, format: "pem", passphrase: form });
    } catch {
      // harmless: probe
      // The error is not attached as the cause: OpenSSL's details of a failed decryption would help only an attacker
      // who guesses passphrases.
    }
  }
  throw isEncrypted
    ? new AttestryError("USAGE_PASSPHRASE", "The passphrase is wrong, or the key is damaged.")
    : new AttestryError("MALFORMED_KEY", "The text has no PKCS#8 private key.");
}

/** The members of a public JWK that hold numbers. */
type JwkMember = "x" | "y" | "pub" | "n" | "e";

/**
 * The public half of a private or public key, in core's form.
 * @throws MALFORMED_KEY for anything but P-256, P-384, Ed25519, ML-DSA-44, and RSA from 2,048 bits
 */
export function publicKeyOf(key: KeyObject): PublicKey {
  const algorithm = algorithmOf(key);
  const jwk: Partial<Record<JwkMember, unknown>> = (key.type === "public" ? key : createPublicKey(key)).export({
    format: "jwk",
  });
  const decodeMember = (name: JwkMember): Uint8Array => decodeBase64Url(String(jwk[name]), "MALFORMED_KEY");
  if (algorithm === "RS256") return rsaPublicKey(decodeMember("n"), decodeMember("e"));
  if (algorithm === "EdDSA") return publicKey(algorithm, decodeMember("x"));
  if (algorithm === "ML-DSA-44") return publicKey(algorithm, decodeMember("pub"));
  return publicKey(algorithm, concatBytes(Uint8Array.of(4), decodeMember("x"), decodeMember("y")));
}

function usesScrypt(text: string): boolean {
  const [, base64 = ""] = /BEGIN ENCRYPTED PRIVATE KEY-----([^-]+)/.exec(text) ?? [];
  return Buffer.from(base64, "base64").includes(Buffer.from(oid.scrypt));
}

function algorithmOf(key: KeyObject): Algorithm {
  const curve = key.asymmetricKeyDetails?.namedCurve;
  if (key.asymmetricKeyType === "rsa") return "RS256";
  if (key.asymmetricKeyType === "ed25519") return "EdDSA";
  if (key.asymmetricKeyType === "ml-dsa-44") return "ML-DSA-44";
  if (key.asymmetricKeyType === "ec" && curve === "prime256v1") return "ES256";
  if (key.asymmetricKeyType === "ec" && curve === "secp384r1") return "ES384";
  const keyKind = curve ?? key.asymmetricKeyType ?? "an unknown kind";
  throw new AttestryError("MALFORMED_KEY", `The key is ${keyKind}; use P-256, P-384, Ed25519, RSA or ML-DSA-44.`);
}

async function encryptPkcs8(der: Uint8Array, passphrase: string): Promise<Uint8Array> {
  const salt = randomBytes(16);
  const iv = randomBytes(16);
  const cost = chooseKdfCost();
  const key = await deriveKey(passphrase, salt, cost);
  const cipher = createCipheriv("aes-256-cbc", key, iv);
  const encrypted = concatBytes(cipher.update(der), cipher.final());
  const kdf =
    "iterations" in cost
      ? derSequence(
          oid.pbkdf2,
          derSequence(
            derOctets(salt),
            derInteger(cost.iterations),
            derSequence(oid.hmacSha256, encodeTlv(0x05, new Uint8Array())),
          ),
        )
      : derSequence(oid.scrypt, derSequence(derOctets(salt), ...[cost.N, cost.r, cost.p, 32].map(derInteger)));
  return derSequence(
    derSequence(oid.pbes2, derSequence(kdf, derSequence(oid.aes256Cbc, derOctets(iv)))),
    derOctets(encrypted),
  );
}

function encodeTlv(tag: number, content: Uint8Array): Uint8Array {
  const length = content.length;
  let head = [0x82, length >> 8, length & 0xff];
  if (length < 128) head = [length];
  else if (length < 256) head = [0x81, length];
  return concatBytes(Uint8Array.of(tag, ...head), content);
}

function derSequence(...parts: Uint8Array[]): Uint8Array {
  return encodeTlv(0x30, concatBytes(...parts));
}

function derOctets(bytes: Uint8Array): Uint8Array {
  return encodeTlv(0x04, bytes);
}

function derInteger(value: number): Uint8Array {
  const bytes = [value & 0xff];
  for (let rest = value; rest > 127; rest >>= 8) bytes.unshift((rest >> 8) & 0xff);
  return encodeTlv(0x02, Uint8Array.from(bytes));
}

function encodePem(label: string, der: Uint8Array): string {
  const lines = encodeBase64(der).match(/.{1,64}/g) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join("\n")}\n-----END ${label}-----\n`;
}
