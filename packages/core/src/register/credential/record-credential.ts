/**
 * A register's statement about a record, as a credential for the holder's wallet: an SD-JWT VC (RFC 9901,
 * draft-ietf-oauth-sd-jwt-vc). The holder discloses only the claims that a verifier needs; the others stay salted
 * hashes. The log has the SHA-256 of the notary-signed part, which is the same for every disclosure.
 */
import { SdJwtInstance, validateJwtPayload } from "@sd-jwt/core";
import { decodeBase64Url, encodeBase64, encodeBase64Url, encodeHex, encodeUtf8 } from "../../bytes.ts";
import { keyThumbprint } from "../../cose/cose-key.ts";
import { type PublicKey, type Signer, sha256, verifySignature } from "../../crypto/index.ts";
import { AttestryError, isAttestryError } from "../../errors.ts";
import { checkJson, integer, v } from "../../json/json-schema.ts";
import { findUnknownCritical, parseUnproven, type UnknownFeature, unsupportedError } from "../../unknown-feature.ts";
import { checkHolderBinding, stripKeyBinding } from "./holder-binding.ts";
import { jwkOf, keyOfJwk } from "./jwk.ts";
import { type JwtPayload, malformedCredential, parseJwtPart } from "./jwt.ts";

/**
 * A claim that the holder can show or hide. It has a name such as "name", "parcel 02-022-003" or "date-of-birth before
 * 2008".
 */
export interface CredentialClaim {
  readonly name: string;
  readonly value: string | number | boolean;
}

export interface CredentialContent {
  readonly register: string;
  readonly record: string;
  readonly version: number;
  /** The issuer: the notary's public address. */
  readonly issuer: string;
  /** Seconds of Unix time. */
  readonly issuedAt: number;
  readonly claims: readonly CredentialClaim[];
  /** Binds it to a key of the holder's wallet (RFC 7800). */
  readonly holderKey?: PublicKey | undefined;
  /** Its `vct`. Default: a URN with the register's name. */
  readonly type?: string;
  /** Its position in a Token Status List. */
  readonly status?: { readonly uri: string; readonly index: number };
  /** The signer's certificates, DER, for the header `x5c`. */
  readonly chain?: readonly Uint8Array[];
}

/** A credential as its holder presents it, possibly with some claims hidden. */
export interface ShownCredential extends Omit<CredentialContent, "holderKey" | "type" | "status" | "chain"> {
  /** The number of hidden claims. */
  readonly hidden: number;
  /** The thumbprint of the signing key (RFC 9679), in hexadecimal. */
  readonly signer: string;
}

/** Media type of the signed part, whose hash is in the log. */
export const credentialContentType = "application/dc+sd-jwt";

const credentialType = "dc+sd-jwt";
/** The limit on a credential's length, in characters. Real ones fit in a wallet or a QR code. */
const maxCredentialLength = 1_000_000;

const hasher = (data: string | ArrayBuffer): Uint8Array =>
  sha256(typeof data === "string" ? encodeUtf8(data) : new Uint8Array(data));
const generateSalt = (): string => encodeBase64Url(crypto.getRandomValues(new Uint8Array(16)));

/**
 * Issues a credential with all its claims disclosed.
 * @throws MALFORMED_CREDENTIAL for parts with the same name; MALFORMED_KEY
 */
export async function issueCredential(content: CredentialContent, signer: Signer): Promise<string> {
  const { register, record, version, issuer, issuedAt, claims, holderKey, status, chain } = content;
  const names = claims.map(({ name }) => name);
  const duplicateName = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicateName !== undefined)
    throw malformedCredential(`It would have two parts with the name "${duplicateName}".`);
  const payload = {
    iss: issuer,
    iat: issuedAt,
    vct: content.type ?? `urn:attestry:register:${register}`,
    register,
    record,
    version,
    ...(holderKey && { cnf: { jwk: jwkOf(holderKey) } }),
    ...(status && { status: { status_list: { idx: status.index, uri: status.uri } } }),
    claims: Object.fromEntries(claims.map(({ name, value }) => [name, value])),
  };
  const sdJwt = new SdJwtInstance<JwtPayload>({
    hasher,
    saltGenerator: generateSalt,
    signAlg: signer.publicKey.algorithm,
    signer: async (data) => encodeBase64Url(await signer.sign(encodeUtf8(data))),
  });
  const header = {
    typ: credentialType,
    jwk: jwkOf(signer.publicKey),
    ...(chain && { x5c: chain.map((der) => encodeBase64(der)) }),
  };
  return sdJwt.issue(payload, { claims: { _sd: names } } as never, { header });
}

/** Whether a file's text looks like a credential. */
function isCredential(text: string): boolean {
  return text.length < maxCredentialLength && /^eyJ[\w-]*\.[\w-]+\.[\w-]+~[\w~.-]*\s*$/.test(text);
}

/** Whether its header names the signer's certificates. @throws MALFORMED_CREDENTIAL */
export function hasCertificates(text: string): boolean {
  return Array.isArray(parseJwtPart(text.split(".")[0] ?? "")["x5c"]);
}

/** Whether the text looks like a credential of a register, rather than like any other issuer's. */
export function isRegisterCredential(text: string): boolean {
  if (!isCredential(text)) return false;
  try {
    const { register, vct } = parseJwtPart(text.split(".")[1] ?? "");
    return register !== undefined || String(vct).startsWith("urn:attestry:");
  } catch (error) {
    if (isAttestryError(error)) return false; // no wallet can read it either
    throw error;
  }
}

/** The part of the credential that the notary signed. The log has its SHA-256. */
export function signedPart(text: string): Uint8Array {
  return encodeUtf8(text.slice(0, text.indexOf("~")));
}

/**
 * Checks the signature, that each part that is shown is what the notary signed, and the holder's signature if there is
 * one. The proof of `signedPart` shows whether the signer is the notary, and when it signed.
 * @throws MALFORMED_CREDENTIAL, MALFORMED_KEY, VERIFY_SIGNATURE, UNSUPPORTED_FORMAT
 */
export async function readCredential(text: string): Promise<ShownCredential> {
  const { credential, unknownFeature } = await proveCredential(text);
  if (unknownFeature !== undefined) throw unsupportedError(unknownFeature);
  return credential;
}

export interface ProvedCredential {
  readonly credential: ShownCredential;
  /** What it has beyond this version. Its claims may then be incomplete. */
  readonly unknownFeature: UnknownFeature | undefined;
}

/** As `readCredential`, but also returns a credential that is too new. */
export async function proveCredential(text: string): Promise<ProvedCredential> {
  if (!isCredential(text)) throw malformedCredential("It is not an SD-JWT.");
  const [encodedHeader = "", body = "", signature = ""] = text.split(/[.~]/);
  const { typ, jwk, alg, crit } = parseJwtPart(encodedHeader);
  if (typ !== credentialType) throw malformedCredential(`It is a "${String(typ)}", not a "${credentialType}".`);
  const key = keyOfJwk(jwk);
  if (alg !== key.algorithm) throw malformedCredential("Its signature algorithm does not match its key.");
  await checkHolderBinding(text, {});
  if (!(await verifySignature(key, encodeUtf8(`${encodedHeader}.${body}`), decodeBase64Url(signature))))
    throw new AttestryError("VERIFY_SIGNATURE", "The credential's signature is not its issuer's.");

  try {
    const payload = await new PayloadReader({ hasher }).readPayload(stripKeyBinding(text));
    const signedPayload = parseJwtPart(body);
    const claims = parseUnproven("credential", () => parseClaims(payload));
    return {
      credential: { ...contentOf(payload, signedPayload, claims.value ?? []), signer: encodeHex(keyThumbprint(key)) },
      unknownFeature:
        findUnknownCritical("credential", crit) ??
        findUnknownCritical("credential", signedPayload["critical"]) ??
        claims.unknownFeature,
    };
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    const message = "The credential was changed: a part of it is not what its issuer signed.";
    throw new AttestryError("VERIFY_SIGNATURE", message, { cause });
  }
}

/** Makes the library's checks of a payload. Its own `verify` would also refuse a header with `crit`. */
class PayloadReader extends SdJwtInstance<JwtPayload> {
  async readPayload(text: string): Promise<JwtPayload> {
    const payload = (await this.getClaims(text)) as JwtPayload;
    this.validateReservedFields(payload);
    // Times are not compared with the local clock, which may be wrong. The log proves the time.
    validateJwtPayload(payload, { skewSeconds: Number.MAX_SAFE_INTEGER });
    return payload;
  }
}

const identitySchema = v.object({ iss: v.string(), register: v.string(), record: v.string() });
const issuanceSchema = v.object({ iat: integer, version: integer, claims: v.optional(v.looseObject({})) });
const claimValueSchema = v.union([v.string(), v.number(), v.boolean()]);
const hashedClaimsSchema = v.object({ claims: v.object({ _sd: v.array(v.unknown()) }) });

function contentOf(
  payload: JwtPayload,
  signedPayload: JwtPayload,
  claims: readonly CredentialClaim[],
): Omit<ShownCredential, "signer"> {
  const { iss, register, record } = checkJson(payload, identitySchema, () =>
    malformedCredential("It does not say whose credential it is, or of which record."),
  );
  const { iat, version } = checkJson(payload, issuanceSchema, () =>
    malformedCredential("It does not say when it was issued, or of which version."),
  );
  const hashCount = v.is(hashedClaimsSchema, signedPayload) ? signedPayload.claims._sd.length : 0;
  return { register, record, version, issuer: iss, issuedAt: iat, claims, hidden: hashCount - claims.length };
}

function parseClaims(payload: JwtPayload): CredentialClaim[] {
  // A schema's copy would lack a claim named "constructor".
  return Object.entries(payload["claims"] ?? {}).map(([name, value]) => ({
    name,
    value: checkJson(value, claimValueSchema, () =>
      malformedCredential(`Its part "${name}" is not a string, number or boolean.`),
    ),
  }));
}

/**
 * Removes all claims but the named ones. This needs no key and no network, so the holder can do it.
 * @throws MALFORMED_CREDENTIAL for a part that it does not have
 */
export async function discloseOnly(text: string, names: readonly string[]): Promise<string> {
  const { claims } = await readCredential(text);
  const missingName = names.find((name) => !claims.some((claim) => claim.name === name));
  if (missingName !== undefined) {
    const availableNames = claims.map(({ name }) => `"${name}"`).join(", ");
    throw malformedCredential(`It has no part "${missingName}" to show. It has ${availableNames || "none"}.`);
  }
  const [signedJwt = "", ...disclosures] = stripKeyBinding(text).split("~");
  const keptDisclosures = disclosures.filter(
    (disclosure) => disclosure !== "" && names.includes(disclosureNameOf(disclosure)),
  );
  return `${[signedJwt, ...keptDisclosures].join("~")}~`;
}

/** RFC 9901 §4.2.1: a disclosure is an array of salt, name and value. */
function disclosureNameOf(disclosure: string): string {
  const [, name] = JSON.parse(new TextDecoder().decode(decodeBase64Url(disclosure))) as [string, string, unknown];
  return name;
}
