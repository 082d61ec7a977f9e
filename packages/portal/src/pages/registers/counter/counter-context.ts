/** What the counter's pages know of their register. */
import { AttestryError } from "@attestry/core";
import { type CounterClient, createCounterClient } from "@attestry/core/client";
import { hasCounter, type Profile, parseProfile } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { Rules } from "@attestry/core/register";
import { timeZone } from "../../../office.ts";
import { fetchAs, type Session } from "../../../session.ts";
import type { words } from "../../../words/en/register-counter.ts";
import { fetchRules, registers } from "../register-client.ts";

export type CounterWords = typeof words;

export interface CounterContext {
  readonly register: string;
  readonly rules: Rules;
  readonly profile: Profile;
  /** The kinds of line in the index, in the profile's order. */
  readonly roles: readonly string[];
  readonly client: CounterClient;
}

/** @throws NOT_FOUND for a register without a counter */
export async function loadCounterContext(register: string, session: Session | undefined): Promise<CounterContext> {
  const [rules, { text }] = await Promise.all([fetchRules(register), registers.profile(register)]);
  const profile = parseProfile(text);
  if (!hasCounter(profile)) throw new AttestryError("NOT_FOUND", undefined, { data: { fault: "no_counter" } });
  return createCounterContext(rules, profile, session);
}

export function createCounterContext(rules: Rules, profile: Profile, session?: Session): CounterContext {
  const { register } = rules;
  const roles = [...new Set([...Object.keys(profile.entries), ...Object.keys(rules.entries)])].filter(
    (role) => role in rules.entries,
  );
  const client = createCounterClient(register, { url: location.origin, ...(session && { fetch: fetchAs(session) }) });
  return { register, rules, profile, roles, client };
}

/** By this computer's clock. The notary charges by its own, and refuses a total that differs. */
export const officeToday = (): string => formatLocalDay(Math.floor(Date.now() / 1000), timeZone ?? "UTC");

export function counterHref(
  register: string,
  page: "counter" | "old-index" | "name-alerts" | "day-book" | "fees",
): string {
  return `/registers/${encodeURIComponent(register)}/${page}`;
}
