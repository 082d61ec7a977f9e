/** What a person has given out, in the dialogs that take something from them. The administrator picks what ends. */
import { AttestryError } from "@attestry/core";
import type { StaffMember } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Time } from "../../../parts/time.tsx";
import { IsolatedName } from "../admin-components.tsx";
import type { MemberProps, PeopleContext } from "./people-context.ts";
import { RequiredChoice } from "./required-choice.tsx";

type Grant = StaffMember["givenOut"][number];
type Answer = "keep" | "end";

const isKeepable = ({ kind }: Grant): boolean => kind !== "invitation" && kind !== "enrollment-code";

const listOwn = (grants: readonly Grant[]): Grant[] =>
  grants.filter((grant) => isKeepable(grant) && !grant.isTakenOver);

export interface EndingChoice {
  /** The tokens and links that are still the person's own. */
  readonly grants: readonly Grant[];
  /** Reads the person again, since whatever is not kept ends. @throws CONFLICT_EXISTS if they have one that was not shown */
  confirmKeptIds(): Promise<readonly string[]>;
  clear(): void;
  answerOf(grant: Grant): Answer | undefined;
  choose(grant: Grant, answer: Answer): void;
}

/** @param defaults for a kind that has none, the administrator must answer */
export function useEndingChoice({ context, person }: MemberProps, defaults: { readonly link?: Answer }): EndingChoice {
  const [answers, setAnswers] = useState<ReadonlyMap<string, Answer>>(new Map());
  const grants = listOwn(person.givenOut);
  const answerOf = ({ id, kind }: Grant): Answer | undefined =>
    answers.get(id) ?? (kind === "disclosure-link" ? defaults.link : undefined);
  return {
    grants,
    async confirmKeptIds() {
      const current = (await context.staffClient.list()).find(({ id }) => id === person.id) ?? person;
      const shownIds = new Set(grants.map(({ id }) => id));
      if (listOwn(current.givenOut).some(({ id }) => !shownIds.has(id)))
        throw new AttestryError("CONFLICT_EXISTS", undefined, { data: { fault: "new-grant" } });
      return grants.filter((grant) => answerOf(grant) === "keep").map(({ id }) => id);
    },
    clear: () => setAnswers(new Map()),
    answerOf,
    choose: ({ id }, answer) => setAnswers(new Map(answers).set(id, answer)),
  };
}

function describeGrant({ words }: PeopleContext, { kind, name, madeAt }: Grant): VNode {
  return (
    <span>
      {words.givenOut.kinds[kind]} <IsolatedName text={name} /> (<Time at={madeAt} />)
    </span>
  );
}

export interface EndingChoicesProps {
  readonly context: PeopleContext;
  readonly choice: EndingChoice;
}

export function EndingChoices({ context, choice }: EndingChoicesProps): VNode | null {
  const words = context.words.givenOut;
  if (choice.grants.length === 0) return null;
  return (
    <>
      <p>{words.choose}</p>
      {choice.grants.map((grant) => (
        <RequiredChoice<Answer>
          key={grant.id}
          question={describeGrant(context, grant)}
          answers={[
            ["keep", words.keep],
            ["end", words.end],
          ]}
          value={choice.answerOf(grant)}
          onChange={(answer) => choice.choose(grant, answer)}
        />
      ))}
    </>
  );
}

function renderGrants(context: PeopleContext, heading: string, grants: readonly Grant[]): VNode | null {
  if (grants.length === 0) return null;
  return (
    <>
      <p>{heading}</p>
      <ul>
        {grants.map((grant) => (
          <li key={grant.id}>{describeGrant(context, grant)}</li>
        ))}
      </ul>
    </>
  );
}

export function EndingInvitations({ context, person }: MemberProps): VNode | null {
  const invitations = person.givenOut.filter((grant) => !isKeepable(grant));
  return renderGrants(context, context.words.givenOut.invitations, invitations);
}

/** The person may still know these secrets. */
export function TakenOverGrants({ context, person }: MemberProps): VNode | null {
  const takenOver = person.givenOut.filter(({ isTakenOver }) => isTakenOver);
  return renderGrants(context, context.words.givenOut.takenOver, takenOver);
}
