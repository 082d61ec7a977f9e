/** Principals, roles and the checks that routes use. */

export { addAccessHook, principalIfAny, principalOf } from "../access/access-hook.ts";
export { type AccessRow, type AccessTables, accessSchema } from "../access/access-schema.ts";
export type { AccessStore, Credential } from "../access/access-store.ts";
export {
  type ActionFacts,
  type ActionName,
  actionContentType,
  actionSubject,
  type RecordedAction,
  startPrincipal,
} from "../access/action-event.ts";
export { type ActionLog, createActionLog } from "../access/action-log.ts";
export { createAdminTokenRevocation } from "../access/admin-token.ts";
export { createCookieJar, isCrossSite } from "../access/browser-requests.ts";
export { normalizeCaseNumber } from "../access/case-number.ts";
export { createIdentify } from "../access/identify.ts";
export { logGrants } from "../access/log-grants.ts";
export { type EventKind, loadNotaryIssuer, type NotaryIssuer, type RegisteredEvent } from "../access/notary-issuer.ts";
export { encodeMarker, type MarkerCounts, type NotaryMarker, readNotaryMarker } from "../access/notary-marker.ts";
export { readPendingRevocations, writePendingRevocations } from "../access/pending-revocations.ts";
export { findPersonTokens, isPersonOrTheirToken } from "../access/people/find-person-tokens.ts";
export {
  createInvitationLink,
  type InvitationLink,
  passkeyAddress,
  passkeyAddressOf,
  passkeyOriginOf,
  requirePasskeyOrigin,
} from "../access/people/passkey-address.ts";
export {
  isAdministrator,
  type Person,
  parseRoles,
  personIdOf,
  principalOfPerson,
  providerOf,
} from "../access/people/person.ts";
export type { StaffDirectory, StaffInvite } from "../access/people/staff-directory.ts";
export { localName, ownerKeyOf, type PrincipalRef, signInMethodOf } from "../access/principal.ts";
export { refusalOf } from "../access/principal-check.ts";
export { type EarlierIssuer, registerKeyReplacements } from "../access/register-key-replacements.ts";
export {
  can,
  createAbsentPrincipal,
  createLocalPrincipal,
  deviceNameOfLabel,
  isOwner,
  isProgramLabel,
  labelOf,
  localPrincipal,
  type Permission,
  type Principal,
  permittedCaseNumbers,
  type Role,
  roles,
  withRegisterRoles,
} from "../access/roles.ts";
export {
  createSecretMatcher,
  decryptWithSecret,
  deriveSecret,
  encryptWithSecret,
  generateSecret,
  hashSecret,
} from "../access/secrets.ts";
export { slowFailedSignIns } from "../access/slow-failed-sign-ins.ts";
export { actorOf } from "../access/state/action-actor.ts";
export type { ExpectedClass, ExpectedToken } from "../access/state/expected-settings.ts";
export { sealedContentOfIssuer } from "../access/state/prove-issuer.ts";
export {
  createRevocationFact,
  type RevocationSubject,
  readRevocationFact,
  unsharedSubject,
  unsharedSubjectOfEvent,
} from "../access/state/revocation-facts.ts";
export { isCredential, listOwnerChain, type NamedPrincipal, readTokenGrants } from "../access/state/token-grants.ts";
export { describeOwnership, isInForce, type TokenOwnership } from "../access/token-ownership.ts";
