/** Profiles for pages that are not about registers. Their code is loaded only in an office that needs it. */
import type { LocalizedText, Profile } from "@attestry/core/internal/register";
import { currentLanguage } from "./language.ts";
import { useRemote } from "./use-remote.ts";

export interface OfferedStep {
  readonly href: string;
  readonly label: string;
  readonly hint: string | undefined;
}

const localize = (text: LocalizedText | undefined): string | undefined => text?.[currentLanguage()] ?? text?.en;

const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ");

const loadProfilesLazily = async (registers: readonly string[]): Promise<Profile[]> =>
  registers.length === 0 ? [] : (await import("./profiles.ts")).loadProfiles(registers);

/** Resolves to a function that gives a register's title, or else its name. */
export async function fetchRegisterTitles(registers: readonly string[]): Promise<(register: string) => string> {
  const profiles = await loadProfilesLazily(registers);
  return (name) => localize(profiles.find(({ register }) => register === name)?.title) ?? capitalize(name);
}

export function useRegisterTitles(registers: readonly string[]): (register: string) => string {
  return useRemote(() => fetchRegisterTitles(registers), registers.join()).value ?? capitalize;
}

/** The steps that these registers offer to the public. */
export function useOfferedSteps(registers: readonly string[]): OfferedStep[] {
  const { value: profiles = [] } = useRemote(() => loadProfilesLazily(registers), registers.join());
  return profiles.flatMap(({ register, steps }) =>
    Object.entries(steps)
      .filter(([, { offered }]) => offered)
      .map(([step, { action, label, hint }]) => ({
        href: `/registers/${encodeURIComponent(register)}/apply?${new URLSearchParams({ step })}`,
        label: localize(action ?? label) ?? step,
        hint: localize(hint),
      })),
  );
}
