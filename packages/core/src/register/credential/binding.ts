/** Whether the one who presents a credential holds the key that it was issued to (RFC 9901 §4.3, §7.3). */
import { decodeBase64Url, encodeBase64Url, encodeUtf8 } from "../../bytes.ts";
import { sha256, verifySignature } from "../../crypto/index.ts";
import { AttestryError } from "../../errors.ts";
import { keyOfJwk } from "./jwk.ts";
import { parseJson } from "./jwt.ts";

/** What a verifier asked the presenter to sign, so that an earlier presentation cannot be used again. */
export interface Challenge {
  readonly nonce?: string | undefined;
  readonly audience?: string | undefined;
}

/**
 * - `none`: it was issued to no key, so anybody with a copy can present it
 * - `not_shown`: it was issued to a key, and came without that key's signature
 * - `shown`: its holder signed this presentation, but not for a nonce of this verifier: it may be a copy
 * - `fresh`: its holder signed it for the verifier's nonce
 */
export type Binding = "none" | "not_shown" | "shown" | "fresh";

/** The credential and its disclosures, without the holder's signature. */
export function withoutBinding(text: string): string {
  return text.slice(0, text.lastIndexOf("~") + 1);
}

/** @throws VERIFY_SIGNATURE, MALFORMED_* for a holder's signature that is there and does not hold */
export async function checkBinding(text: string, { nonce, audience }: Challenge): Promise<Binding> {
  const presented = withoutBinding(text);
  const token = text.slice(presented.length).trim();
  const holder = (parseJson(text.split(".")[1] ?? "")["cnf"] as { readonly jwk?: unknown } | null | undefined)?.jwk;
  if (token === "") return holder === undefined ? "none" : "not_shown";
  if (holder === undefined) throw refuted("It comes with a holder's signature, but was issued to no key.");
  const key = keyOfJwk(holder);
  const [header = "", body = "", signature = "", ...more] = token.split(".");
  const [{ typ, alg }, signed] = [parseJson(header), parseJson(body)];
  const isByHolder =
    more.length === 0 &&
    typ === "kb+jwt" &&
    alg === key.algorithm &&
    (await verifySignature(key, encodeUtf8(`${header}.${body}`), decodeBase64Url(signature)));
  if (!isByHolder) throw refuted("It is presented by somebody else than the holder that it was issued to.");
  if (signed["sd_hash"] !== encodeBase64Url(sha256(encodeUtf8(presented))))
    throw refuted("Its holder signed another credential, or other parts of this one.");
  if ((nonce ?? signed["nonce"]) !== signed["nonce"] || (audience ?? signed["aud"]) !== signed["aud"])
    throw refuted("Its holder presented it to somebody else, or at another time: the nonce or the audience differs.");
  return nonce === undefined ? "shown" : "fresh";
}

function refuted(message: string): AttestryError {
  return new AttestryError("VERIFY_SIGNATURE", message);
}
