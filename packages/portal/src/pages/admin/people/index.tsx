/** The staff: inviting people, their roles and offices, lost passkeys, and those who have left. */
import type { StaffInvitation, StaffMember } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { createStaffClientFor } from "../../../passkey-sign-in.ts";
import { useShell } from "../../../shell.ts";
import { useReloadable, useRemote } from "../../../use-remote.ts";
import { fetchOffices } from "../../staff/fetch-offices.ts";
import { CollapsibleForm, SuccessNotice } from "../admin-components.tsx";
import type { AdminContext } from "../admin-context.ts";
import { InvitationLink, InviteForm } from "./invitation.tsx";
import { Member } from "./member.tsx";
import { Offices } from "./offices.tsx";
import type { PeopleContext } from "./people-context.ts";
import "../../../style/registers.scss";
import "../../../style/people.scss";

/** Loaded separately: these dictionaries include the registers' words, which no other section needs. */
const dictionaries = {
  en: () => import("../../../words/en/people.ts"),
  es: () => import("../../../words/es/people.ts"),
};

export function People({ context }: { readonly context: AdminContext }): VNode {
  const { language } = useShell();
  const { value, problem } = useRemote(dictionaries[language], language);
  if (problem) return <FailureAlert words={context.words} error={problem} />;
  return value ? (
    <PeopleSection key={language} adminContext={context} words={value.words} />
  ) : (
    <p>{context.words.loading}</p>
  );
}

/** How often the list is reloaded while an invitation link is shown. */
const invitePollIntervalMs = 5000;

function PeopleSection({
  adminContext,
  words,
}: {
  readonly adminContext: AdminContext;
  readonly words: PeopleContext["words"];
}): VNode {
  const { session } = adminContext;
  const staffClient = createStaffClientFor(session);
  const [reloads, setReloads] = useState(0);
  const [invitation, setInvitation] = useState<StaffInvitation>();
  const { value, problem, reload } = useReloadable(async () => {
    const [people, registers] = await Promise.all([staffClient.list(), fetchOffices(words.work.terms)]);
    return { people, registers };
  });
  useEffect(
    () => (invitation ? runEvery("reading the staff", invitePollIntervalMs, reload).stop : undefined),
    [invitation],
  );
  const adminWords = { ...adminContext.words, errors: { ...adminContext.words.errors, ...words.errors } };
  const onChange = (): void => {
    setReloads(reloads + 1);
    reload();
  };
  const context: PeopleContext = {
    words,
    adminWords,
    session,
    staffClient,
    people: [],
    registers: [],
    ...value,
    onChange,
    reload,
  };
  // A person who has left stays in the main list until they have been removed from every office.
  const isFormerMember = ({ state, offices }: StaffMember): boolean => state === "left" && offices.length === 0;
  const renderList = (people: readonly StaffMember[]): VNode => (
    <ul class="listed">
      {people.map((person) => (
        <Member key={person.id} context={context} person={person} onInvited={setInvitation} />
      ))}
    </ul>
  );
  const formerMembers = context.people.filter(isFormerMember);
  const administrators = context.people.filter(
    ({ party, provider, roles }) => (party ?? provider) && roles.includes("administrator"),
  );
  const { passkeyPage } = session;
  return (
    <div class="people">
      <p>{words.intro}</p>
      {passkeyPage === undefined && (
        <p class="member__warning">
          {words.noPasskeys} <a href="/manual/access#where-passkeys-work">{words.passkeysHelpLink}</a>
        </p>
      )}
      {passkeyPage !== undefined && new URL(passkeyPage).hostname === "localhost" && <p>{words.localhostOnly}</p>}
      {administrators.length === 1 && administrators[0]?.party && (
        <p class="member__warning">{words.oneAdministrator}</p>
      )}
      {problem && <FailureAlert words={adminWords} error={problem} />}
      <SuccessNotice context={adminContext} successCount={reloads} />
      {invitation && (
        <InvitationLink
          key={invitation.link}
          context={context}
          invitation={invitation}
          onClose={() => setInvitation(undefined)}
        />
      )}
      {value && passkeyPage !== undefined && (
        <CollapsibleForm key={reloads} title={words.invite}>
          <InviteForm context={context} onInvited={setInvitation} />
        </CollapsibleForm>
      )}
      {value?.people.length === 0 && <p>{words.none}</p>}
      {renderList(context.people.filter((person) => !isFormerMember(person)))}
      {formerMembers.length > 0 && (
        <details class="ended">
          <summary>{words.formerMembers(formerMembers.length)}</summary>
          {renderList(formerMembers)}
        </details>
      )}
      {context.registers.map((register) => (
        <Offices key={register.rules.register} context={context} register={register} />
      ))}
    </div>
  );
}
