/** The offices that a member of staff holds, and the changes of rules that await their approval. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";
import { passkeyHref } from "../registers/register-hrefs.ts";
import { formatTerm } from "../registers/terms.ts";
import { ProposalList } from "../registers/work/proposals.tsx";
import { RulesUpdateOffer } from "../registers/work/rules-update.tsx";
import { fetchOffices, type RegisterOffices } from "./fetch-offices.ts";

/** @param party the key in registers of the passkey that opened the session; empty for any other session */
export function HeldOffices({ words, party }: { readonly words: typeof en; readonly party: string }): VNode {
  const { language } = useShell();
  const [reloads, setReloads] = useState(0);
  const { value: all = [], problem } = useRemote(() => fetchOffices(words.work.terms), `${language} ${reloads}`);
  const officesHeldIn = ({ rules }: RegisterOffices): string[] =>
    Object.keys(rules.officials).filter((office) => rules.officials[office]?.includes(party));
  const held = all.filter((register) => officesHeldIn(register).length > 0);
  const needsViewerApproval = (register: RegisterOffices): boolean =>
    register.proposals.length > 0 &&
    officesHeldIn(register).some((office) => register.rules.amend.flat().includes(office));
  const describeOffices = (register: RegisterOffices): string =>
    officesHeldIn(register)
      .map((office) => `“${formatTerm(register.terms.officeLabels, office)}”`)
      .join(", ");
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      {held.map((register) => (
        <p key={register.title}>{words.offices(register.title, describeOffices(register))}</p>
      ))}
      {held.length > 0 && (
        <p>
          <a href={passkeyHref}>{words.approvals}</a> · <a href="/staff/approvals#recovery">{words.recovery.heading}</a>
        </p>
      )}
      {all.some(({ proposals }) => proposals.length > 0) && (
        <p>
          <a href="/staff/approvals">{words.work.proposalTexts.heading}</a>
        </p>
      )}
      {all.map((register) => (
        <RulesUpdateOffer
          key={register.title}
          words={words.work}
          {...register}
          onChange={() => setReloads(reloads + 1)}
        />
      ))}
      {held.filter(needsViewerApproval).map((register) => (
        <section key={register.title} aria-label={words.awaitingApproval(register.title)}>
          <h2>{words.awaitingApproval(register.title)}</h2>
          <ProposalList words={words.work} {...register} party={party} onChange={() => setReloads(reloads + 1)} />
        </section>
      ))}
    </>
  );
}
