/** The offices that a member of staff holds, and the applications and changes of rules that await their approval. */
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { clearPass } from "../../current-pass.ts";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";
import { PendingApplications } from "../registers/pending-applications.tsx";
import { formatTerm } from "../registers/terms.ts";
import { ProposalList } from "../registers/work/proposals.tsx";
import { RulesUpdateOffer } from "../registers/work/rules-update.tsx";
import { fetchOffices, type RegisterOffices } from "./fetch-offices.ts";

interface HeldOfficesProps {
  readonly words: typeof en;
  /** The key in registers of the passkey that opened the session; empty for any other session. */
  readonly party: string;
  /** What somebody who holds no office sees. */
  readonly withoutOffice: ComponentChildren;
}

export function HeldOffices({ words, party, withoutOffice }: HeldOfficesProps): VNode {
  const { language } = useShell();
  const [reloads, setReloads] = useState(0);
  const { value: offices, problem } = useRemote(() => fetchOffices(words.work.terms), `${language} ${reloads}`);
  // A pass, such as that of a citizen at the desk, would count in place of the session, and hide what awaits its user.
  useLayoutEffect(() => (party === "" ? undefined : clearPass()), [party]);
  const all = offices ?? [];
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
      {offices !== undefined && held.length === 0 && withoutOffice}
      {held.length > 0 && <PendingApplications words={words.applications} passkeys={[{ party, name: "" }]} />}
      {held.map((register) => (
        <p key={register.title}>{words.offices(register.title, describeOffices(register))}</p>
      ))}
      {held.length > 0 && (
        <p>
          <a href="/staff/approvals#recovery">{words.recovery.heading}</a>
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
