/** The part of a form in which a clerk indexes an instrument: its kind, its names and parcels, and what it refers to. */

import type { IndexLine, NewInstrument, RegisterRecord } from "@attestry/core/client";
import { bareNumber, choiceLabel, counterFields, fieldsOf, hintOf, labelOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ChoiceField, Field, TextField } from "../../../parts/field.tsx";
import { Tick, toggled } from "../../../parts/tick.tsx";
import { useRemote } from "../../../remote.ts";
import { useShell } from "../../../shell.ts";
import { findRecord, registers } from "../api.ts";
import { type CounterWords, type Desk, deskOf } from "./desk.ts";

export interface Typed {
  /** By field. */
  readonly values: Readonly<Record<string, string>>;
  /** By role: one name on each line. */
  readonly names: Readonly<Record<string, string>>;
  readonly refers: string;
  /** The numbers as the index writes them, by what was typed. */
  readonly spelled?: ReadonlyMap<string, string>;
  readonly refersOutside: boolean;
}

export const nothingTyped: Typed = { values: {}, names: {}, refers: "", refersOutside: false };

const split = (text: string, at: RegExp): string[] => [...new Set(text.split(at).flatMap((one) => one.trim() || []))];

export function enteredOf({ roles }: Desk, typed: Typed): Omit<NewInstrument, "scan"> {
  const lines: IndexLine[] = roles.flatMap((role) =>
    split(typed.names[role] ?? "", /\n/).map((name) => ({ role, name })),
  );
  const values = Object.fromEntries(Object.entries(typed.values).filter(([, value]) => value.trim() !== ""));
  const refers = split(typed.refers, /[,;]/).map((number) => typed.spelled?.get(number) ?? number);
  return { values, lines, refers, refersOutside: typed.refersOutside };
}

interface IndexFieldsProps {
  readonly words: CounterWords;
  readonly desk: Desk;
  readonly step: "record" | "correct-index";
  readonly typed: Typed;
  onTyped(change: (last: Typed) => Typed): void;
}

export function IndexFields({ words, desk, step, typed, onTyped }: IndexFieldsProps): VNode {
  const { language } = useShell();
  const { rules, profile, roles } = desk;
  const fields = fieldsOf(rules, profile, step).filter((field) => !counterFields.includes(field));
  return (
    <>
      {fields.map((field) => {
        const { type, of = [] } = rules.fields[field] ?? {};
        const about = {
          id: `field-${field.replaceAll(" ", "-")}`,
          label: labelOf(profile, "fields", field, language),
          hint: hintOf(profile, "fields", field, language) ?? "",
          value: typed.values[field] ?? "",
        };
        const set = (value: string): void =>
          onTyped((last) => ({ ...last, values: { ...last.values, [field]: value } }));
        const options = of.map((one) => [one, choiceLabel(profile, field, one, language)] as const);
        return type === "choice" ? (
          <ChoiceField
            key={field}
            {...about}
            options={[["", step === "record" ? words.choose : words.unchanged], ...options]}
            onChange={set}
          />
        ) : (
          <TextField key={field} {...about} isDay={type === "date"} onInput={set} />
        );
      })}
      <div class="counter__names">
        {roles.map((role, at) => (
          <Field
            key={role}
            id={`role-${at}`}
            label={labelOf(profile, "entries", role, language)}
            hint={hintOf(profile, "entries", role, language)}
          >
            {(tie) => (
              <textarea
                {...tie}
                class="usa-textarea"
                spellcheck={false}
                value={typed.names[role] ?? ""}
                onInput={({ currentTarget: { value } }) =>
                  onTyped((last) => ({ ...last, names: { ...last.names, [role]: value } }))
                }
              />
            )}
          </Field>
        ))}
      </div>
      <TextField
        id="refers"
        label={words.refers}
        hint={words.refersHint}
        value={typed.refers}
        onInput={(refers) => onTyped((last) => ({ ...last, refers, refersOutside: false }))}
      />
      <References words={words} desk={desk} step={step} typed={typed} onTyped={onTyped} />
    </>
  );
}

/** The form as a clerk will see it. It refers to nothing, since its register may not exist yet. */
export function SampleFields({
  words,
  rules,
  profile,
}: { words: CounterWords } & Pick<Desk, "rules" | "profile">): VNode {
  const [typed, setTyped] = useState(nothingTyped);
  const desk = deskOf(rules, profile);
  return <IndexFields words={words} desk={desk} step="record" typed={{ ...typed, refers: "" }} onTyped={setTyped} />;
}

/** The record with that number, or else the only one whose number differs just in its zeros and separators. */
async function findMeant(register: string, typed: string): Promise<RegisterRecord | undefined> {
  const exact = await findRecord(register, typed);
  if (exact !== undefined) return exact;
  const { records } = await registers.lookUp(register, typed);
  const [meant, other] = records.filter(({ number }) => bareNumber(number) === bareNumber(typed));
  return meant === undefined || other !== undefined ? undefined : findRecord(register, meant.number);
}

/** Shows what the typed numbers stand for, so that a release does not end up on a stranger's mortgage. */
function References({ words, desk, typed, onTyped }: IndexFieldsProps): VNode {
  const { language } = useShell();
  const refers = split(typed.refers, /[,;]/);
  const { value: found = [] } = useRemote(async () => {
    const all = await Promise.all(refers.map((number) => findMeant(desk.register, number)));
    const spelled = refers.map((number, at) => [number, all[at]?.number ?? number] as const);
    onTyped((last) => ({ ...last, spelled: new Map([...(last.spelled ?? []), ...spelled]) }));
    return all;
  }, refers.join());
  return (
    <>
      <div role="status">
        {found.map((record, at) => {
          const kind = record?.fields.find(({ name }) => name === "kind")?.value;
          const what =
            kind === undefined
              ? labelOf(desk.profile, "states", record?.state ?? "", language)
              : choiceLabel(desk.profile, "kind", kind, language);
          const about = record && [what, ...record.entries.flatMap(({ name }) => name ?? [])].join(" · ");
          return (
            <p key={refers[at]}>
              <strong>{record?.number ?? refers[at]}:</strong> {about ?? words.notIndexed}
            </p>
          );
        })}
      </div>
      {found.includes(undefined) && (
        <Tick
          class="counter__tick"
          label={words.refersOutside}
          isOn={typed.refersOutside}
          onChange={(refersOutside) => onTyped((last) => ({ ...last, refersOutside }))}
        />
      )}
    </>
  );
}

interface TicksProps {
  readonly legend: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly chosen: readonly string[];
  onChange(chosen: string[]): void;
}

export function Ticks({ legend, options, chosen, onChange }: TicksProps): VNode | null {
  if (options.length === 0) return null;
  return (
    <fieldset class="counter__ticks">
      <legend class="field__label">{legend}</legend>
      {options.map(([value, label]) => (
        <Tick
          class="counter__tick"
          key={value}
          label={label}
          isOn={chosen.includes(value)}
          onChange={(isOn) => onChange(toggled(chosen, value, isOn))}
        />
      ))}
    </fieldset>
  );
}
