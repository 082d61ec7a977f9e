/** One person in the list, with what can be done about them. */

import { thumbprintUri } from "@attestry/core";
import type { StaffInvitation, StaffMember } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Time } from "../../../parts/time.tsx";
import { formatTerm, withRegisterTerms } from "../../registers/terms.ts";
import { ConfirmButton, IsolatedName } from "../admin-components.tsx";
import { GivenOut, useEndingChoice } from "./given-out.tsx";
import { type PeopleContext, registerTitle } from "./people-context.ts";
import { RoleChoices, roleName } from "./roles.tsx";

export interface MemberProps {
  readonly context: PeopleContext;
  readonly person: StaffMember;
  onInvited(invitation: StaffInvitation): void;
}

export function Member(props: MemberProps): VNode {
  const { context, person } = props;
  const { words, session } = context;
  const { name, state, party, roles, offices } = person;
  const stateTime = { invited: person.expiresAt, expired: undefined, active: person.addedAt, left: person.leftAt }[
    state
  ];
  return (
    <li class="listed__one member">
      <div class="listed__words">
        <h3>
          <IsolatedName text={name || words.unnamed} />
          {party !== undefined && party === session.party && <span class="usa-tag role">{words.you}</span>}
        </h3>
        <p>
          {roles.map((role) => (
            <span key={role} class="usa-tag role">
              {roleName(context, role)}
            </span>
          ))}
        </p>
        <p>
          {state === "active" && person.provider !== undefined ? words.providerUser : words.states[state]}{" "}
          {stateTime !== undefined && <Time at={stateTime} />}
        </p>
        {offices.map((appointment) => (
          <p key={`${appointment.register} ${appointment.office} ${appointment.party}`}>
            {registerTitle(context, appointment.register)},{" "}
            {formatTerm(withRegisterTerms(words.work, appointment.register).terms.officeLabels, appointment.office)}:{" "}
            {words.officeStates[appointment.state]}
          </p>
        ))}
        {state === "left" && <InvitedPeople {...props} />}
        <RequiredApproverWarnings {...props} />
      </div>
      {state === "left" && person.provider !== undefined && (
        <ConfirmButton
          words={context.adminWords}
          {...words.readmit}
          id={`readmit-${person.id}`}
          targetName={name}
          isDangerous={false}
          onConfirm={() => context.staffClient.readmit(person.id)}
          onDone={context.onChange}
        />
      )}
      {state !== "left" && <MemberActions key={[state, ...roles].join()} {...props} />}
    </li>
  );
}

function InvitedPeople({ context, person: { invitedPeople } }: MemberProps): VNode | null {
  if (invitedPeople === undefined) return null;
  return (
    <p>
      {context.words.invitedPeople} <IsolatedName text={invitedPeople.join(", ")} />
    </p>
  );
}

function RequiredApproverWarnings({ context, person }: MemberProps): VNode {
  const registers = new Set(person.offices.filter(({ isNeeded }) => isNeeded).map(({ register }) => register));
  return (
    <>
      {[...registers].map((register) => (
        <p key={register} class="member__warning">
          {context.words.requiredApprover(registerTitle(context, register))}
        </p>
      ))}
    </>
  );
}

/** The prefix of the default name of a key that was enrolled without a name. */
const unnamedKeyPrefix = thumbprintUri(new Uint8Array());

function MemberActions(props: MemberProps): VNode {
  const { context, person, onInvited } = props;
  const { words, adminWords, staffClient, onChange } = context;
  const { id, name, state, keys } = person;
  const [roles, setRoles] = useState(person.roles);
  const commonProps = { words: adminWords, targetName: name || words.unnamed, onDone: onChange };
  const { keys: keysText, issuers, ...leaveProps } = words.leave;
  const lostRoles = person.roles.filter((role) => !roles.includes(role));
  const isDemoted = lostRoles.includes("administrator");
  const rolesChoice = useEndingChoice(person, isDemoted);
  const resetChoice = useEndingChoice(person, state === "active");
  const leaveChoice = useEndingChoice(person, true);
  return (
    <div class="member__acts">
      {person.provider === undefined && (
        <>
          <ConfirmButton
            {...commonProps}
            {...words.changeRoles}
            id={`roles-${id}`}
            isDangerous={false}
            onConfirm={() =>
              staffClient.setRoles(
                id,
                roles,
                isDemoted || (lostRoles.length > 0 && rolesChoice.isChanged) ? rolesChoice.keptIds : undefined,
              )
            }
          >
            <RoleChoices context={context} selected={roles} onChange={setRoles} />
            {lostRoles.length > 0 && <GivenOut {...props} choice={rolesChoice} endsInvitations={isDemoted} />}
          </ConfirmButton>
          <ConfirmButton
            {...commonProps}
            {...(state === "active" ? words.lostPasskey : words.newLink)}
            id={`reset-${id}`}
            isDangerous={state === "active"}
            onConfirm={async () => onInvited(await staffClient.resetPasskey(id, undefined, resetChoice.keptIds))}
          >
            <GivenOut {...props} choice={resetChoice} endsInvitations />
            <RequiredApproverWarnings {...props} />
          </ConfirmButton>
        </>
      )}
      <ConfirmButton
        {...commonProps}
        {...leaveProps}
        id={`leave-${id}`}
        onConfirm={() => staffClient.remove(id, leaveChoice.keptIds)}
      >
        {keys.length > 0 && (
          <p>
            {keysText}{" "}
            <IsolatedName
              text={keys.map((key) => (key.startsWith(unnamedKeyPrefix) ? adminWords.issuers.unnamed : key)).join(", ")}
            />
          </p>
        )}
        <p>{issuers}</p>
        <GivenOut {...props} choice={leaveChoice} endsInvitations />
        <InvitedPeople {...props} />
        <RequiredApproverWarnings {...props} />
      </ConfirmButton>
    </div>
  );
}
