/** The offer of a template's new rules to a register that lacks them. */
import type { RulesProposal, RulesUpdate } from "@attestry/core/client";
import { parseProfile } from "@attestry/core/internal/register";
import { parseRules, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { setProfile } from "../../../profiles.ts";
import { fetchSession, hasPermissionIn } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-work.ts";
import { createRegistersClient, registers } from "../register-client.ts";
import { formatTerm, localizeText, registerTitleOf, withRegisterTerms } from "../terms.ts";

type Words = typeof en;

export function useRulesUpdate({ register, hash }: Rules): RulesUpdate | undefined {
  return useRemote(() => registers.rulesUpdate(register), `update of ${register} ${hash}`).value;
}

export function isProposalOf(update: RulesUpdate | undefined, { text }: RulesProposal): update is RulesUpdate {
  return update?.text !== undefined && parseRules(update.text).draft === parseRules(text).draft;
}

/** New rules may bring new words, and a tab keeps the profile that it has loaded. */
export async function reloadProfile(register: string): Promise<void> {
  setProfile(parseProfile((await registers.profile(register)).text));
}

/** What the new rules change, in plain words. */
export function UpdateSummary({ words, update }: { readonly words: Words; readonly update: RulesUpdate }): VNode {
  const texts = words.proposalTexts.update;
  const { members } = words.proposalTexts.rules;
  const labelOf = ([member = "", name = ""]: readonly string[]): string =>
    member === "steps" || member === "entries" ? formatTerm(words.terms[member], name) : formatTerm(members, member);
  const keptLabels = [...new Set(update.kept.map(labelOf))];
  return (
    <>
      <ul class="usa-list">
        {update.changes.map((change) => (
          <li key={change.en}>{localizeText(change)}</li>
        ))}
        {update.changes.length === 0 && <li>{texts.newSteps}</li>}
      </ul>
      <p>
        {texts.consequences} {keptLabels.length > 0 && texts.kept(keptLabels.join(", "))}
      </p>
    </>
  );
}

export interface RulesUpdateOfferProps {
  readonly words: Words;
  readonly rules: Rules;
  readonly proposals: readonly RulesProposal[];
  onChange(): void;
}

/** Shown to those who may propose the new rules, until they are proposed. */
export function RulesUpdateOffer({
  words: baseWords,
  rules,
  proposals,
  onChange,
}: RulesUpdateOfferProps): VNode | null {
  const { register } = rules;
  const words = withRegisterTerms(baseWords, register);
  const update = useRulesUpdate(rules);
  const { value: session } = useRemote(fetchSession, "session");
  const { busy, error, run } = useAction();
  if (update === undefined || session === undefined) return null;
  const holdersOf = (offices: readonly string[]) => offices.flatMap((office) => rules.officials[office] ?? []);
  const needsApprovals = rules.amend.length > 0 && rules.amend.every((offices) => holdersOf(offices).length > 0);
  const isApprover = needsApprovals && holdersOf(rules.amend.flat()).includes(session.party ?? "");
  const mayPropose = hasPermissionIn(session, register, isApprover ? "register:configure" : "register:appoint");
  if (!mayPropose || proposals.some((proposal) => isProposalOf(update, proposal))) return null;
  const texts = words.proposalTexts.update;
  const heading = texts.heading(registerTitleOf({ name: register, title: rules.title }));
  const propose = (): Promise<boolean> =>
    run(async () => {
      await createRegistersClient(session).proposeRulesUpdate(register);
      await reloadProfile(register);
      onChange();
    });
  return (
    <section aria-label={heading}>
      <h2>{heading}</h2>
      <p>{needsApprovals ? texts.intro : texts.introWithoutApprovers}</p>
      <UpdateSummary words={words} update={update} />
      {error && <FailureAlert words={texts} error={error} />}
      {update.text === undefined ? (
        <p>{texts.contradicts}</p>
      ) : (
        <div class="buttons">
          <Button
            variant="primary"
            label={needsApprovals ? texts.propose : texts.apply}
            disabled={busy}
            onClick={propose}
          />
        </div>
      )}
    </section>
  );
}
