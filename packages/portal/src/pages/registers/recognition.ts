/** Whether the notary knows the user's key in a register: an official's by their session, anybody's by a pass. */
import type { Rules } from "@attestry/core/register";
import { fetchSession, type Session } from "../../session.ts";
import { sessionState } from "../../session-events.ts";
import { readCurrentPass, signPass } from "./pass.ts";

/** Staff who hold no office in the register are offered a pass, since their own rights may lie with another passkey. */
export function isRecognized(
  { officials }: Rules,
  session: Session | undefined = sessionState.latest?.session,
): boolean {
  const isOfficial = Object.values(officials).some((holders) => holders.includes(session?.party ?? ""));
  return isOfficial || readCurrentPass() !== undefined;
}

/** Asks the notary only if this document has not yet. @throws UNAVAILABLE_SERVER */
export async function readKnownSession(): Promise<Session> {
  return sessionState.latest?.session ?? fetchSession();
}

/** @throws as `signPass` */
export async function signPassUnlessRecognized(rules: Rules): Promise<void> {
  if (!isRecognized(rules, await readKnownSession())) await signPass();
}
