/**
 * Follows the session of the first user who is signed in to this document: keeps it alive while they work, and notices
 * its end, their return, and another user. It starts when it is loaded.
 *
 * Only the notary can say that a session goes on, since another tab may have extended it. The clock can say that it
 * has ended, so that a laptop which wakes up without a network hides its page too.
 */
import { clearPass, lacksPassSession } from "../current-pass.ts";
import {
  areDraftsOutdated,
  destroyDrafts,
  hasStoredDrafts,
  hasUnstoredDrafts,
  unlockDrafts,
} from "../drafts/draft-store.ts";
import { postChange, requestSession, type Session } from "../session.ts";
import { announce, listenTo, sessionState } from "../session-events.ts";
import { clearOutdatedTabSecrets, clearTabSecrets, markSignOut, readSignOutMark } from "../tab-secrets.ts";
import { clearStoredWork } from "./clear-stored-work.ts";
import { otherTabs } from "./other-tabs.ts";
import { phaseOf, type SessionEnd, type SessionPhase } from "./session-phase.ts";

const tickMs = 1000;
/** The time between questions to the notary, near and after the end. */
const askIntervalMs = 15_000;
const activityIntervalMs = 30_000;
/**
 * When the sign-in dialog has hidden the page for this long, the page is reloaded, so that its drafts exist only
 * encrypted.
 */
const maxHiddenMs = 15 * 60_000;
/** A recording that plays counts too, since its viewer touches nothing. A page's own reads do not. */
const activityEvents = ["pointerdown", "keydown", "input", "wheel", "timeupdate"];

/** `left`: the user signed out, or somebody else signed in, and the document is being replaced. */
export type WatchedPhase = SessionPhase | "left";

let account: string | undefined;
let userName: string | undefined;
let csrf: string | undefined;
let end: SessionEnd | undefined;
let phase: WatchedPhase = "active";
let phaseSince = Date.now();
let askedAt = Date.now();
let reportedAt = Date.now();
let draftsUnlocked: Promise<void> | undefined;
const listeners = new Set<() => void>();
const signOutMark = readSignOutMark();

/** Whether the user came by a link that the notary printed. Nobody else can have this name. */
export const isOperator = (): boolean => userName === "administrator";

export const readPhase = (): WatchedPhase => phase;

/** Returns the function that stops listening. */
export function onPhaseChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function setPhase(next: WatchedPhase): void {
  if (next === phase || phase === "left") return;
  const hadEnded = sessionState.hasEnded;
  phase = next;
  phaseSince = Date.now();
  sessionState.hasEnded = next === "ended" || next === "left";
  if (next === "ended") clearPass();
  for (const listener of listeners) listener();
  if (sessionState.hasEnded !== hadEnded) announce(hadEnded ? "resumed" : "ended");
}

/** A notary that does not answer may be restarting, which ends no session. */
export async function checkSession(init?: RequestInit): Promise<void> {
  askedAt = Date.now();
  await requestSession(init).catch(() => {}); // harmless: tried again
}

export function extendSession(): Promise<void> {
  reportedAt = Date.now();
  return checkSession({ headers: { "x-attestry-activity": "1" } });
}

function leave(): void {
  destroyDrafts();
  clearTabSecrets();
  setPhase("left");
}

function leaveAndReload(): void {
  leave();
  location.reload();
}

/** @throws as `postChange`; the user then stays signed in, and keeps their drafts */
export async function signOut(session: Session): Promise<void> {
  const { next } = (await postChange(session, "/auth/logout", {})) as { next: string };
  markSignOut();
  leave();
  otherTabs.postMessage("signed-out");
  await clearStoredWork();
  location.assign(next); // a page of the portal, or the provider's, which signs the user out there too
}

function takeAnswer(): void {
  if (sessionState.latest === undefined || phase === "left") return;
  const { session, askedAt: answerAskedAt } = sessionState.latest;
  const { draftKey, secondsLeft = 0, isExtendable = false } = session;
  if (lacksPassSession()) clearPass();
  if (account === undefined && session.account === undefined) return;
  if (account !== undefined && session.signedIn && session.account !== account) {
    leave();
    otherTabs.postMessage("signed-in");
    location.reload();
    return;
  }
  if (session.signedIn && end === undefined) otherTabs.postMessage("signed-in");
  // Another tab's sign-in has replaced the session, and a refused upload may be waiting for the new token.
  const isReplaced = !sessionState.hasEnded && session.signedIn && csrf !== undefined && csrf !== session.csrf;
  csrf = session.csrf;
  if (isReplaced) announce("resumed");
  account ??= session.account;
  userName ??= session.name;
  end = session.signedIn ? { at: answerAskedAt + secondsLeft * 1000, isExtendable } : undefined;
  if (draftKey !== undefined) draftsUnlocked = unlockDrafts(draftKey);
  setPhase(phaseOf(end, Date.now()));
}

/** Resolves when a page can read the drafts and the pass that an earlier document of this tab has stored. */
export async function restoreTabState(): Promise<void> {
  if (lacksPassSession() || (draftsUnlocked === undefined && hasStoredDrafts())) await checkSession();
  await draftsUnlocked;
}

/** Asks the notary before it warns. Past the end it hides the page first, and then asks. */
function tick(): void {
  if (account === undefined || phase === "left") return;
  const now = Date.now();
  const expected = phaseOf(end, now);
  if (expected === "active") return;
  if (expected === "ended" && phase !== "ended") {
    setPhase("ended");
    void checkSession();
  } else if (Math.abs(now - askedAt) >= askIntervalMs) {
    void checkSession().then(() => setPhase(phaseOf(end, Date.now())));
  } else if (phase === "ended" && end === undefined && now - phaseSince > maxHiddenMs) {
    if (!hasStoredDrafts() || hasUnstoredDrafts()) return;
    phaseSince = now;
    location.reload();
  }
}

function reportActivity(): void {
  if (account === undefined || sessionState.hasEnded) return;
  const intervalMs = phase === "idle" ? tickMs : activityIntervalMs;
  if (Math.abs(Date.now() - reportedAt) >= intervalMs) void extendSession();
}

function checkIfWatched(): void {
  if (account !== undefined && phase !== "left") void checkSession();
}

listenTo("answered", takeAnswer);
listenTo("refused", () => phase !== "ended" && checkIfWatched());
setInterval(tick, tickMs);
for (const event of activityEvents) addEventListener(event, reportActivity, { capture: true, passive: true });
document.addEventListener("visibilitychange", tick);
addEventListener("focus", () => phase !== "active" && checkIfWatched());
addEventListener("beforeunload", (event) => phase !== "left" && hasUnstoredDrafts() && event.preventDefault());
addEventListener("pageshow", ({ persisted }) => {
  if (!persisted) return;
  // This only hides the page: what the tab has stored since then belongs to its next user.
  if (signOutMark !== readSignOutMark()) setPhase("left");
  if (phase === "left" || areDraftsOutdated()) return location.reload();
  tick();
  checkIfWatched();
});
// A tab that was opened before the sign-in knows of no account, but has read with the session's cookie too.
otherTabs.onmessage = ({ data }): void => (data === "signed-out" ? leaveAndReload() : checkIfWatched());
clearOutdatedTabSecrets();
takeAnswer();
