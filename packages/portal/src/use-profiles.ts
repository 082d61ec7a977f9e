/** Profiles for pages that are not about registers. Their code is loaded only in an office that needs it. */
import type { Profile, Wording } from "@attestry/core/internal/register";
import { currentLanguage } from "./language.ts";
import { useRemote } from "./remote.ts";

export interface Offer {
  readonly href: string;
  readonly label: string;
  readonly hint: string | undefined;
}

const say = (text: Wording | undefined): string | undefined => text?.[currentLanguage()] ?? text?.en;

const load = async (registers: readonly string[]): Promise<Profile[]> =>
  registers.length === 0 ? [] : (await import("./profiles.ts")).loadProfiles(registers);

/** Resolves to a function that gives a register's title, or else its name. */
export async function fetchTitles(registers: readonly string[]): Promise<(register: string) => string> {
  const profiles = await load(registers);
  return (name) => say(profiles.find(({ register }) => register === name)?.title) ?? name;
}

export function useTitles(registers: readonly string[]): (register: string) => string {
  return useRemote(() => fetchTitles(registers), registers.join()).value ?? String;
}

/** The steps that these registers offer to the public. */
export function useOffers(registers: readonly string[]): Offer[] {
  const { value: profiles = [] } = useRemote(() => load(registers), registers.join());
  return profiles.flatMap(({ register, steps }) =>
    Object.entries(steps)
      .filter(([, { offered }]) => offered)
      .map(([step, { action, label, hint }]) => ({
        href: `/registers/${encodeURIComponent(register)}/apply?${new URLSearchParams({ step })}`,
        label: say(action ?? label) ?? step,
        hint: say(hint),
      })),
  );
}
