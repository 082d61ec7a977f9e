/** `@attestry/core/credential`: a register's record as a credential whose holder chooses which claims to disclose. */

export { jwkOf, keyOfJwk } from "./jwk.ts";
export { claimsOf, type NamedRecord } from "./record-claims.ts";
export {
  type CredentialClaim,
  credentialContentType,
  discloseOnly,
  issueCredential,
  readCredential,
  signedPart,
} from "./record-credential.ts";
