/** Checks that a credential which a notary has issued is the one that was asked for. */
import { encodeBase64Url } from "../bytes.ts";
import { encodeCoseKey } from "../cose/cose-key.ts";
import { holderJwkOf } from "../register/credential/holder-binding.ts";
import { keyOfJwk } from "../register/credential/jwk.ts";
import { proveCredential, signedPart } from "../register/credential/record-credential.ts";
import { checkAgreement } from "./json-requests.ts";
import { checkPaperProof } from "./served-papers.ts";

/** @throws VERIFY_DIGEST, VERIFY_SIGNATURE, MALFORMED_* */
export async function checkServedCredential(
  text: string,
  proof: Uint8Array,
  request: { readonly register: string; readonly number: string; readonly holderKey: string | undefined },
): Promise<void> {
  const { credential } = await proveCredential(text);
  checkPaperProof(signedPart(text), proof, { ...request, kind: "credential" });
  const jwk = holderJwkOf(text);
  const holderKey = jwk === undefined ? undefined : encodeBase64Url(encodeCoseKey(keyOfJwk(jwk)));
  checkAgreement(`the credential of ${request.number}`, {
    "holder's key": holderKey === request.holderKey,
    "number of parts": credential.hidden === 0,
  });
}
