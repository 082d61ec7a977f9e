/** The pass that is stored for this tab (`pages/registers/pass.ts` signs it). */

export const storageKey = "attestry.pass";

/** Undefined if there is none, or it is about to expire. */
export function currentPass(): string | undefined {
  try {
    const [until, pass] = (sessionStorage.getItem(storageKey) ?? "").split(" ");
    return Number(until) > Date.now() / 1000 + 60 ? pass : undefined;
  } catch {
    return undefined; // harmless: optional; the browser allows no storage
  }
}
