/**
 * The rules with which a proposal is compared. A signature covers only the new file, so a false previous version could
 * hide any change. The log and the officers' earlier signatures say which one is true.
 */
import { decodeHex, equalBytes } from "../../bytes.ts";
import { fallbackIf, hasCode } from "../../fallback.ts";
import { missingForAmendment, needsOfficers } from "../../register/amendment.ts";
import { checkApprovals } from "../../register/approval.ts";
import { rulesContentType, rulesSubject } from "../../register/extract-history.ts";
import type { RegisterParty } from "../../register/record-state.ts";
import type { Rules } from "../../register/register-rules.ts";
import { parseRules } from "../../register/rule-file.ts";
import { readApproval } from "../../register/written-approval.ts";
import { parseStatement } from "../../statement/statement.ts";
import type { RegisterRules } from "../api-types.ts";
import { createSend, type HttpOptions } from "../http.ts";
import { getJson } from "../json-requests.ts";
import { createNotaryClient } from "../notary-client.ts";
import type { NotaryStatus } from "../notary-status.ts";
import { loadTileTree } from "../tile-tree.ts";
import { parseRulesOf, wrongRulesError } from "./parse-proposal.ts";

/** The text of the version before these rules; undefined if the notary serves none. */
export type FetchPreviousRules = (rules: Rules) => Promise<string | undefined>;

export function createPreviousRulesFetcher(options: HttpOptions): FetchPreviousRules {
  const send = createSend(options);
  return async ({ register, version }) => {
    const path = `/v1/registers/${encodeURIComponent(register)}/rules?before=${version}`;
    const answer = await getJson<RegisterRules>(send, path, ["text"]).catch(
      fallbackIf(hasCode("NOT_FOUND"), undefined),
    );
    // Callers walk back through the versions, so each answer must be older than the last.
    return answer && parseRulesOf(register, answer.text).version < version ? answer.text : undefined;
  };
}

/**
 * Checks that the log has this rule file as the register's. Only the notary may log such an entry.
 * @param status its keys must have been compared with the pinned ones
 * @throws VERIFY_*, MALFORMED_*, UNAVAILABLE_*
 */
export async function checkRulesLogged(options: HttpOptions, status: NotaryStatus, rules: Rules): Promise<void> {
  const { register, version, hash } = rules;
  const checkKeys = ({ verifierKeys }: NotaryStatus): void => {
    if (verifierKeys.join() !== status.verifierKeys.join()) throw wrongRulesError("The log's keys have just changed.");
  };
  const notary = createNotaryClient({ ...options, checkKeys });
  const digest = decodeHex(hash);
  const subject = rulesSubject(register);
  const { entries } = await notary.find({ digest, subject });
  // The entry's own receipt would not do: its keys may have been stolen and replaced since.
  const checkpoint = await notary.newestCheckpoint();
  const tree = checkpoint && (await loadTileTree(createSend(options), checkpoint, wrongRulesError));
  for (const { index } of entries) {
    const isInTree = tree !== undefined && Number.isInteger(index) && index >= 0 && index < tree.size;
    const [entry] = isInTree ? await tree.entriesFrom(index) : [];
    const statement = entry && parseStatement(entry);
    const isRuleFile = statement?.subject === subject && statement.contentType === rulesContentType;
    if (isRuleFile && equalBytes(statement.digest, digest)) return;
  }
  throw wrongRulesError(
    `What the server sent as version ${version} of the rules of "${register}" is not in its log, so nothing was approved.`,
  );
}

/** Each version takes a request. */
const maxVersionsBack = 32;

/**
 * The newest version that this party has signed, and from which `rules` follow by the officers' signatures. Not even the
 * notary can forge such rules. There is none for a new officer, or after a recovery.
 * @throws VERIFY_SIGNATURE, UNAVAILABLE_*
 */
export async function findOwnVersion(
  rules: Rules,
  party: RegisterParty,
  fetchPrevious: FetchPreviousRules,
): Promise<number | undefined> {
  let next = rules;
  for (let count = 0; count < maxVersionsBack; count++) {
    const text = await fetchPrevious(next);
    if (text === undefined) break;
    const previous = parseRules(text);
    const signers = await checkApprovals(next.draft, next.approvals.map(readApproval), previous.page);
    if (signers.includes(party)) return next.version;
    if (!needsOfficers(previous) || missingForAmendment(previous, next, signers).length > 0) break;
    next = previous;
  }
  return undefined;
}
