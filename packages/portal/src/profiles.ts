/** The registers' profiles. A tab fetches each once: a profile only affects the display, so a stale one is harmless. */
import { createRegisterClient } from "@attestry/core/client";
import { hasCounter, type Profile, parseProfile } from "@attestry/core/internal/register";

const client = createRegisterClient({ url: globalThis.location?.origin ?? "http://localhost" });
const profiles = new Map<string, Profile>();
const pendingLoads = new Map<string, Promise<unknown>>();

/** Undefined until it is loaded. */
export const profileOf = (register: string): Profile | undefined => profiles.get(register);

/** For the tab that has just changed it. */
export function setProfile(profile: Profile): void {
  profiles.set(profile.register, profile);
}

/** The profiles that could be loaded. Without its profile, a page shows a register by the names in its rules. */
export async function loadProfiles(registers: readonly string[]): Promise<Profile[]> {
  for (const register of registers) {
    if (profiles.has(register) || pendingLoads.has(register)) continue;
    const load = client
      .profile(register)
      .then(({ text }) => profiles.set(register, parseProfile(text)))
      .catch(() => undefined) // harmless: optional; the next page asks again
      .finally(() => pendingLoads.delete(register));
    pendingLoads.set(register, load);
  }
  await Promise.all(registers.map((register) => pendingLoads.get(register)));
  return registers.flatMap((register) => profiles.get(register) ?? []);
}

/** Those of the registers that have a counter. */
export async function listCounters(registers: readonly string[]): Promise<string[]> {
  return (await loadProfiles(registers)).filter(hasCounter).map(({ register }) => register);
}
