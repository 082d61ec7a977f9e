/** The signed-in user, according to the notary. */

import type { NotaryStatus } from "@attestry/core/client";
import { dedupeRequest } from "./dedupe-request.ts";
import { forbiddenCodes, requestNotary } from "./notary-request.ts";
import { announce, sessionState } from "./session-events.ts";
import type { Session } from "./session-type.ts";

export type { Session };

let requestCount = 0;
let latestAnswered = 0;

/** @throws UNAVAILABLE_SERVER */
export function fetchSession(): Promise<Session> {
  return dedupeRequest("session", requestSession);
}

/** Asks anew, and tells the session's watcher, unless a later request was answered first. */
export async function requestSession(init?: RequestInit): Promise<Session> {
  const askedAt = Date.now();
  const requestNumber = ++requestCount;
  const session = (await requestJson("/v1/session", init)) as Session;
  if (requestNumber > latestAnswered) {
    latestAnswered = requestNumber;
    sessionState.latest = { session, askedAt };
    announce("answered");
  }
  return session;
}

/** The CSRF token of the user's newest session. A page never gets that of somebody who signed in after them. */
export function csrfOf(session: Session): string {
  const latest = sessionState.latest?.session;
  return (latest !== undefined && latest.account === session.account ? latest : session).csrf ?? "";
}

/** The notary's status as the signed-in user may see it. @throws UNAVAILABLE_SERVER */
export async function fetchStatus(): Promise<NotaryStatus> {
  return (await dedupeRequest("status", () => requestJson("/v1/status"))) as NotaryStatus;
}

/** Sends a change with the user's session. @throws as `requestNotary`, and POLICY_FORBIDDEN */
export async function postChange(session: Session, path: string, body: unknown): Promise<unknown> {
  const headers = { "content-type": "application/json", "x-attestry-csrf": csrfOf(session) };
  return requestJson(path, { method: "POST", headers, body: JSON.stringify(body) });
}

/**
 * Whether the user has one of these permissions. It only decides what is displayed; the notary checks each request
 * itself.
 */
export function hasPermission(session: Session, ...required: readonly string[]): boolean {
  return hasPermissionIn(session, /^\/registers\/([^/]+)/.exec(location.pathname)?.[1], ...required);
}

/** Like `hasPermission`, which checks the register of the open page, but for the given register. */
export function hasPermissionIn(
  session: Session,
  register: string | undefined,
  ...required: readonly string[]
): boolean {
  const { permissions } = session.registers?.find((scope) => scope.register === register) ?? session;
  return required.some((permission) => permissions.includes(permission) || session.inCases?.includes(permission));
}

/** `fetch` with the user's session, for core's clients. */
export function fetchAs(session: Session): typeof fetch {
  return async (input, init) => {
    const headers = new Headers(init?.headers);
    headers.set("x-attestry-csrf", csrfOf(session));
    const response = await fetch(input, { ...init, headers });
    if (response.status === 401 || response.status === 403) announce("refused");
    return response;
  };
}

async function requestJson(path: string, init?: RequestInit): Promise<unknown> {
  return (await requestNotary(path, forbiddenCodes, init)).json();
}
