/** `@attestry/core/credential`: a register's record as a credential whose holder chooses which claims to disclose. */

export type { HolderBinding } from "./holder-binding.ts";
export { type Jwk, jwkOf, keyOfJwk } from "./jwk.ts";
export { claimsOf, type NamedRecord } from "./record-claims.ts";
export {
  type CredentialClaim,
  type CredentialContent,
  credentialContentType,
  discloseOnly,
  isCredential,
  issueCredential,
  readCredential,
  type ShownCredential,
  signedPart,
} from "./record-credential.ts";
