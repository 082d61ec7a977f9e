/** A client for a notary's tokens, client certificates, sessions, administrative actions and audits. */

import { encodeUtf8 } from "../bytes.ts";
import type {
  AccessToken,
  AdministrativeAction,
  AuditState,
  BackupState,
  CheckItem,
  Checklist,
  PortalSession,
} from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, getList, postJson } from "./json-requests.ts";

export interface NewAccessToken {
  readonly name: string;
  readonly roles: readonly string[];
  readonly expiresAt?: Date;
  /** The name of a client certificate to enroll instead of making a token. */
  readonly certificate?: string;
}

export interface AccessClient {
  /** The state of the notary's own backups. */
  backups(): Promise<BackupState>;
  /** Starts a backup in the background. */
  startBackup(): Promise<BackupState>;
  /** Starts a trial of a restore in the background. */
  startRestoreTrial(): Promise<BackupState>;
  listTokens(): Promise<readonly AccessToken[]>;
  /** `token` is the secret; the notary shows it this once. */
  addToken(token: NewAccessToken): Promise<AccessToken & { readonly token?: string }>;
  /** @throws NOT_FOUND if there is no such token, or it is revoked already */
  revokeToken(id: string): Promise<AccessToken>;
  /** Makes the caller the token's owner, whose rights limit it from now on. @throws NOT_FOUND, POLICY_FORBIDDEN */
  takeOverToken(id: string): Promise<AccessToken>;
  /** The users who are signed in at the portal. */
  listSessions(): Promise<readonly PortalSession[]>;
  /** Signs somebody out. @throws NOT_FOUND */
  endSession(id: string): Promise<void>;
  /** Lets the notary make all its checks now. */
  checks(): Promise<{ readonly items: readonly CheckItem[] }>;
  /** What the office has set up, and what it still needs. */
  checklist(): Promise<Checklist>;
  /**
   * Records that the fingerprint of the checklist's trust file has been announced.
   * @param address where a copy of the file is published; default: the notary's own `/trust.json`
   * @throws CONFLICT_EXISTS if the file has changed meanwhile
   */
  markTrustPublished(fingerprint: string, address?: string): Promise<Checklist>;
  /** Turns the public time stamp authorities on or off. @throws CONFLICT_EXISTS if the notary offers none */
  choosePublicTimeStamps(isOn: boolean): Promise<Checklist>;
  /** Whether an audit is running, and what the last one found. */
  audit(options?: { readonly withValues?: boolean }): Promise<AuditState>;
  /**
   * The last audit's report, as a sealed PDF.
   * @param language with "es", a translation follows the English pages
   */
  auditReport(language?: "en" | "es"): Promise<Uint8Array>;
  /** Starts an audit, unless one is running. */
  startAudit(): Promise<AuditState>;
  /**
   * Sends a test notice to the people on duty. Returns one result for each channel; `problem` is absent if the channel
   * accepted the notice for every recipient.
   * @param to a mail address to send to instead
   */
  sendTestNotice(to?: string): Promise<
    readonly {
      readonly channel: string;
      readonly problem?: string;
      /** The mail server's codes for each address, such as "550 5.7.54". */
      readonly recipients?: readonly {
        readonly address: string;
        readonly isAccepted: boolean;
        readonly status: string;
      }[];
    }[]
  >;
  /** Lists the administrative actions before the given sequence number, newest first. */
  listActions(limit?: number, before?: number): Promise<readonly AdministrativeAction[]>;
  /** Path of a one-time link that opens the portal. Requires the token from the notary's data folder. */
  makePortalLink(): Promise<string>;
}

/**
 * @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN
 * @example
 * const access = createAccessClient({ url: "http://127.0.0.1:8080", token });
 * const { token } = await access.addToken({ name: "camera 7", roles: ["creator"] });
 */
export function createAccessClient(options: HttpOptions): AccessClient {
  const send = createSend(options);
  return {
    listTokens: () => getList(send, "/v1/tokens", "tokens"),
    addToken: ({ expiresAt, ...token }) =>
      postJson(send, "/v1/tokens", { ...token, ...(expiresAt && { expiresAt: expiresAt.toISOString() }) }),
    revokeToken: (id) => postJson<AccessToken>(send, `/v1/tokens/${encodeURIComponent(id)}/revoke`, {}),
    takeOverToken: (id) => postJson<AccessToken>(send, `/v1/tokens/${encodeURIComponent(id)}/take-over`, {}),
    listSessions: () => getList(send, "/v1/sessions", "sessions"),
    async endSession(id): Promise<void> {
      await send({ path: `/v1/sessions/${encodeURIComponent(id)}/end`, method: "POST" });
    },
    checks: () => getJson(send, "/v1/checks", ["items"]),
    checklist: () => getJson(send, "/v1/checklist", ["items"]),
    markTrustPublished: (fingerprint, address) => postJson(send, "/v1/checklist/trust-file", { fingerprint, address }),
    choosePublicTimeStamps: (isOn) => postJson(send, "/v1/checklist/time-stamps", { on: isOn }),
    audit: (options) => getJson(send, options?.withValues ? "/v1/audit?values=true" : "/v1/audit", []),
    auditReport: (language = "en") =>
      send({
        path: "/v1/audit/report",
        method: "POST",
        body: encodeUtf8(JSON.stringify({ language })),
        contentType: "application/json",
        maxResponseBytes: 64 * 2 ** 20,
      }),
    startAudit: () => postJson(send, "/v1/audit", {}),
    backups: () => getJson(send, "/v1/backups", []),
    startBackup: () => postJson(send, "/v1/backups", {}),
    startRestoreTrial: () => postJson(send, "/v1/backups/trial", {}),
    sendTestNotice: async (to) => {
      const path = to === undefined ? "/v1/notices/test" : `/v1/notices/test?${new URLSearchParams({ to })}`;
      return (await postJson<{ results: { channel: string }[] }>(send, path, {})).results;
    },
    async listActions(limit = 100, before?: number): Promise<readonly AdministrativeAction[]> {
      const query = `limit=${limit}${before === undefined ? "" : `&before=${before}`}`;
      return (await getJson<{ actions: AdministrativeAction[] }>(send, `/v1/actions?${query}`, ["actions"])).actions;
    },
    makePortalLink: async () => (await postJson<{ path: string }>(send, "/v1/links", {})).path,
  };
}
