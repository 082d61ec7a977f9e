/** Requests that are answered with proposals of rules. The parser is loaded on demand, since most pages need none. */
import { membersOfRegisterRules, membersOfRulesChange, membersOfRulesProposal } from "./api-shapes.ts";
import type { RegisterRules, RulesChange, RulesProposal } from "./api-types.ts";
import type { Send } from "./http.ts";
import { getJson, getList, postJson } from "./json-requests.ts";
import type { ParsedProposal } from "./rules/parse-proposal.ts";

/** @throws as `getJson` and `parseProposal` */
export async function getProposals(send: Send, register: string): Promise<ParsedProposal[]> {
  const path = `/v1/registers/${encodeURIComponent(register)}/rules`;
  const answers = await getList<RulesProposal>(send, `${path}/proposals`, "proposals", membersOfRulesProposal());
  if (answers.length === 0) return [];
  const { text } = await getJson<RegisterRules>(send, path, membersOfRegisterRules());
  return (await import("./rules/parse-proposal.ts")).parseProposals(register, answers, text);
}

/** @throws as `postJson` and `parseProposal` */
export async function postRulesChange(send: Send, register: string, path: string, body: unknown): Promise<RulesChange> {
  const answer = await postJson<RulesChange>(send, path, body, membersOfRulesChange());
  return (await import("./rules/parse-proposal.ts")).parseRulesChange(register, answer);
}
