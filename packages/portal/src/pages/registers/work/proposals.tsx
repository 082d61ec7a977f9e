/** Proposed changes of rules or office holders. The office holders approve them with their passkeys, like any step. */
import type { RulesProposal } from "@attestry/core/client";
import { compareRules, type Party, parseRules, type RulesDifference } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Failure } from "../../../parts/failure.tsx";
import { Hash } from "../../../parts/hash.tsx";
import { Time } from "../../../parts/time.tsx";
import { useRemote } from "../../../remote.ts";
import { useAction } from "../../../use-action.ts";
import type { words as en } from "../../../words/en/register-work.ts";
import { fetchRules, registers } from "../api.ts";
import { canSignAt, signWithPasskey } from "../passkeys.ts";
import { say } from "../terms.ts";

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
  const { busy, error, run } = useAction();
  if (value === undefined || value.proposals.length === 0) return null;
  const { proposals, rules } = value;
  const inOffice = new Set<Party>(rules.amend.flat().flatMap((office) => rules.officials[office] ?? []));
  const approve = ({ text }: RulesProposal): Promise<boolean> =>
    run(async () => {
      const { draft } = parseRules(text); // computed here from the text, not taken from the notary
      await registers.approveRules(register, draft, await signWithPasskey(draft, inOffice));
      setReloads(reloads + 1);
    });
  const { proposed, terms } = words;
  return (
    <section aria-labelledby="proposed">
      <h2 id="proposed">{proposed.heading}</h2>
      {error && <Failure words={proposed} error={error} />}
      <ul class="found">
        {proposals.map((proposal) => (
          <li key={proposal.id} class="found__one">
            <h3>{proposed.version(proposal.version)}</h3>
            <ul class="changes">
              {compareRules(rules, parseRules(proposal.text)).map((one) => (
                <li key={JSON.stringify(one)} class="changes__one">
                  <Difference words={words} difference={one} />
                </li>
              ))}
            </ul>
            <p>
              {words.waitsFor}: {proposal.missing.map(({ as }) => say(terms.needs, as)).join(", ")}. {proposed.until}{" "}
              <Time at={proposal.until} day />
            </p>
            {canSignAt(rules.page) && (
              <div class="buttons">
                <button type="button" class="usa-button" disabled={busy} onClick={() => approve(proposal)}>
                  {proposed.approve}
                </button>
              </div>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

interface DifferenceProps {
  readonly words: typeof en;
  readonly difference: RulesDifference;
}

/**
 * Shows one proposed change. A person who is appointed to an office is shown only by their code, which approvers
 * compare with the code that was sent to them.
 */
function Difference({ words: { proposed, terms }, difference }: DifferenceProps): VNode {
  if (difference.about === "office")
    return (
      <>
        <strong>{say(terms.needs, difference.name)}</strong>: {proposed[difference.how]}
        <br />
        <Hash hex={difference.party} />
      </>
    );
  if (difference.about === "name")
    return (
      <>
        <strong>{proposed.called}</strong>: <bdi>{difference.name || "—"}</bdi>
        <br />
        <Hash hex={difference.party} />
      </>
    );
  const { about, name, how } = difference;
  const names = about === "steps" ? terms.steps : about === "entries" ? terms.entries : proposed.members;
  return (
    <>
      <strong>{say(names, name)}</strong>: {proposed.how[how]}
    </>
  );
}
