/** The client's own reading of a proposed rule file. Its id and its changes follow from the text that is signed. */
import { AttestryError } from "../../errors.ts";
import { describeAmendment } from "../../register/amendment.ts";
import type { Rules } from "../../register/register-rules.ts";
import { parseRules } from "../../register/rule-file.ts";
import type { RulesChange, RulesProposal } from "../api-types.ts";
import { describeRuleChanges, type RuleChange } from "./describe-rule-changes.ts";
import type { RuleWording } from "./format-rule-value.ts";

/** Who has approved, who is missing, and the times remain the notary's word. */
export interface ParsedProposal extends RulesProposal {
  readonly description: readonly RuleChange[];
}

/** An id as commands print it. Another text with the same eight digits could be found by trying. */
export const formatProposalId = (id: string): string => id.slice(0, 32);

export function wrongRulesError(problem: string): AttestryError {
  return new AttestryError("VERIFY_REGISTER", `${problem} Check the server's URL, and tell its operator.`);
}

/** @throws MALFORMED_RULES; VERIFY_REGISTER if they are another register's */
export function parseRulesOf(register: string, text: string): Rules {
  if (typeof text !== "string") throw wrongRulesError("The server sent no rule file.");
  const rules = parseRules(text);
  if (rules.register === register) return rules;
  throw wrongRulesError(`The server sent the rules of "${rules.register}" for those of "${register}".`);
}

/**
 * @param previousText the rule file in force; see `checkRulesLogged`
 * @throws MALFORMED_RULES; VERIFY_REGISTER if the notary's answer differs from its text
 */
export function parseProposal(answer: RulesProposal, previousText: string, wording?: RuleWording): ParsedProposal {
  const previous = parseRules(previousText);
  const rules = parseRulesOf(previous.register, answer.text);
  if (answer.id !== rules.draft) throw wrongRulesError("The server sent a change of rules under another change's id.");
  return {
    ...answer,
    version: rules.version,
    changes: describeAmendment(previous, rules),
    description: describeRuleChanges(previousText, answer.text, wording),
  };
}

/** As `parseProposal`, for the proposals of that register. */
export function parseProposals(
  register: string,
  answers: readonly RulesProposal[],
  previousText: string,
): ParsedProposal[] {
  parseRulesOf(register, previousText);
  return answers.map((answer) => parseProposal(answer, previousText));
}

/** The answer to a proposal or an approval, with its proposal as `parseProposal` reads it. */
export function parseRulesChange(register: string, answer: RulesChange): RulesChange {
  if (answer.proposal === undefined) return answer;
  parseRulesOf(register, answer.inForce.text);
  return { ...answer, proposal: parseProposal(answer.proposal, answer.inForce.text) };
}

/** @param id a whole id, or its first digits @throws USAGE */
export function findProposal<T extends { readonly id: string }>(proposals: readonly T[], id: string): T {
  const [match, secondMatch] = proposals.filter((proposal) => proposal.id.startsWith(id.toLowerCase()));
  if (match !== undefined && secondMatch === undefined) return match;
  const pendingIds = proposals.map((proposal) => formatProposalId(proposal.id)).join(", ");
  const message = match === undefined ? `No change with the id ${id} is pending` : `Several changes begin with ${id}`;
  throw new AttestryError(
    "USAGE",
    `${message}. ${pendingIds === "" ? "Nothing is pending." : `Pending: ${pendingIds}.`}`,
  );
}
