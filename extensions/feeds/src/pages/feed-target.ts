/** What a feed fills: a register, or the vault's cases. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { loadProfiles } from "@attestry/portal/internal/app";
import {
  createRegisterTarget,
  createTarget,
  fetchRules,
  type MappingTarget,
  type MappingWords,
} from "@attestry/portal/internal/registers";
import { casesFeed } from "./feed-client.ts";

/** An office with several camera systems has a feed for each, under a name of its own. */
export const casesTitleOf = (words: MappingWords, name: string): string =>
  name === casesFeed ? words.cases : `${words.cases} (${name})`;

/**
 * Loads what the feed fills: the register of that name or, if there is none, the vault's cases.
 * @throws UNAVAILABLE_SERVER
 */
export async function loadTarget(words: MappingWords, name: string): Promise<MappingTarget> {
  const rules = await fetchRules(name).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  if (rules !== undefined) return createRegisterTarget(words, rules, (await loadProfiles([name]))[0]);
  const meanings = Object.entries(words.caseFields).map(([field, label]) => ({ key: `field ${field}`, label }));
  return createTarget(words, { name, kind: "cases", title: casesTitleOf(words, name), hasScans: false, meanings });
}
