/** Inviting a person, and showing their link until the user dismisses it. */
import type { StaffInvitation } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { ActionForm } from "../../../parts/action-form.tsx";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { ShareLink } from "../../../parts/share-link.tsx";
import { Time } from "../../../parts/time.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { IsolatedName } from "../admin-components.tsx";
import type { PeopleContext } from "./people-context.ts";
import { RoleChoices } from "./roles.tsx";

export interface InviteFormProps {
  readonly context: PeopleContext;
  onInvited(invitation: StaffInvitation): void;
}

export function InviteForm({ context, onInvited }: InviteFormProps): VNode {
  const { words, adminWords, staffClient } = context;
  const draft = useDraft("invitation");
  const [name, setName] = useDraftState(draft, "name", "");
  const [roles, setRoles] = useDraftState<readonly string[]>(draft, "roles", []);
  const invite = () => staffClient.invite(name, roles).then(onInvited);
  return (
    <ActionForm draft={draft} words={adminWords} label={words.submit} action={invite} onDone={context.onChange}>
      <TextField id="person-name" label={words.name} hint={words.nameHint} value={name} onInput={setName} />
      <RoleChoices context={context} selected={roles} onChange={setRoles} />
    </ActionForm>
  );
}

export interface InvitationLinkProps {
  readonly context: PeopleContext;
  readonly invitation: StaffInvitation;
  onClose(): void;
}

export function InvitationLink({
  context: { words },
  invitation: { link, expiresAt, person },
  onClose,
}: InvitationLinkProps): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="secret" aria-labelledby="invitation">
      <h3 id="invitation" tabIndex={-1} ref={heading}>
        {words.link.heading}: <IsolatedName text={person.name || words.unnamed} />
      </h3>
      <p>
        {words.link.text} <Time at={expiresAt} />.
      </p>
      <ShareLink words={{ ...words.work.terms.handOver, label: words.link.label }} href={link} />
      <div class="ask__buttons">
        <Button label={words.link.done} onClick={onClose} />
      </div>
    </section>
  );
}
