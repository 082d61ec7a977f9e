/** Form parts for a record's particulars and the order of its charges. */

import { recordStateOf } from "@attestry/core/client";
import { charges, findFieldProblem } from "@attestry/core/register";
import type { VNode } from "preact";
import { timeZone } from "../../../office.ts";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { EntryLine } from "../state.tsx";
import { say, sayText } from "../terms.ts";
import type { PartProps, PartWithPeopleProps } from "./part.ts";
import { promiseOf } from "./privacy.ts";

/** If the step also covers shares and entries, the particulars are collapsed. */
export function ParticularsPart(props: PartProps): VNode {
  const { words, form, rules } = props;
  const { apply } = words;
  const [promise, other] = new Set(form.sets.map((field) => promiseOf(rules, field)));
  const isAlike = promise !== undefined && other === undefined && form.sets.length > 1;
  const fields = (
    <>
      {isAlike && <p>{apply.privacyOfAll[promise]}</p>}
      {form.sets.map((field) => (
        <Particular
          key={field}
          {...props}
          field={field}
          promise={isAlike ? "" : apply.privacy[promiseOf(rules, field)]}
        />
      ))}
    </>
  );
  const isAlone = form.givers.length + form.adds.length + form.ends.length === 0;
  if (isAlone || form.opens || !form.hasShares)
    return (
      <section aria-labelledby="particulars">
        <h2 id="particulars">{apply.particulars}</h2>
        {fields}
      </section>
    );
  return (
    <details class="panel">
      <summary>
        <h3>{apply.optionalParticulars}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">{fields}</div>
    </details>
  );
}

/** The input for one field, chosen by the field's type in the rule file. */
function Particular({
  words,
  rules,
  record,
  draft,
  wrong,
  change,
  field,
  promise,
}: PartProps & { readonly field: string; readonly promise: string }): VNode {
  const { apply, terms } = words;
  const rule = rules.fields[field];
  const value = draft.set[field] ?? "";
  const known = record?.fields.find(({ name }) => name === field);
  const problem =
    rule && (value.trim() === "" ? "empty" : findFieldProblem(rule, value.trim(), Date.now() / 1000, timeZone));
  const error = problem && wrong.has(`field ${field}`) ? apply.fieldWrong[problem] : undefined;
  const common = { id: `set-${field}`, label: say(terms.fields, field), value };
  const put = (typed: string): void => change({ set: { ...draft.set, [field]: typed } });
  const isNeeded = known === undefined && rule !== undefined && rule.required.length > 0;
  const term = terms.profile?.fields[field];
  const state = known?.value === undefined ? isNeeded && apply.needed : apply.now(known.value);
  const hint = [sayText(term?.hint), promise, state].filter(Boolean).join(" ");
  if (rule?.type !== "choice") {
    const isDay = rule === undefined ? field.startsWith("date") : rule.type === "date";
    return <TextField {...common} hint={hint} error={error} isDay={isDay} isLong={term?.long === true} onInput={put} />;
  }
  const options = rule.of.map((one) => [one, sayText(term?.choices[one]) ?? say({}, one)] as const);
  return (
    <ChoiceField {...common} hint={hint} error={error} options={[["", apply.nobody], ...options]} onChange={put} />
  );
}

/** Other records that the step names. */
export function LinksPart({ words, form, draft, wrong, change }: PartProps): VNode | null {
  if (form.links === undefined) return null;
  const { label, hint } = words.apply.links[form.links];
  return (
    <TextField
      id="links"
      label={label}
      hint={hint}
      error={wrong.has("links") ? words.apply.links.wrong : undefined}
      value={draft.links}
      onInput={(links) => change({ links })}
    />
  );
}

export function RanksPart({ words, record, draft, change, people }: PartWithPeopleProps): VNode | null {
  const { apply, terms } = words;
  if (record === undefined) return null;
  const ranked = charges(recordStateOf(record));
  const order = draft.ranks.length > 0 ? draft.ranks : ranked.map(({ id }) => id);
  const raise = (at: number): void => {
    const id = order[at] as string;
    change({ ranks: order.toSpliced(at, 1).toSpliced(at - 1, 0, id) });
  };
  return (
    <section aria-labelledby="ranks">
      <h2 id="ranks">{apply.ranks}</h2>
      <ol class="ranks">
        {order.map((id, at) => {
          const entry = ranked.find((one) => one.id === id);
          return (
            <li key={id}>
              {entry && <EntryLine terms={terms} people={people} entry={{ ...entry, rank: undefined }} />}
              {at > 0 && (
                <Button look="unstyled" onClick={() => raise(at)}>
                  {apply.raise} <span class="usa-sr-only">{id}</span>
                </Button>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
