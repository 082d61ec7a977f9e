/**
 * How two offices exchange their keys (docs/format/pairing.md). The invitation commits the inviter to its offer before
 * it sees the other's, and the inviter shows its offer only after it has stored the other's. So somebody in the middle
 * must choose both of their offers blindly, and has one chance in a hundred million that the two codes match.
 */
import {
  AttestryError,
  decodeBase64Url,
  decodeUtf8,
  encodeBase64Url,
  encodeCbor,
  encodeHex,
  encodeUtf8,
  parseVerifierKey,
  sha256,
  signatureType,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";

/** What one office tells the other about itself. */
export interface Offer {
  /** The notary's address, without a path. */
  readonly url: string;
  /** The office's name, as verdicts will show it. */
  readonly organization: string;
  readonly origin: string;
  /** C2SP verifier keys of its log, and of its cosignatures. */
  readonly logKeys: readonly string[];
  readonly witnessKeys: readonly string[];
  /** Whether it asks the other office to cosign its log. */
  readonly asksToCosign: boolean;
  /** SHA-256 of the secret that it shows when it ends the pairing. */
  readonly endHash: string;
  /** Makes the code unpredictable until the offer is shown. */
  readonly nonce: string;
}

export interface Invitation {
  readonly url: string;
  /** Names the pairing at both offices. */
  readonly id: string;
  /** `hashOffer` of the inviter's offer. */
  readonly commitment: string;
}

/** Where a notary serves its witness, below its own address. */
export const witnessPrefix = "/witness";

export const witnessNameOf = (origin: string): string => `${origin}/witness`;

const invitationPrefix = "attestry-invitation:";
const hexSchema = (length: number) => v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${length}}$`)));
const urlSchema = v.pipe(
  v.string(),
  v.regex(/^https?:\/\/[!-~]{1,200}$/),
  v.check((text) => URL.parse(text)?.origin === text),
);
const keysSchema = v.pipe(v.array(v.pipe(v.string(), v.maxLength(4096))), v.minLength(1), v.maxLength(2));
const invitationSchema = v.object({ url: urlSchema, id: hexSchema(32), commitment: hexSchema(64) });
const offerSchema = v.object({
  url: urlSchema,
  organization: v.pipe(v.string(), v.regex(/^(?!\s)\P{C}{1,200}$/u)),
  origin: v.pipe(v.string(), v.maxLength(256)),
  logKeys: keysSchema,
  witnessKeys: keysSchema,
  asksToCosign: v.boolean(),
  endHash: hexSchema(64),
  nonce: hexSchema(64),
});

export function encodeInvitation({ url, id, commitment }: Invitation): string {
  return invitationPrefix + encodeBase64Url(encodeUtf8(JSON.stringify({ url, id, commitment })));
}

/** Ignores white space, since mail programs break long lines. @throws MALFORMED_REQUEST */
export function parseInvitation(text: string): Invitation {
  const [, encoded] = new RegExp(`^${invitationPrefix}([\\w-]+)$`).exec(text.replace(/\s/g, "")) ?? [];
  const invitation = encoded && ifValid(() => tryParseJson(decodeUtf8(decodeBase64Url(encoded)), invitationSchema));
  if (invitation) return invitation;
  throw new AttestryError(
    "MALFORMED_REQUEST",
    `This is not a whole invitation. Copy all of it, from "${invitationPrefix}" on.`,
  );
}

/** @throws MALFORMED_REQUEST */
export function parseOffer(json: string): Offer {
  const offer = tryParseJson(json, offerSchema);
  if (offer !== undefined && ifValid(() => hasOwnKeys(offer))) return offer;
  throw new AttestryError("MALFORMED_REQUEST", "The other office's name, address or keys are not valid.");
}

/** An office may name keys only under its own log's name, so that it cannot pose as another witness. */
function hasOwnKeys({ origin, logKeys, witnessKeys }: Offer): boolean {
  const cosignatureTypes: readonly number[] = [signatureType.ed25519Cosignature, signatureType.mlDsaCosignature];
  return (
    logKeys.map(parseVerifierKey).every(({ name }) => name === origin) &&
    witnessKeys
      .map(parseVerifierKey)
      .every(({ name, type }) => name === witnessNameOf(origin) && cosignatureTypes.includes(type))
  );
}

/** The hexadecimal SHA-256 of a text. */
export const hashText = (text: string): string => encodeHex(sha256(encodeUtf8(text)));

export function hashOffer(id: string, offer: Offer): string {
  const { url, organization, origin, logKeys, witnessKeys, asksToCosign, endHash, nonce } = offer;
  const fields = [id, url, organization, origin, [...logKeys], [...witnessKeys], asksToCosign, endHash, nonce];
  return encodeHex(sha256(encodeCbor(["attestry pairing offer", ...fields])));
}

/** The eight digits that the administrators compare, as `1234 5678`. */
export function computeCode(id: string, inviter: Offer, invited: Offer): string {
  const digest = hashText(`attestry pairing code ${hashOffer(id, inviter)} ${hashOffer(id, invited)}`);
  const digits = String(BigInt(`0x${digest}`) % 100_000_000n).padStart(8, "0");
  return `${digits.slice(0, 4)} ${digits.slice(4)}`;
}
