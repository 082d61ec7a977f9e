/** Form parts for shares: who gives one to whom, and who holds a new record. */
import { mayNameTaker, representingOffices } from "@attestry/core/register";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { describeUnnamed } from "../party-name.tsx";
import { formatTerm } from "../terms.ts";
import { emptyPerson, type HolderInput } from "./application-draft.ts";
import { FindOwnerByName } from "./find-owner-by-name.tsx";
import { ParcelFields } from "./parcel-fields.tsx";
import { readParty, readShare } from "./parse-input.ts";
import type { FormPartProps, PartWithPeopleProps } from "./part-props.ts";
import { PersonFields } from "./person-fields.tsx";
import { takerOf } from "./step-forms.ts";

export function ShareTransferPart(props: PartWithPeopleProps): VNode {
  const { words, form, rules, record, people, draft, ownParty, errors, updateDraft } = props;
  const { terms } = words;
  const apply = mayNameTaker(form.rule)
    ? { ...words.apply, codeHint: words.apply.codeHintForRepresented }
    : words.apply;
  const taker = takerOf(form.rule);
  const giver = draft.giverIndex === "" ? undefined : form.givers[Number(draft.giverIndex)];
  const selectGiver = (giverIndex: string): void =>
    updateDraft({ giverIndex, share: giverIndex === "" ? "" : (form.givers[Number(giverIndex)]?.share ?? "") });
  const isRepresentative = representingOffices(rules).some((office) =>
    rules.officials[office]?.includes(ownParty ?? ""),
  );
  const unnamedHolders = record?.holders.filter(({ name }) => name === undefined) ?? [];
  const transferHeading = taker === "applicant" ? apply.replacedHolder : apply.transferHeading;
  const giverPrefix = (kind: string | undefined, share: string): string => {
    if (kind !== undefined) return `${formatTerm(terms.entries, kind)}: `;
    return form.hasShares ? `${share}: ` : "";
  };
  return (
    <section aria-labelledby="share">
      <h2 id="share">{taker === "survivors" ? apply.deceasedHolder : transferHeading}</h2>
      {isRepresentative && record && unnamedHolders.length > 1 && (
        <FindOwnerByName
          words={words}
          rules={rules}
          record={record.number}
          onFound={(foundParty) => selectGiver(String(form.givers.findIndex(({ party }) => party === foundParty)))}
        />
      )}
      <ChoiceField
        id="from"
        label={apply.giver}
        options={[
          ["", apply.choosePlaceholder],
          ...form.givers.map(({ party, name, share, kind }, index): [string, string] => [
            String(index),
            `${giverPrefix(kind, share)}${name ?? (people.isYou(party) ? terms.people.you : describeUnnamed({ terms, people, party }))}`,
          ]),
        ]}
        value={draft.giverIndex}
        onChange={selectGiver}
      />
      {giver !== undefined && taker === "named" && (
        <>
          {form.hasShares && (
            <ShareField
              words={apply}
              id="share-of"
              share={draft.share}
              isInvalid={errors.has("share")}
              onChange={(share) => updateDraft({ share })}
            />
          )}
          <PersonFields
            words={apply}
            id="to"
            legend={apply.recipient}
            isInvalid={errors.has("to")}
            person={draft.recipient}
            onChange={(recipient) => updateDraft({ recipient })}
          />
          {form.hasShares && (
            <HolderFields
              words={{ ...apply, holder: (number) => apply.otherRecipient(number + 1), addHolder: apply.addRecipient }}
              id="also"
              holders={draft.otherRecipients}
              isInvalid={errors.has("alsoTo")}
              onChange={(otherRecipients) => updateDraft({ otherRecipients })}
            />
          )}
        </>
      )}
      {giver !== undefined && taker === "applicant" && <p>{apply.toYou}</p>}
    </section>
  );
}

interface ShareFieldProps {
  readonly words: ApplicationWords["apply"];
  readonly id: string;
  readonly share: string;
  readonly isInvalid: boolean;
  onChange(share: string): void;
}

/** A fraction, as people write it: "1/2". */
function ShareField({ words, id, share, isInvalid, onChange }: ShareFieldProps): VNode {
  return (
    <TextField
      id={id}
      label={words.share}
      hint={words.shareHint}
      error={isInvalid ? words.shareInvalid : undefined}
      value={share}
      onInput={onChange}
    />
  );
}

/** Who holds a new record, and the land that it is about. */
export function HoldersPart({ words, form, draft, errors, updateDraft }: FormPartProps): VNode {
  const apply = mayNameTaker(form.rule)
    ? { ...words.apply, codeHint: words.apply.codeHintForRepresented }
    : words.apply;
  const isInvalid = errors.has("holders");
  return (
    <section aria-labelledby="holders">
      <h2 id="holders">{apply.holders}</h2>
      {form.hasShares ? (
        <HolderFields
          words={apply}
          id="holder"
          holders={draft.holders}
          isInvalid={isInvalid}
          onChange={(holders) => updateDraft({ holders })}
        />
      ) : (
        <PersonFields
          words={apply}
          id="holder-0"
          legend={apply.holder(1)}
          isInvalid={isInvalid}
          person={draft.holders[0]?.person ?? emptyPerson}
          onChange={(person) => updateDraft({ holders: [{ person, share: "1/1" }] })}
        />
      )}
      {form.hasParcels && (
        <ParcelFields
          words={words}
          id="new"
          heading=""
          parcels={draft.parcels}
          showsErrors={errors.has("parcels")}
          onChange={updateDraft}
        />
      )}
    </section>
  );
}

export interface HolderFieldsProps {
  readonly words: ApplicationWords["apply"];
  /** Unique in the page. */
  readonly id: string;
  readonly holders: readonly HolderInput[];
  readonly isInvalid: boolean;
  onChange(holders: readonly HolderInput[]): void;
}

export function HolderFields({ words, id, holders, isInvalid, onChange }: HolderFieldsProps): VNode {
  const updateHolder = (position: number, patch: Partial<HolderInput>): void =>
    onChange(holders.map((holder, index) => (index === position ? { ...holder, ...patch } : holder)));
  return (
    <>
      {holders.map(({ person, share }, index) => (
        <div key={`${id}-${index}`}>
          <PersonFields
            words={words}
            id={`${id}-${index}`}
            legend={words.holder(index + 1)}
            isInvalid={isInvalid && readParty(person.code) === undefined}
            person={person}
            onChange={(input) => updateHolder(index, { person: input })}
          />
          <ShareField
            words={words}
            id={`${id}-${index}-share`}
            share={share}
            isInvalid={isInvalid && readShare(share) === undefined}
            onChange={(input) => updateHolder(index, { share: input })}
          />
        </div>
      ))}
      <div class="buttons">
        <Button label={words.addHolder} onClick={() => onChange([...holders, { person: emptyPerson, share: "" }])} />
      </div>
    </>
  );
}
