/** Whether the one who presents a credential holds the key that it was issued to (RFC 9901 §4.3, §7.3). */
import { decodeBase64Url, encodeBase64Url, encodeUtf8 } from "../../bytes.ts";
import { sha256, verifySignature } from "../../crypto/index.ts";
import { AttestryError } from "../../errors.ts";
import { keyOfJwk } from "./jwk.ts";
import { parseJwtPart } from "./jwt.ts";

/** What a verifier asked the presenter to sign, so that an earlier presentation cannot be used again. */
export interface PresentationChallenge {
  readonly nonce?: string | undefined;
  readonly audience?: string | undefined;
}

/**
 * - `none`: it was issued to no key, so anybody with a copy can present it
 * - `not_shown`: it was issued to a key, and came without that key's signature
 * - `shown`: its holder signed this presentation, but not for a nonce of this verifier: it may be a copy
 * - `fresh`: its holder signed it for the verifier's nonce
 */
export type HolderBinding = "none" | "not_shown" | "shown" | "fresh";

/** The credential and its disclosures, without the holder's signature. */
export function stripKeyBinding(text: string): string {
  return text.slice(0, text.lastIndexOf("~") + 1);
}

/** The key that the credential was issued to, if any. @throws MALFORMED_CREDENTIAL */
export function holderJwkOf(text: string): unknown {
  return (parseJwtPart(text.split(".")[1] ?? "")["cnf"] as { readonly jwk?: unknown } | null | undefined)?.jwk;
}

/** @throws VERIFY_SIGNATURE, MALFORMED_* for a holder's signature that is there and does not hold */
export async function checkHolderBinding(
  text: string,
  { nonce, audience }: PresentationChallenge,
): Promise<HolderBinding> {
  const presentation = stripKeyBinding(text);
  const token = text.slice(presentation.length).trim();
  const holderJwk = holderJwkOf(text);
  if (token === "") return holderJwk === undefined ? "none" : "not_shown";
  if (holderJwk === undefined) throw signatureError("It comes with a holder's signature, but was issued to no key.");
  const key = keyOfJwk(holderJwk);
  const [header = "", body = "", signature = "", ...rest] = token.split(".");
  const { typ, alg } = parseJwtPart(header);
  const payload = parseJwtPart(body);
  const isByHolder =
    rest.length === 0 &&
    typ === "kb+jwt" &&
    alg === key.algorithm &&
    (await verifySignature(key, encodeUtf8(`${header}.${body}`), decodeBase64Url(signature)));
  if (!isByHolder) throw signatureError("It is presented by somebody else than the holder that it was issued to.");
  if (payload["sd_hash"] !== encodeBase64Url(sha256(encodeUtf8(presentation))))
    throw signatureError("Its holder signed another credential, or other parts of this one.");
  if ((nonce ?? payload["nonce"]) !== payload["nonce"] || (audience ?? payload["aud"]) !== payload["aud"])
    throw signatureError(
      "Its holder presented it to somebody else, or at another time: the nonce or the audience differs.",
    );
  return nonce === undefined ? "shown" : "fresh";
}

function signatureError(message: string): AttestryError {
  return new AttestryError("VERIFY_SIGNATURE", message);
}
