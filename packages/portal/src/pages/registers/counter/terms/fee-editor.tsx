/** One fee of a table: its name, how it is worked out, and for which documents. */
import { formatAmount } from "@attestry/core/internal/amount";
import { localize, roundings } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../../../../parts/button.tsx";
import { Checkbox } from "../../../../parts/checkbox.tsx";
import { ChoiceField, TextField } from "../../../../parts/field.tsx";
import { Icon } from "../../../../parts/icons.tsx";
import { useShell } from "../../../../shell.ts";
import { CheckboxGroup } from "../index-fields.tsx";
import { parseAmount } from "../parse-amount.ts";
import {
  type BracketDraft,
  type FeeDraft,
  type FeeProblem,
  feeBases,
  isRate,
  kindScopes,
  taxConditions,
} from "./fee-drafts.ts";
import type { TermsWords } from "./terms-words.ts";

export type Options = readonly (readonly [value: string, label: string])[];

interface FeeEditorProps {
  readonly words: TermsWords["fee"];
  readonly fee: FeeDraft;
  readonly currency: string;
  readonly kinds: Options;
  readonly exemptions: Options;
  /** By the id of a field. */
  readonly problems: ReadonlyMap<string, FeeProblem>;
  onChange(change: Partial<FeeDraft>): void;
  onRemove(): void;
}

/** The id and the error of one of the fee's fields. */
function fieldOf({ words, fee, problems }: FeeEditorProps, name: string): { id: string; error: string | undefined } {
  const id = `${fee.id}-${name}`;
  const problem = problems.get(id);
  return { id, error: problem && words.problems[problem] };
}

function choiceOf<Value extends string>(
  values: readonly Value[],
  labels: Readonly<Record<Value, string>>,
  onChange: (value: Value) => void,
) {
  return {
    options: values.map((value) => [value, labels[value]] as const),
    onChange: (value: string) => onChange(value as Value),
  };
}

export function FeeEditor(props: FeeEditorProps): VNode {
  const { words, fee, kinds, exemptions, problems, onChange, onRemove } = props;
  const { language } = useShell();
  const { label, basis, scope } = fee;
  const details = useRef<HTMLDetailsElement>(null);
  const hasProblem = problems.keys().some((id) => id.startsWith(`${fee.id}-`));
  useLayoutEffect(() => {
    if (details.current === null || (!hasProblem && label.en !== "")) return;
    details.current.open = true;
    if (!hasProblem) details.current.querySelector("input")?.focus();
  }, [hasProblem]);
  const name = localize(label, language) || words.unnamed;
  return (
    <details ref={details} class="panel" aria-label={name}>
      <summary>
        <h3>
          {name} <span class="counter__summary">{summarize(props, language)}</span>
        </h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">
        <TextField
          {...fieldOf(props, "label")}
          label={words.label}
          value={label.en}
          onInput={(en) => onChange({ label: { ...label, en } })}
        />
        <TextField
          {...fieldOf(props, "spanish")}
          label={words.spanishLabel}
          value={label.es ?? ""}
          onInput={(es) => onChange({ label: { en: label.en, ...(es.trim() !== "" && { es }) } })}
        />
        <ChoiceField
          {...fieldOf(props, "basis")}
          {...choiceOf(feeBases, words.bases, (next) =>
            onChange({ basis: next, rounding: next === "percent" ? "nearest" : "up" }),
          )}
          label={words.basis}
          value={basis}
        />
        {isRate(fee) ? <RateFields {...props} /> : <AmountFields {...props} />}
        <ChoiceField
          {...fieldOf(props, "scope")}
          {...choiceOf(kindScopes, words.scopes, (next) => onChange({ scope: next }))}
          label={words.scope}
          value={scope}
        />
        {scope !== "all" && (
          <CheckboxGroup
            legend={words.scopes[scope]}
            options={kinds}
            selected={fee.kinds}
            onChange={(next) => onChange({ kinds: next })}
          />
        )}
        <CheckboxGroup
          legend={words.waivedBy}
          options={exemptions}
          selected={fee.waivedBy}
          onChange={(waivedBy) => onChange({ waivedBy })}
        />
        <div class="buttons">
          <Button label={words.remove} onClick={onRemove} />
        </div>
      </div>
    </details>
  );
}

/** "$8.50 for each page after 1 · Deed" */
function summarize({ words, fee, currency, kinds }: FeeEditorProps, language: string): string {
  const format = (text = ""): string => {
    const amount = parseAmount(text, currency);
    return amount === undefined ? "…" : formatAmount({ amount, currency }, language);
  };
  const { basis, scope, brackets } = fee;
  const rates = [...new Set([brackets[0]?.value, brackets.at(-1)?.value])];
  const charge = {
    once: format(fee.amount),
    page: words.summaries.page(format(fee.amount), Number(fee.after) || 0),
    name: words.summaries.name(format(fee.amount), Number(fee.after) || 0),
    parcel: words.summaries.parcel(format(fee.amount), Number(fee.after) || 0),
    reference: words.summaries.reference(format(fee.amount), Number(fee.after) || 0),
    unit: words.summaries.unit(rates.map((rate) => format(rate)).join(" – "), format(fee.unit)),
    percent: rates.map((rate) => `${rate?.replace("%", "").trim() || "…"}%`).join(" – "),
  }[basis];
  const kindLabels = kinds.flatMap(([kind, kindLabel]) => (fee.kinds.includes(kind) ? kindLabel : [])).join(", ");
  return scope === "all" ? charge : `${charge} · ${words.summaries[scope](kindLabels)}`;
}

function AmountFields(props: FeeEditorProps): VNode {
  const { words, fee, onChange } = props;
  const { basis } = fee;
  return (
    <>
      <TextField
        {...fieldOf(props, "amount")}
        label={words.amount}
        value={fee.amount}
        onInput={(amount) => onChange({ amount })}
      />
      {basis !== "once" && basis !== "unit" && basis !== "percent" && (
        <TextField
          {...fieldOf(props, "after")}
          label={words.after[basis]}
          value={fee.after}
          onInput={(after) => onChange({ after })}
        />
      )}
      <ChoiceField
        {...fieldOf(props, "taxed")}
        {...choiceOf(taxConditions, words.taxConditions, (taxCondition) => onChange({ taxCondition }))}
        label={words.taxCondition}
        value={fee.taxCondition}
      />
    </>
  );
}

function RateFields(props: FeeEditorProps): VNode {
  const { words, fee, onChange } = props;
  const { brackets } = fee;
  const basis = fee.basis === "unit" ? "unit" : "percent";
  const changeBracket = (index: number, change: Partial<BracketDraft>): void =>
    onChange({ brackets: brackets.map((bracket, other) => (other === index ? { ...bracket, ...change } : bracket)) });
  return (
    <>
      {basis === "unit" && (
        <TextField
          {...fieldOf(props, "unit")}
          label={words.unit}
          hint={words.unitHint}
          value={fee.unit}
          onInput={(unit) => onChange({ unit })}
        />
      )}
      {brackets.map(({ upTo, value }, index) => (
        <div key={index} class="counter__names">
          <TextField
            {...fieldOf(props, `value-${index}`)}
            label={brackets.length === 1 ? words.rate[basis] : words.inBracket(words.rate[basis], index + 1)}
            hint={index > 0 && index === brackets.length - 1 ? words.lastBracketHint : undefined}
            value={value}
            onInput={(text) => changeBracket(index, { value: text })}
          />
          {index < brackets.length - 1 && (
            <TextField
              {...fieldOf(props, `limit-${index}`)}
              label={words.limit(index + 1)}
              hint={index === 0 ? words.limitHint : undefined}
              value={upTo}
              onInput={(text) => changeBracket(index, { upTo: text })}
            />
          )}
        </div>
      ))}
      <div class="buttons">
        <Button
          label={words.addBracket}
          onClick={() => onChange({ brackets: [...brackets, { upTo: "", value: "" }] })}
        />
        {brackets.length > 1 && (
          <Button label={words.removeBracket} onClick={() => onChange({ brackets: brackets.slice(0, -1) })} />
        )}
      </div>
      {brackets.length > 1 && (
        <Checkbox
          class="counter__tick"
          label={words.marginal}
          isChecked={fee.marginal}
          onChange={(marginal) => onChange({ marginal })}
        />
      )}
      <ChoiceField
        {...fieldOf(props, "rounding")}
        {...choiceOf(roundings, words.roundings[basis], (rounding) => onChange({ rounding }))}
        label={words.rounding}
        value={fee.rounding}
      />
    </>
  );
}
