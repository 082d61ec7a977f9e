/** The pass that is stored for this tab (`pages/registers/pass.ts` signs it). */
import { sessionState } from "./session-events.ts";
import { readTabSecret, writeTabSecret } from "./tab-secrets.ts";

export const passStorageKey = "attestry.pass";
/** Holds the CSRF token of the session under which the pass was made, since that differs in each session. */
export const passSessionKey = "attestry.pass-session";

/** Whether the pass was made under a session that is not known to go on. A visitor's pass needs none. */
export function lacksPassSession(): boolean {
  const csrf = readTabSecret(passSessionKey);
  return csrf !== undefined && csrf !== sessionState.latest?.session.csrf;
}

/** Undefined if there is none, it is about to expire, or it lacks its session. */
export function readCurrentPass(): string | undefined {
  const [expiresAt, pass] = (readTabSecret(passStorageKey) ?? "").split(" ");
  return Number(expiresAt) > Date.now() / 1000 + 60 && !lacksPassSession() ? pass : undefined;
}

export function clearPass(): void {
  writeTabSecret(passStorageKey, undefined);
  writeTabSecret(passSessionKey, undefined);
}
