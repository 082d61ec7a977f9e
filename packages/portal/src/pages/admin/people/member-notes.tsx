/** What an administrator should know about a person, in the list and in its dialogs. */
import { listNeededOffices } from "@attestry/core/internal/staff-client";
import type { VNode } from "preact";
import { IsolatedName } from "../admin-components.tsx";
import { type MemberProps, registerTitle } from "./people-context.ts";

export function InvitedPeople({ context, person: { invitedPeople } }: MemberProps): VNode | null {
  if (invitedPeople === undefined) return null;
  return (
    <p>
      {context.words.invitedPeople} <IsolatedName text={invitedPeople.join(", ")} />
    </p>
  );
}

export function RequiredApproverWarnings({ context, person }: MemberProps): VNode {
  const words = context.words.requiredApprover;
  return (
    <>
      {listNeededOffices(person.offices).map(({ register, party, recovery }) => (
        <p key={register} class="member__warning">
          {registerTitle(context, register)}: {party === person.party ? words.active : words.ended}{" "}
          {words.waits[recovery ?? "unknown"]}
        </p>
      ))}
    </>
  );
}
