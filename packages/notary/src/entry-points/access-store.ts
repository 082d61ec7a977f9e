/** The stored state of access control: people, credentials, sessions and administrative actions. */

export { type AccessControl, loadAccessControl } from "../access/access-control.ts";
export { credentialRows } from "../access/collections/credential-rows.ts";
export { accessCollections } from "../access/collections/index.ts";
export { listIssuers } from "../access/collections/issuer-rows.ts";
export { type AccessSources, readRecordedActions, withHistory } from "../access/collections/recorded-actions.ts";
export { checkNoLookAlike } from "../access/credential-store.ts";
export { enrollmentCodeTtlSeconds } from "../access/invitations.ts";
export { listLoggedPeople } from "../access/people/logged-people.ts";
export { type ChallengeResponse, challengeResponseProperties } from "../access/people/passkey-challenge.ts";
export { isInvitationAction } from "../access/principal-status.ts";
export {
  checkDraftIsWhole,
  findLastPublication,
  readSourcesWithAddress,
  readTrustDraft,
  recordPublication,
  trustFilePath,
} from "../access/published-trust.ts";
export { createRequestKeyGuard, type RequestKeyGuard, requestKeyRows } from "../access/request-keys.ts";
export { createSessionRevocation } from "../access/session-store.ts";
export { createSharedValues, type SharedValues, sharedValueRows } from "../access/shared-values.ts";
export { readSignInConfig } from "../access/sign-in-config.ts";
export { createAccessStore, toCredential } from "../access/sql-access-store.ts";
export { type ActionHistory, readActionHistory } from "../access/state/action-history.ts";
