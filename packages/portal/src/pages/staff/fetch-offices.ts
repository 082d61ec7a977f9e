/** Each register's rules and pending changes, for the pages about staff. */
import type { RulesProposal } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Rules } from "@attestry/core/register";
import { loadProfiles } from "../../profiles.ts";
import { fetchRuleFile, registers } from "../registers/register-client.ts";
import { registerTitleOf, type Terms, withRegisterTerms } from "../registers/terms.ts";

export interface RegisterOffices {
  readonly title: string;
  /** With the words of its profile. */
  readonly terms: Terms;
  readonly rules: Rules;
  readonly rulesText: string;
  readonly proposals: readonly RulesProposal[];
}

/** Empty if the notary keeps no registers. @throws UNAVAILABLE_SERVER */
export async function fetchOffices(terms: Terms): Promise<RegisterOffices[]> {
  const summaries = await registers.registers().catch(fallbackIf(hasCode("NOT_FOUND"), []));
  await loadProfiles(summaries.map(({ name }) => name));
  return Promise.all(
    summaries.map(async (summary) => {
      const [ruleFile, proposals] = await Promise.all([fetchRuleFile(summary.name), registers.proposals(summary.name)]);
      return {
        title: registerTitleOf(summary),
        terms: withRegisterTerms({ terms }, summary.name).terms,
        ...ruleFile,
        proposals,
      };
    }),
  );
}
