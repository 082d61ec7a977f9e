/** Form parts for a record's particulars and the order of its charges. */
import { recordStateOf } from "@attestry/core/client";
import { charges } from "@attestry/core/register";
import type { VNode } from "preact";
import { TextField } from "../../../parts/field.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { EntryLine } from "../state.tsx";
import { say } from "../terms.ts";
import type { PartProps, PartWithPeopleProps } from "./part.ts";

/** If the step also covers shares and entries, the particulars are collapsed. */
export function ParticularsPart({ words, form, rules, record, draft, change }: PartProps): VNode {
  const { apply, terms } = words;
  const known = (field: string): string => record?.fields.find(({ name }) => name === field)?.value ?? "";
  const fields = form.sets.map((field) => (
    <TextField
      key={field}
      id={`set-${field}`}
      label={say(terms.fields, field)}
      hint={known(field) === "" ? "" : apply.now(known(field))}
      isDay={field.startsWith("date")}
      value={draft.set[field] ?? ""}
      onInput={(value) => change({ set: { ...draft.set, [field]: value } })}
    />
  ));
  const isAlone = form.givers.length + form.adds.length + form.ends.length === 0;
  if (isAlone || form.opens || rules.held.length === 0)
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
                <button type="button" class="usa-button usa-button--unstyled" onClick={() => raise(at)}>
                  {apply.raise} <span class="usa-sr-only">{id}</span>
                </button>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
