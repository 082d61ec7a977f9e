/** One person in the list, with what can be done about them. */

import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import { formatTerm, withRegisterTerms } from "../../registers/terms.ts";
import { ConfirmButton, IsolatedName } from "../admin-components.tsx";
import { MemberActions } from "./member-actions.tsx";
import { InvitedPeople, RequiredApproverWarnings } from "./member-notes.tsx";
import { type MemberProps, registerTitle } from "./people-context.ts";
import { roleName } from "./roles.tsx";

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
