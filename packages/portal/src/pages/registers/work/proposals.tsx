/** Proposed changes of rules or office holders. The office holders approve them with their passkeys, like any step. */

import type { RulesProposal } from "@attestry/core/client";
import { parseProfile, publicationOf } from "@attestry/core/internal/register";
import {
  compareRules,
  parseRules,
  type RegisterParty,
  type Rules,
  type RulesDifference,
} from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { HashText } from "../../../parts/hash-text.tsx";
import { Time } from "../../../parts/time.tsx";
import { canSignAt, signWithPasskey } from "../../../passkeys.ts";
import { profileOf } from "../../../profiles.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-work.ts";
import { AddedFields } from "../added-fields.tsx";
import { PublicationLine } from "../publication-line.tsx";
import { fetchRules, registers } from "../register-client.ts";
import { formatTerm, withProfile, withRegisterTerms } from "../terms.ts";
import { changesFeed, ProposedFeed, withoutFeed } from "./feed-changes.tsx";
import { isProposalOf, RulesUpdateOffer, reloadProfile, UpdateSummary, useRulesUpdate } from "./rules-update.tsx";

export interface ProposalsProps {
  readonly words: typeof en;
  readonly register: string;
}

export function Proposals({ words, register }: ProposalsProps): VNode | null {
  const [reloads, setReloads] = useState(0);
  const { value } = useRemote(async () => {
    const [proposals, rules] = await Promise.all([registers.proposals(register), fetchRules(register)]);
    return { proposals, rules };
  }, `${register} ${reloads}`);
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
  readonly proposals: readonly RulesProposal[];
  /** The reader's key, if it is known: they are then asked only for approvals that they can still give. */
  readonly party?: RegisterParty | undefined;
  onChange(): void;
}

export function ProposalList({ words: baseWords, rules, proposals, party, onChange }: ProposalListProps): VNode {
  const words = withRegisterTerms(baseWords, rules.register);
  const update = useRulesUpdate(rules);
  const { busy, error, run } = useAction();
  const approvers = new Set<RegisterParty>(rules.amend.flat().flatMap((office) => rules.officials[office] ?? []));
  const approve = ({ text }: RulesProposal): Promise<boolean> =>
    run(async () => {
      const { draft } = parseRules(text); // computed here from the text, not taken from the notary
      await registers.approveRules(rules.register, draft, await signWithPasskey(draft, approvers));
      await reloadProfile(rules.register);
      onChange();
    });
  const { proposalTexts } = words;
  const needsViewerApproval = ({ approvedBy }: RulesProposal): boolean =>
    party === undefined || (approvers.has(party) && !approvedBy.includes(party));
  return (
    <>
      {error && <FailureAlert words={proposalTexts} error={error} />}
      <ul class="found">
        {proposals.map((proposal) => (
          <li key={proposal.id} class="found__one">
            <h3>{proposalTexts.version(proposal.version)}</h3>
            {isProposalOf(update, proposal) ? (
              <div class="found__update">
                <UpdateSummary words={words} update={update} />
                <details>
                  <summary>{proposalTexts.update.details}</summary>
                  <Differences
                    words={withProfile(words, update.profile === undefined ? undefined : parseProfile(update.profile))}
                    currentRules={rules}
                    proposedRules={parseRules(proposal.text)}
                  />
                </details>
              </div>
            ) : (
              <>
                {changesFeed(rules, parseRules(proposal.text)) && (
                  <ProposedFeed register={rules.register} proposal={proposal.id} />
                )}
                <AddedFields
                  words={proposalTexts.additions}
                  currentRules={rules}
                  proposedRules={parseRules(proposal.text)}
                  profile={profileOf(rules.register)}
                />
                <Differences words={words} currentRules={rules} proposedRules={parseRules(proposal.text)} />
              </>
            )}
            <StillToApprove words={words} proposal={proposal} />
            {canSignAt(rules.page) && !isAgreed(proposal) && needsViewerApproval(proposal) && (
              <div class="buttons">
                <Button
                  variant="primary"
                  label={proposalTexts.approve}
                  disabled={busy}
                  onClick={() => approve(proposal)}
                />
              </div>
            )}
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

interface DifferencesProps {
  readonly words: typeof en;
  readonly currentRules: Rules;
  readonly proposedRules: Rules;
}

export function Differences({ words, currentRules, proposedRules }: DifferencesProps): VNode {
  const differences = changesFeed(currentRules, proposedRules)
    ? compareRules(withoutFeed(currentRules), withoutFeed(proposedRules))
    : compareRules(currentRules, proposedRules);
  const joiningParties = differences.flatMap((difference) =>
    difference.about === "office" && difference.how === "joins" ? [difference.party] : [],
  );
  const visibleDifferences = differences.filter(
    (difference) =>
      difference.about !== "name" ||
      !joiningParties.includes(difference.party) ||
      difference.party in currentRules.names,
  );
  const shows = publicationOf(proposedRules);
  return (
    <>
      {(changesFeed(currentRules, proposedRules) || shows !== publicationOf(currentRules)) && (
        <PublicationLine words={words.publication} when="afterApproval" shows={shows} />
      )}
      <ul class="changes">
        {visibleDifferences.map((difference) => (
          <li key={JSON.stringify(difference)} class="changes__one">
            <Difference
              words={words}
              difference={difference}
              names={{ ...proposedRules.names, ...currentRules.names }}
            />
          </li>
        ))}
      </ul>
    </>
  );
}

interface DifferenceProps {
  readonly words: typeof en;
  readonly difference: RulesDifference;
  readonly names: Rules["names"];
}

/** A key without a name is shown by its code, which approvers compare with the code that was sent to them. */
function PartyKey({
  words,
  party,
  names,
}: Omit<DifferenceProps, "difference"> & { readonly party: RegisterParty }): VNode {
  return names[party] === undefined ? (
    <div>
      <HashText hex={party} />
    </div>
  ) : (
    <details>
      <summary>
        <bdi>{names[party]}</bdi>
      </summary>
      {words.proposalTexts.code} <HashText hex={party} />
    </details>
  );
}

function Difference({ words, difference, names: partyNames }: DifferenceProps): VNode {
  const { proposalTexts, terms } = words;
  if (difference.about === "office")
    return (
      <>
        <strong>{formatTerm(terms.officeLabels, difference.name)}</strong>: {proposalTexts[difference.how]}
        <PartyKey words={words} party={difference.party} names={partyNames} />
      </>
    );
  if (difference.about === "name")
    return (
      <>
        <strong>{proposalTexts.displayName}</strong>: <bdi>{difference.name || "—"}</bdi>
        <PartyKey words={words} party={difference.party} names={partyNames} />
      </>
    );
  const { about, name, how } = difference;
  const otherNames = about === "entries" ? terms.entries : proposalTexts.members;
  const names = about === "steps" ? terms.steps : otherNames;
  return (
    <>
      <strong>{formatTerm(names, name)}</strong>: {proposalTexts.changeKinds[how]}
    </>
  );
}
