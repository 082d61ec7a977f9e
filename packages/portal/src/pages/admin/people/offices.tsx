/** Who holds a register's offices, and changing that under its rules. People are picked by name. */

import type { OfficeChange } from "@attestry/core/internal/staff-client";
import type { RegisterParty, Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { ActionForm } from "../../../parts/action-form.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { formatTerm } from "../../registers/terms.ts";
import { ProposalList } from "../../registers/work/proposals.tsx";
import type { RegisterOffices } from "../../staff/fetch-offices.ts";
import { CollapsibleForm, IsolatedName } from "../admin-components.tsx";
import type { PeopleContext } from "./people-context.ts";

export interface OfficesProps {
  readonly context: PeopleContext;
  readonly register: RegisterOffices;
}

/** The notary itself is the keeper. */
const officesOf = ({ officials }: Rules) => Object.entries(officials).filter(([office]) => office !== "keeper");

/** Whether the offices that approve changes are filled. */
const areApproverOfficesFilled = ({ amend, officials }: Rules): boolean =>
  amend.length > 0 &&
  amend.every((approverOffices) => approverOffices.some((office) => (officials[office]?.length ?? 0) > 0));

function partyNameOf({ context: { people, words }, register: { rules } }: OfficesProps, party: RegisterParty): string {
  const former = people.find(
    (person) => person.party !== party && person.offices.some((office) => office.party === party),
  );
  if (former !== undefined) return words.offices.formerKeyOf(former.name);
  return (
    people.find((person) => person.party === party)?.name ?? rules.names[party] ?? words.offices.key(party.slice(0, 8))
  );
}

export function Offices(props: OfficesProps): VNode {
  const { context, register } = props;
  const { rules, proposals, title } = register;
  const { offices: words, work } = context.words;
  const approvers = rules.amend
    .map((approverOffices) =>
      approverOffices.map((office) => `“${formatTerm(props.register.terms.officeLabels, office)}”`).join(" / "),
    )
    .join(", ");
  const describeApproval = (): string => {
    if (approvers === "") return words.noApprovalNeeded;
    return areApproverOfficesFilled(rules) ? words.approvalNeeded(approvers) : words.firstAppointment(approvers);
  };
  return (
    <section class="offices" aria-labelledby={`offices-${rules.register}`}>
      <h2 id={`offices-${rules.register}`}>{words.heading(title)}</h2>
      <p>{describeApproval()}</p>
      <dl class="offices__held">
        {officesOf(rules).map(([office, holders]) => (
          <div key={office}>
            <dt>{formatTerm(props.register.terms.officeLabels, office)}</dt>
            <dd>
              <IsolatedName text={holders.map((party) => partyNameOf(props, party)).join(", ") || words.nobody} />
            </dd>
          </div>
        ))}
      </dl>
      {proposals.length > 0 && (
        <>
          <p>
            <strong>{words.pending}</strong>
          </p>
          <ProposalList words={work} {...register} party={context.session.party} onChange={context.onChange} />
          <p>
            {words.approveAt} <a href="/staff/approvals">{`${rules.page ?? location.origin}/staff/approvals`}</a>
          </p>
        </>
      )}
      <CollapsibleForm key={`${rules.version} ${proposals.length}`} title={words.edit}>
        <OfficesForm {...props} />
      </CollapsibleForm>
    </section>
  );
}

function OfficesForm(props: OfficesProps): VNode {
  const { context } = props;
  const { rules } = props.register;
  const { offices: words } = context.words;
  const draft = useDraft(`offices of ${rules.hash}`);
  const [changes, setChanges] = useDraftState<readonly OfficeChange[]>(draft, "changes", []);
  const toggle = (change: OfficeChange): void => {
    const otherChanges = changes.filter(({ office, party }) => office !== change.office || party !== change.party);
    setChanges(otherChanges.length < changes.length ? otherChanges : [...changes, change]);
  };
  return (
    <ActionForm
      draft={draft}
      words={words}
      label={areApproverOfficesFilled(rules) ? words.propose : words.appoint}
      isIncomplete={changes.length === 0}
      action={() => context.staffClient.appoint(rules.register, changes)}
      onDone={context.onChange}
    >
      {officesOf(rules).map(([office, holders]) => {
        const officeChanges = changes.filter((change) => change.office === office);
        const listedParties = [...new Set([...holders, ...officeChanges.map(({ party }) => party)])];
        const candidates = context.people.flatMap(({ party, name }) =>
          party === undefined || listedParties.includes(party) ? [] : [[party, name] as const],
        );
        return (
          <fieldset key={office} class="choices">
            <legend>{formatTerm(props.register.terms.officeLabels, office)}</legend>
            {listedParties.map((party) => (
              <Checkbox
                key={party}
                isChecked={!officeChanges.some((change) => change.party === party && change.how === "leaves")}
                onChange={() => toggle({ office, party, how: "leaves" })}
              >
                <IsolatedName text={partyNameOf(props, party)} />
              </Checkbox>
            ))}
            <ChoiceField
              id={`add-${rules.register}-${office.replaceAll(" ", "-")}`}
              label={words.add(formatTerm(props.register.terms.officeLabels, office))}
              options={[["", words.choose], ...candidates]}
              value=""
              onChange={(party) => party !== "" && toggle({ office, party, how: "joins" })}
            />
          </fieldset>
        );
      })}
      <p>{words.publicNotice}</p>
    </ActionForm>
  );
}
