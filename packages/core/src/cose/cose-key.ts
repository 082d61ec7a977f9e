/** COSE_Key (RFC 9052 §7, RFC 9053 §7), its thumbprint (RFC 9679), and key sets. */
import { decodeBase64Url, encodeBase64Url } from "../bytes.ts";
import { isRsa, rsaExponent } from "../crypto/crypto-provider.ts";
import { type Algorithm, type PublicKey, publicKey, rsaPublicKey, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { asArray, asBytes, asMap, type CborMap, decodeCbor, encodeCbor } from "./cbor.ts";

const ktyLabel = 1;
const kidLabel = 2;
const algLabel = 3;
const crvLabel = -1;
const xLabel = -2;
const yLabel = -3;
/** RFC 8230 §4. */
const rsa = { kty: 3, n: -1, e: -2 } as const;

/** COSE algorithm identifiers (RFC 9053 §2, RFC 8812 §2, RFC 8230 §2). The fully specified forms -9, -51 and -19 (RFC 9864 §2) are read too. */
export const coseAlgorithm: Readonly<Record<Exclude<Algorithm, "ML-DSA-44">, number>> = {
  ES256: -7,
  ES384: -35,
  EdDSA: -8,
  RS256: -257,
  PS256: -37,
};

/** @throws VERIFY_ALGORITHM for one that Attestry does not accept */
export function algorithmFromCose(id: unknown): Exclude<Algorithm, "ML-DSA-44"> {
  if (id === -7 || id === -9) return "ES256";
  if (id === -35 || id === -51) return "ES384";
  if (id === -8 || id === -19) return "EdDSA";
  if (id === -257) return "RS256";
  if (id === -37) return "PS256";
  throw new AttestryError(
    "VERIFY_ALGORITHM",
    `Algorithm ${String(id)} is not accepted; ES256, ES384, EdDSA, RS256 and PS256 are.`,
  );
}

const curves = {
  ES256: { kty: 2, crv: 1, size: 32 },
  ES384: { kty: 2, crv: 2, size: 48 },
  EdDSA: { kty: 1, crv: 6, size: 32 },
} as const;

/** The members that a thumbprint covers, and no others (RFC 9679 §3 to §4). */
function requiredMembers(key: PublicKey): CborMap {
  if (key.algorithm === "ML-DSA-44")
    throw new AttestryError("MALFORMED_KEY", "An ML-DSA-44 key signs notes, not statements.");
  if (isRsa(key.algorithm))
    return new Map<number, number | Uint8Array>([
      [ktyLabel, rsa.kty],
      [rsa.n, key.bytes],
      [rsa.e, rsaExponent],
    ]);
  const curve = curves[key.algorithm];
  const members: CborMap = new Map<number, number | Uint8Array>([
    [ktyLabel, curve.kty],
    [crvLabel, curve.crv],
  ]);
  if (curve.kty === 1) return members.set(xLabel, key.bytes);
  return members.set(xLabel, key.bytes.subarray(1, 1 + curve.size)).set(yLabel, key.bytes.subarray(1 + curve.size));
}

/** The COSE_Key with its required members only: the same key always gives the same bytes. */
export function encodeCoseKey(key: PublicKey): Uint8Array {
  return encodeCbor(requiredMembers(key));
}

/**
 * Reads a COSE_Key; its `alg`, if it has one, must go with the curve, and other members are ignored.
 * @throws MALFORMED_KEY
 */
export function parseCoseKey(bytes: Uint8Array): PublicKey {
  return coseKeyFromMap(asMap(decodeCbor(bytes, { code: "MALFORMED_KEY" }), "The COSE key", "MALFORMED_KEY"));
}

/** As `encodeCoseKey`, for embedding in other CBOR. */
export function coseKeyToMap(key: PublicKey): CborMap {
  return requiredMembers(key);
}

/** As `parseCoseKey`, for a key embedded in other CBOR. @throws MALFORMED_KEY */
export function coseKeyFromMap(map: CborMap): PublicKey {
  if (map.get(ktyLabel) === rsa.kty) return rsaKeyFromMap(map);
  for (const algorithm of ["ES256", "ES384", "EdDSA"] as const) {
    const curve = curves[algorithm];
    if (map.get(ktyLabel) !== curve.kty || map.get(crvLabel) !== curve.crv) continue;
    if (map.has(algLabel) && algorithmFromKeyMember(map.get(algLabel)) !== algorithm) {
      throw new AttestryError("MALFORMED_KEY", "The COSE key's algorithm does not go with its curve.");
    }
    const xBytes = asBytes(map.get(xLabel), "The key's x", "MALFORMED_KEY", curve.size);
    if (curve.kty === 1) return publicKey(algorithm, xBytes);
    const yBytes = asBytes(map.get(yLabel), "The key's y", "MALFORMED_KEY", curve.size);
    // Filled in place for speed: an audit parses a key for each approval.
    const point = new Uint8Array(1 + 2 * curve.size);
    point[0] = 4;
    point.set(xBytes, 1);
    point.set(yBytes, 1 + curve.size);
    return publicKey(algorithm, point);
  }
  throw new AttestryError("MALFORMED_KEY", "The COSE key is of none of the kinds P-256, P-384, Ed25519 and RSA.");
}

function rsaKeyFromMap(map: CborMap): PublicKey {
  if (map.has(algLabel) && !isRsa(algorithmFromKeyMember(map.get(algLabel))))
    throw new AttestryError("MALFORMED_KEY", "The COSE key's algorithm does not go with RSA.");
  return rsaPublicKey(
    asBytes(map.get(rsa.n), "The key's n", "MALFORMED_KEY"),
    asBytes(map.get(rsa.e), "The key's e", "MALFORMED_KEY"),
  );
}

function algorithmFromKeyMember(id: unknown): Algorithm {
  try {
    return algorithmFromCose(id);
  } catch (cause) {
    throw new AttestryError("MALFORMED_KEY", "The COSE key names an algorithm that is not accepted.", { cause });
  }
}

const thumbprints = new WeakMap<PublicKey, Uint8Array>();

/** SHA-256 over the key's required members (RFC 9679 §3): 32 bytes. The result is cached: do not modify it. */
export function keyThumbprint(key: PublicKey): Uint8Array {
  const thumbprint = thumbprints.get(key) ?? sha256(encodeCoseKey(key));
  thumbprints.set(key, thumbprint); // cached, since the same key comes with each of its signer's statements
  return thumbprint;
}

const thumbprintUriPrefix = "urn:ietf:params:oauth:ckt:sha-256:";

/** RFC 9679 §5.3: the name of an issuer who is known by a key alone. */
export function thumbprintUri(thumbprint: Uint8Array): string {
  return thumbprintUriPrefix + encodeBase64Url(thumbprint);
}

/**
 * The 32 bytes that a thumbprint URI names; undefined when the text is no such URI.
 * @throws MALFORMED_KEY for a malformed thumbprint URI
 */
export function parseThumbprintUri(uri: string): Uint8Array | undefined {
  if (!uri.startsWith(thumbprintUriPrefix)) return undefined;
  const thumbprint = decodeBase64Url(uri.slice(thumbprintUriPrefix.length), "MALFORMED_KEY");
  if (thumbprint.length !== 32) throw new AttestryError("MALFORMED_KEY", "A key thumbprint has 32 bytes.");
  return thumbprint;
}

/** A COSE_Key with its thumbprint as `kid` and its algorithm, as `/.well-known/scitt-keys` serves it. */
export function encodeNamedCoseKey(key: PublicKey): Uint8Array {
  return encodeCbor(toNamedKeyMap(key));
}

function toNamedKeyMap(key: PublicKey): CborMap {
  const members = requiredMembers(key).set(kidLabel, keyThumbprint(key));
  return key.algorithm === "ML-DSA-44" ? members : members.set(algLabel, coseAlgorithm[key.algorithm]);
}

/** COSE_KeySet (RFC 9052 §7): each key with its thumbprint as `kid`. */
export function encodeKeySet(keys: readonly PublicKey[]): Uint8Array {
  return encodeCbor(keys.map(toNamedKeyMap));
}

/** Reads a COSE_KeySet; a key of an unsupported kind makes the whole set malformed. @throws MALFORMED_KEY */
export function parseKeySet(bytes: Uint8Array): PublicKey[] {
  const items = asArray(decodeCbor(bytes, { code: "MALFORMED_KEY", keyOrder: "any" }), "The key set", "MALFORMED_KEY");
  return items.map((item) => coseKeyFromMap(asMap(item, "A key of the set", "MALFORMED_KEY")));
}
