/** `@attestry/core/internal/proposal`: what a change of rules is, for whoever signs it or votes for it. */
export { needsOfficers } from "../../register/amendment.ts";
export { describeRuleChanges, formatRuleChanges, type RuleChange } from "./describe-rule-changes.ts";
export {
  checkRulesLogged,
  createPreviousRulesFetcher,
  type FetchPreviousRules,
  findOwnVersion,
} from "./earlier-rules.ts";
export type { RuleWording } from "./format-rule-value.ts";
export {
  findProposal,
  formatProposalId,
  type ParsedProposal,
  parseProposal,
  parseRulesOf,
  wrongRulesError,
} from "./parse-proposal.ts";
