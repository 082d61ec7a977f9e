/** The dialogs that take something from a person: roles, their passkey, or all their access. */
import { isAttestryError, thumbprintUri } from "@attestry/core";
import { listOfficesNeedingSuccessor } from "@attestry/core/internal/staff-client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ConfirmButton, type ConfirmButtonProps, IsolatedName } from "../admin-components.tsx";
import { EndingChoices, EndingInvitations, TakenOverGrants, useEndingChoice } from "./given-out.tsx";
import { InvitedPeople, RequiredApproverWarnings } from "./member-notes.tsx";
import type { MemberProps } from "./people-context.ts";
import { RequiredChoice } from "./required-choice.tsx";
import { RoleChoices } from "./roles.tsx";

export function MemberActions(props: MemberProps): VNode {
  return (
    <div class="member__acts">
      {props.person.provider === undefined && (
        <>
          <ChangeRoles {...props} />
          <ResetPasskey {...props} />
        </>
      )}
      <Leave {...props} />
    </div>
  );
}

type MemberDialogProps = MemberProps & Omit<ConfirmButtonProps, "words" | "targetName" | "onDone">;

/** After a refusal it reads the staff again, since somebody else's change may be the cause. */
function MemberDialog({ context, person, onInvited: _, onConfirm, ...dialog }: MemberDialogProps): VNode {
  const { words, adminWords } = context;
  const [fault, setFault] = useState<unknown>();
  const errors = {
    ...adminWords.errors,
    ...(fault === "cannot-keep" && { POLICY_FORBIDDEN: words.givenOut.cannotKeep }),
    ...(fault === "new-grant" && { CONFLICT_EXISTS: words.givenOut.hasNew }),
    ...(fault === "successor-needed" && { POLICY_LOCK_OUT: words.successor.missing }),
  };
  return (
    <ConfirmButton
      {...dialog}
      words={{ ...adminWords, errors }}
      targetName={person.name || words.unnamed}
      onConfirm={(text) =>
        onConfirm(text).catch((error: unknown) => {
          setFault(isAttestryError(error) ? error.data["fault"] : undefined);
          context.reload();
          throw error;
        })
      }
      onDone={context.onChange}
    />
  );
}

function ChangeRoles(props: MemberProps): VNode {
  const { context, person } = props;
  const [roles, setRoles] = useState(person.roles);
  const lostRoles = person.roles.filter((role) => !roles.includes(role));
  const isDemoted = lostRoles.includes("administrator");
  const choice = useEndingChoice(props, isDemoted ? {} : { link: "keep" });
  const isAsking = lostRoles.length > 0 && choice.grants.length > 0;
  return (
    <MemberDialog
      {...props}
      {...context.words.changeRoles}
      id={`roles-${person.id}`}
      isDangerous={false}
      onClose={choice.clear}
      onConfirm={async () => {
        const keptIds = lostRoles.length > 0 ? await choice.confirmKeptIds() : undefined;
        await context.staffClient.setRoles(person.id, roles, isAsking ? keptIds : undefined);
      }}
    >
      <RoleChoices context={context} selected={roles} onChange={setRoles} />
      {isAsking && <EndingChoices context={context} choice={choice} />}
      {isDemoted && <EndingInvitations {...props} />}
    </MemberDialog>
  );
}

function ResetPasskey(props: MemberProps): VNode {
  const { context, person, onInvited } = props;
  const { words, staffClient } = context;
  const hasPasskey = person.state === "active";
  const [mayBeStolen, setMayBeStolen] = useState<boolean>();
  const choice = useEndingChoice(props, { link: "end" });
  return (
    <MemberDialog
      {...props}
      {...(hasPasskey ? words.lostPasskey : words.newLink)}
      id={`reset-${person.id}`}
      isDangerous={hasPasskey}
      onConfirm={async () => {
        const keptIds = mayBeStolen ? await choice.confirmKeptIds() : undefined;
        onInvited(await staffClient.resetPasskey(person.id, undefined, keptIds));
      }}
      onClose={() => {
        choice.clear();
        setMayBeStolen(undefined);
      }}
    >
      {(hasPasskey || choice.grants.length > 0) && (
        <RequiredChoice
          question={words.theft.question}
          answers={[
            [false, words.theft.no],
            [true, words.theft.yes],
          ]}
          value={mayBeStolen}
          onChange={setMayBeStolen}
        />
      )}
      {mayBeStolen && <EndingChoices context={context} choice={choice} />}
      {mayBeStolen && <TakenOverGrants {...props} />}
      {mayBeStolen && <InvitedPeople {...props} />}
      <EndingInvitations {...props} />
      <RequiredApproverWarnings {...props} />
    </MemberDialog>
  );
}

/** The prefix of the default name of a key that was enrolled without a name. */
const unnamedKeyPrefix = thumbprintUri(new Uint8Array());

function Leave(props: MemberProps): VNode {
  const { context, person } = props;
  const { words, adminWords, staffClient } = context;
  const { keys: keysText, issuers, ...texts } = words.leave;
  const keyNames = person.keys.map((key) => (key.startsWith(unnamedKeyPrefix) ? adminWords.issuers.unnamed : key));
  const choice = useEndingChoice(props, { link: "end" });
  const [isUrgent, setUrgent] = useState(false);
  const needsSuccessor = listOfficesNeedingSuccessor(person).length > 0;
  return (
    <MemberDialog
      {...props}
      {...texts}
      id={`leave-${person.id}`}
      isIncomplete={needsSuccessor && !isUrgent}
      onClose={() => {
        choice.clear();
        setUrgent(false);
      }}
      onConfirm={async () =>
        staffClient.remove(person.id, await choice.confirmKeptIds(), { requiresSuccessor: !isUrgent })
      }
    >
      {keyNames.length > 0 && (
        <p>
          {keysText} <IsolatedName text={keyNames.join(", ")} />
        </p>
      )}
      <p>{issuers}</p>
      <EndingChoices context={context} choice={choice} />
      <EndingInvitations {...props} />
      <TakenOverGrants {...props} />
      <InvitedPeople {...props} />
      <RequiredApproverWarnings {...props} />
      {needsSuccessor && (
        <>
          <p>{words.successor.first}</p>
          <Checkbox class="tick" label={words.successor.urgent} isChecked={isUrgent} onChange={setUrgent} />
        </>
      )}
    </MemberDialog>
  );
}
