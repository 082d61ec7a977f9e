/** What `GET /v1/session` says of the signed-in user. */

export interface Session {
  readonly signedIn: boolean;
  readonly name?: string;
  readonly permissions: readonly string[];
  /** The permissions in each register to which a role is limited. */
  readonly registers?: readonly { readonly register: string; readonly permissions: readonly string[] }[];
  /** The permissions of the roles that are limited to cases. */
  readonly inCases?: readonly string[];
  /** The key in registers of the passkey that opened the session. */
  readonly party?: string;
  /** The origin on which staff sign in with passkeys, if any. */
  readonly passkeyPage?: string;
  /** The CSRF token. Every request that changes something must send it in the header `x-attestry-csrf`. */
  readonly csrf?: string;
  /** Until the session ends, if its user does nothing. */
  readonly secondsLeft?: number;
  /** Whether an act of the user would put off that end. */
  readonly isExtendable?: boolean;
  /** The same in every session of one user. A client certificate has no session, and so none. */
  readonly account?: string;
  /** The key of this user's drafts in this browser: 32 bytes in base64url. */
  readonly draftKey?: string;
  readonly providers: readonly { readonly id: string; readonly label: string; readonly path: string }[];
}
