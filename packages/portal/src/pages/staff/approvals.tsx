/**
 * All pending changes of rules and offices. An approval needs a passkey that is in office, but no account: so a sole
 * holder who has left can still hand their office over.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../page-props.ts";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { canSignAt } from "../../passkeys.ts";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";
import { RecoveryNotice } from "../registers/recovery-notice.tsx";
import { ProposalList } from "../registers/work/proposals.tsx";
import { WrongOriginNotice } from "../registers/wrong-origin-notice.tsx";
import { fetchOffices } from "./fetch-offices.ts";
import { RecoveryKeys } from "./recovery-keys.tsx";
import "../../style/registers.scss";

export function Page({ words }: PageProps<typeof en>): VNode {
  const { language } = useShell();
  const [reloads, setReloads] = useState(0);
  const { work, pending } = words;
  const { value: offices, problem } = useRemote(() => fetchOffices(work.terms), `${language} ${reloads}`);
  const withProposals = offices?.filter(({ proposals }) => proposals.length > 0);
  return (
    <div class="registers">
      <h1>{work.proposalTexts.heading}</h1>
      <p class="intro">{pending.intro}</p>
      <RecoveryNotice canAnswer />
      {problem && (
        <FailureAlert
          words={{ errors: { VERIFY_REGISTER: work.proposalTexts.errors.VERIFY_REGISTER } }}
          error={problem}
        />
      )}
      <p role="status">
        {reloads > 0 && pending.approved} {withProposals?.length === 0 && pending.none}
      </p>
      {withProposals?.map((register) => (
        <section key={register.title} aria-label={register.title}>
          <h2>{register.title}</h2>
          {!canSignAt(register.rules.page) && (
            <WrongOriginNotice words={work.terms.elsewhere} passkeyOrigin={register.rules.page} />
          )}
          <ProposalList words={work} {...register} onChange={() => setReloads(reloads + 1)} />
        </section>
      ))}
      {offices && <RecoveryKeys words={words} offices={offices} />}
    </div>
  );
}
