/** Whom the visitor plays in this browser. Like the portal's session, it is the same in all tabs. */
import type { DoorName } from "../../stage/office-protocol.ts";
import type { DoorEntry } from "../../stage/tour-protocol.ts";
import { tryStorage } from "./language.ts";
import { ApiError, callApi } from "./tour-client.ts";

export interface Visit extends Pick<DoorEntry, "county" | "name" | "path"> {
  readonly door: DoorName;
}

export const visitKey = "attestry.tour visit";
/** Where the portal keeps the passkeys that it knows as the user's, and the pass that shows a party their own data. */
const passkeysKey = "attestry.passkeys";
const passKey = "attestry.pass";

export function readVisit(): Visit | undefined {
  return tryStorage(() => JSON.parse(localStorage.getItem(visitKey) ?? "") as Visit);
}

/** Forgets the person, so that the browser's own passkeys are used again. */
export function forgetVisit(): void {
  if (readVisit() === undefined) return;
  for (const key of [visitKey, passkeysKey]) localStorage.removeItem(key);
  forgetPass();
}

/** Each tab has its own. */
export function forgetPass(): void {
  sessionStorage.removeItem(passKey);
}

/**
 * Signs the earlier person out and the door's person in, as the portal's own buttons do.
 * @returns the path of the work that waits for them
 */
export async function enterDoor(door: DoorName): Promise<string> {
  const { county, name, party, path, pass } = await callApi<DoorEntry>(`doors/${door}`, "POST");
  await signOut();
  if (pass === undefined) {
    const { challenge } = await postToPortal<{ challenge: string }>("/auth/challenge", {});
    const signatures = await callApi(`sign-in/${door}?${new URLSearchParams({ challenge })}`, "POST");
    await postToPortal("/auth/passkey", { challenge, signatures });
  } else sessionStorage.setItem(passKey, pass);
  localStorage.setItem(passkeysKey, JSON.stringify([{ party, name }]));
  localStorage.setItem(visitKey, JSON.stringify({ county, door, name, path } satisfies Visit));
  return path;
}

export async function signInAsAdministrator(): Promise<void> {
  const { link } = await callApi<{ link: string }>("sign-in", "POST");
  await signOut();
  // Only the link's path is used, so that the session cookie is set for the host name that this page was opened with.
  const { pathname, search } = new URL(link);
  await fetch(pathname + search, { redirect: "manual" });
}

async function signOut(): Promise<void> {
  const { csrf } = (await (await fetch("/v1/session")).json()) as { csrf?: string };
  if (csrf !== undefined) await postToPortal("/auth/logout", {}, { "x-attestry-csrf": csrf });
  forgetVisit();
  forgetPass();
}

async function postToPortal<Answer>(path: string, body: object, headers: Record<string, string> = {}): Promise<Answer> {
  const response = await fetch(path, {
    method: "POST",
    headers: { ...headers, "content-type": "application/json" },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new ApiError(await response.json());
  return response.json();
}
