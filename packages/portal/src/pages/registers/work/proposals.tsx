/** Proposed changes of rules or office holders. The office holders approve them with their passkeys, like any step. */
import type { RulesProposal } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { type ParsedProposal, parseProposal } from "@attestry/core/internal/proposal";
import { parseProfile, publicationOf } from "@attestry/core/internal/register";
import { parseRules, type RegisterParty, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { canSignAt, signWithPasskey } from "../../../passkeys.ts";
import { profileOf } from "../../../profiles.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-work.ts";
import { AddedFields } from "../added-fields.tsx";
import { PublicationLine } from "../publication-line.tsx";
import { fetchRuleFile, registers } from "../register-client.ts";
import { formatTerm, withProfile, withRegisterTerms } from "../terms.ts";
import { changesFeed, ProposedFeed } from "./feed-changes.tsx";
import { RuleChanges, wordingOf } from "./rule-changes.tsx";
import { isProposalOf, RulesUpdateOffer, reloadProfile, UpdateSummary, useRulesUpdate } from "./rules-update.tsx";

export interface ProposalsProps {
  readonly words: typeof en;
  readonly register: string;
}

export function Proposals({ words, register }: ProposalsProps): VNode | null {
  const [reloads, setReloads] = useState(0);
  const { value, problem } = useRemote(async () => {
    const [proposals, ruleFile] = await Promise.all([registers.proposals(register), fetchRuleFile(register)]);
    return { proposals, ...ruleFile };
  }, `${register} ${reloads}`);
  if (problem?.code === "VERIFY_REGISTER") return <FailureAlert words={words.proposalTexts} error={problem} />;
  if (value === undefined) return null;
  const props = { words, ...value, onChange: () => setReloads(reloads + 1) };
  return (
    <>
      <RulesUpdateOffer {...props} />
      {value.proposals.length > 0 && (
        <section aria-labelledby="proposed">
          <h2 id="proposed">{words.proposalTexts.heading}</h2>
          <ProposalList {...props} />
        </section>
      )}
    </>
  );
}

export interface ProposalListProps {
  readonly words: typeof en;
  /** The rules in force. */
  readonly rules: Rules;
  readonly rulesText: string;
  readonly proposals: readonly RulesProposal[];
  /** The reader's key, if it is known: they are then asked only for approvals that they can still give. */
  readonly party?: RegisterParty | undefined;
  onChange(): void;
}

export function ProposalList({
  words: baseWords,
  rules,
  rulesText,
  proposals,
  party,
  onChange,
}: ProposalListProps): VNode {
  const words = withRegisterTerms(baseWords, rules.register);
  const update = useRulesUpdate(rules);
  const { busy, error, run } = useAction();
  const approvers = new Set<RegisterParty>(rules.amend.flat().flatMap((office) => rules.officials[office] ?? []));
  const approve = ({ id }: ParsedProposal): Promise<boolean> =>
    run(async () => {
      await registers.approveRules(rules.register, id, await signWithPasskey(id, approvers));
      await reloadProfile(rules.register);
      onChange();
    });
  const { proposalTexts } = words;
  const needsViewerApproval = ({ approvedBy }: RulesProposal): boolean =>
    party === undefined || (approvers.has(party) && !approvedBy.includes(party));

  function renderProposal(answer: RulesProposal): VNode {
    const ownUpdate = ifValid(() => (isProposalOf(update, answer) ? update : undefined));
    const ownWords = ownUpdate?.profile === undefined ? words : withProfile(words, parseProfile(ownUpdate.profile));
    const proposal = ifValid(() => parseProposal(answer, rulesText, wordingOf(ownWords)));
    if (proposal === undefined) return <p role="alert">{proposalTexts.errors.VERIFY_REGISTER}</p>;
    const proposedRules = parseRules(proposal.text);
    const shows = publicationOf(proposedRules);
    const isFeed = changesFeed(rules, proposedRules);
    return (
      <>
        <h3>{proposalTexts.version(proposal.version)}</h3>
        {ownUpdate && (
          <div class="found__update">
            <UpdateSummary words={words} update={ownUpdate} />
          </div>
        )}
        {(isFeed || shows !== publicationOf(rules)) && (
          <PublicationLine words={words.publication} when="afterApproval" shows={shows} />
        )}
        <RuleChanges words={words} changes={proposal.description} hasSummary={ownUpdate !== undefined} />
        {isFeed && <ProposedFeed register={rules.register} proposal={proposal.id} />}
        {!ownUpdate && (
          <AddedFields
            words={proposalTexts.additions}
            currentRules={rules}
            proposedRules={proposedRules}
            profile={profileOf(rules.register)}
          />
        )}
        <StillToApprove words={words} proposal={proposal} />
        {canSignAt(rules.page) && !isAgreed(proposal) && needsViewerApproval(proposal) && (
          <div class="buttons">
            <Button variant="primary" label={proposalTexts.approve} disabled={busy} onClick={() => approve(proposal)} />
          </div>
        )}
      </>
    );
  }

  return (
    <>
      {error && <FailureAlert words={proposalTexts} error={error} />}
      <ul class="found">
        {proposals.map((answer) => (
          <li key={answer.id} class="found__one">
            {renderProposal(answer)}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Whether only the register's ledger has yet to take it. */
const isAgreed = ({ missing }: RulesProposal): boolean => missing.some(({ as }) => as === "ledger");

function StillToApprove({ words, proposal }: { readonly words: typeof en; readonly proposal: RulesProposal }): VNode {
  const { proposalTexts, terms } = words;
  const { ledgerWait, missing, until } = proposal;
  if (ledgerWait !== undefined)
    return (
      <>
        <p>{terms.next.members(ledgerWait.needed, ledgerWait.members.join(", "))}</p>
        <details>
          <summary>{proposalTexts.forMembers}</summary>
          <p>
            {proposalTexts.memberCommand} <code lang="en">{ledgerWait.command}</code>
          </p>
        </details>
      </>
    );
  return (
    <p>
      {words.stillToApprove}: {missing.map(({ as }) => formatTerm(terms.officeLabels, as)).join(", ")}.{" "}
      {proposalTexts.expiresOn} <Time at={until} isDateOnly />
    </p>
  );
}
