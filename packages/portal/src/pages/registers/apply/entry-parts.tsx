/** Form parts for a record's entries: a new mortgage, restriction or notice, and those that end. */

import { recordStateOf } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { isMarkKind, priorityOf, sealKind } from "@attestry/core/internal/register";
import { currencies, mayNameTaker, parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { EntryLine } from "../record-state.tsx";
import { formatTerm } from "../terms.ts";
import type { FormPartProps, PartWithPeopleProps } from "./part-props.ts";
import { PersonFields } from "./person-fields.tsx";

export function EntryPart({ words, form, rules, draft, errors, updateDraft }: FormPartProps): VNode {
  const { apply, terms } = words;
  const { entryKind } = draft;
  const rule = isMarkKind(entryKind) ? undefined : rules.entries[entryKind]; // a mark has no holder and no end
  // The form offers no expiry date for a kind of entry whose holder must approve some steps.
  const holderMustApprove = Object.values(rules.steps).some(({ needs }) => needs.flat().includes(entryKind));
  const isAssignment = form.rule.checks.includes("assigns"); // the entry keeps its terms
  if (form.addableKinds.join() === sealKind)
    return (
      <div class="choices">
        <Checkbox
          isChecked={entryKind === sealKind}
          onChange={(isOn) => updateDraft({ entryKind: isOn ? sealKind : "" })}
        >
          {formatTerm(terms.entries, sealKind)}
        </Checkbox>
      </div>
    );
  if (form.isRequest)
    return (
      <TextField
        id="entry-text"
        label={apply.requestText}
        hint={apply.requestTextHint}
        error={errors.has("request") ? apply.fieldErrors.empty : undefined}
        isMultiline
        value={draft.entryText}
        onInput={(entryText) => updateDraft({ entryText })}
      />
    );
  return (
    <section aria-labelledby="entry">
      <h2 id="entry">{form.givers.length > 0 ? apply.optionalEntry : apply.entry}</h2>
      <ChoiceField
        id="kind"
        label={apply.kind}
        options={[
          ["", apply.none],
          ...form.addableKinds.map((entryKind): [string, string] => [entryKind, formatTerm(terms.entries, entryKind)]),
        ]}
        value={entryKind}
        onChange={(selectedKind) => updateDraft({ entryKind: selectedKind })}
      />
      {rule !== undefined && !rule.own && rule.unless !== "order" && (
        <PersonFields
          words={apply}
          id="whose"
          legend={rule.ranked ? apply.lender : apply.entryHolder}
          {...(!rule.burdens && {
            hint: form.isForParties ? apply.entryHolderHint : apply.entryHolderHintForOfficials,
          })}
          {...(mayNameTaker(form.rule) && { hint: apply.codeHintForRepresented })}
          isInvalid={errors.has("whose")}
          person={draft.entryHolder}
          onChange={(entryHolder) => updateDraft({ entryHolder })}
        />
      )}
      {rule?.burdens && !isAssignment && (
        <TextField
          id="entry-text"
          label={apply.entryText}
          hint={apply.entryTextHint}
          value={draft.entryText}
          onInput={(entryText) => updateDraft({ entryText })}
        />
      )}
      {rule !== undefined && rule.reserves === undefined && !holderMustApprove && !isAssignment && (
        <TextField
          id="until"
          label={apply.expiry}
          hint={apply.expiryHint}
          isDate
          value={draft.entryExpiry}
          onInput={(entryExpiry) => updateDraft({ entryExpiry })}
        />
      )}
      {rule?.ranked && !isAssignment && (
        <AmountFields words={words} draft={draft} errors={errors} updateDraft={updateDraft} />
      )}
    </section>
  );
}

/** An amount in any common format: "250 000,00", "€250.000". The parsed value is shown below it. */
function AmountFields({
  words,
  draft,
  errors,
  updateDraft,
}: Pick<FormPartProps, "words" | "draft" | "errors" | "updateDraft">): VNode {
  const { apply } = words;
  const { language } = useShell();
  const { amount, currency } = draft;
  const money = amount.trim() === "" ? undefined : parseMoney(amount, currency);
  const currencyNames = new Intl.DisplayNames([language], { type: "currency" });
  const onAmountInput = (text: string): void => {
    const parsed = parseMoney(text, currency);
    updateDraft({ amount: text, ...(typeof parsed === "object" && { currency: parsed.currency }) });
  };
  return (
    <div class="amount-fields">
      <TextField
        id="amount"
        label={apply.amount}
        hint={typeof money === "object" ? apply.parsedAmount(formatAmount(money, language)) : apply.amountHint}
        error={typeof money === "string" && errors.has("amount") ? apply.amountErrors[money] : undefined}
        value={amount}
        onInput={onAmountInput}
      />
      <ChoiceField
        id="currency"
        label={apply.currency}
        options={[
          ["", apply.choosePlaceholder],
          ...currencies().map((code): [string, string] => [code, `${code} · ${currencyNames.of(code)}`]),
        ]}
        value={currency}
        onChange={(selectedCurrency) => updateDraft({ currency: selectedCurrency })}
      />
    </div>
  );
}

export function EndEntriesPart({ words, form, record, draft, updateDraft, people }: PartWithPeopleProps): VNode {
  const { apply, terms } = words;
  const entries =
    record === undefined ? [] : recordStateOf(record).entries.filter(({ id }) => form.endableIds.includes(id));
  const texts = new Map(record?.entries.map(({ id, text }) => [id, text]));
  return (
    <fieldset class="choices">
      <legend>{apply.entriesToEnd}</legend>
      {entries.map((entry) => (
        <Checkbox
          key={entry.id}
          isChecked={draft.endedEntryIds.includes(entry.id)}
          onChange={(isOn) => updateDraft({ endedEntryIds: toggleItem(draft.endedEntryIds, entry.id, isOn) })}
        >
          <EntryLine terms={terms} people={people} entry={entry} priority={priorityOf(entry, record?.entries ?? [])} />
          {texts.get(entry.id) && ` “${texts.get(entry.id)}”`}
        </Checkbox>
      ))}
    </fieldset>
  );
}
