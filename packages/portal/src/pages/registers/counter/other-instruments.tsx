/** The other instruments of a person who is being shielded, for the clerk to confirm. */
import type { AttestryError } from "@attestry/core";
import type { Shielding, UnshieldedInstrument, UnshieldedInstruments, UnshieldedText } from "@attestry/core/client";
import { choiceLabel, parcelRole, profileLabelOf, removedState } from "@attestry/core/internal/register";
import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { TextField } from "../../../parts/field.tsx";
import { formatIsoDate } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { type Draft, useDraftState } from "../../../use-draft.ts";
import { useRemote } from "../../../use-remote.ts";
import { recordHref } from "../register-hrefs.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";

interface ShieldedPerson {
  /** The instrument whose page is open. */
  readonly number: string;
  /** What the clerk has checked in it. */
  readonly names: readonly string[];
  /** What it protects already. Their matches are not preselected, since a clerk may have left them out as namesakes. */
  readonly protectedNames: readonly string[];
  readonly isOpen: boolean;
}

export interface OtherInstrumentsState {
  readonly soughtNames: readonly string[];
  readonly found: UnshieldedInstruments | undefined;
  /** What the open instrument shows, in any version, that is like a sought name and is not checked. */
  readonly uncheckedOwnTexts: readonly string[];
  readonly problem: AttestryError | undefined;
  readonly selected: NonNullable<Shielding["others"]>;
  /** The clerk has named somebody whose instruments are not on the page yet. */
  readonly isUnseen: boolean;
  readonly typedName: string;
  setTypedName(name: string): void;
  /** Searches again, also for the typed name. */
  search(): void;
  toggle(instrument: UnshieldedInstrument, text: UnshieldedText, isChecked: boolean): void;
  /** Selects exactly the instruments that have one of these names. */
  selectNamed(names: readonly string[]): void;
  reset(): void;
}

/** @param value of the field `protected` */
export const splitProtectedNames = (value: string | undefined): string[] => value?.split(" | ") ?? [];

const isPerson = ({ role }: UnshieldedText): boolean => role !== undefined && role !== parcelRole;

/** A parcel or a field is suggested only beside the person's name. */
function suggestTexts({ texts, canBeShielded }: UnshieldedInstrument, names: readonly string[]): string[] {
  const sameTexts = texts.filter(({ sameAs }) => sameAs.some((name) => names.includes(name)));
  return canBeShielded && sameTexts.some(isPerson) ? sameTexts.map(({ text }) => text) : [];
}

export function useOtherInstruments(
  { client }: CounterContext,
  draft: Draft,
  { number, names, protectedNames, isOpen }: ShieldedPerson,
): OtherInstrumentsState {
  const [addedNames, setAddedNames] = useDraftState<string[]>(draft, "addedNames", []);
  const [typedName, setTypedName] = useDraftState(draft, "typedName", "");
  const [choices, setChoices] = useDraftState<[number: string, texts: string[]][]>(draft, "otherChoices", []);
  const [searchCount, setSearchCount] = useState(0);
  const hasPerson = names.length > 0 || (isOpen && protectedNames.length > 0);
  const newNames = hasPerson ? [...names, ...addedNames] : [];
  const soughtNames = hasPerson ? [...new Set([...newNames, ...protectedNames])] : [];
  const { value, problem } = useRemote(
    async () => (hasPerson ? client.findUnshielded(soughtNames) : undefined),
    JSON.stringify([soughtNames, searchCount]),
  );
  const instruments = value?.instruments.filter((instrument) => instrument.number !== number) ?? [];
  const ownTexts = value?.instruments.find((instrument) => instrument.number === number)?.texts ?? [];
  const chosenTexts = new Map(choices);
  /** Only what the page shows as checked. */
  function selectedTextsOf(instrument: UnshieldedInstrument): string[] {
    const texts = chosenTexts.get(instrument.number) ?? suggestTexts(instrument, newNames);
    return instrument.texts.flatMap(({ text, like }) => (like.length > 0 && texts.includes(text) ? text : []));
  }
  return {
    soughtNames,
    found: value && { ...value, instruments },
    uncheckedOwnTexts: ownTexts.flatMap(({ text, like }) => (like.length > 0 && !names.includes(text) ? text : [])),
    problem,
    selected: instruments
      .map((instrument) => ({ number: instrument.number, names: selectedTextsOf(instrument) }))
      .filter((other) => other.names.length > 0),
    isUnseen: hasPerson && (typedName.trim() !== "" || (newNames.length > 0 && (value ?? problem) === undefined)),
    typedName,
    setTypedName,
    search() {
      if (typedName.trim() !== "") setAddedNames([...addedNames, typedName.trim()]);
      setTypedName("");
      setSearchCount((count) => count + 1);
    },
    toggle(instrument, toggled, isChecked) {
      const texts = toggleItem(selectedTextsOf(instrument), toggled.text, isChecked);
      // A namesake who is left out keeps their parcel too.
      const isLeftOut =
        isPerson(toggled) && !instrument.texts.some((line) => isPerson(line) && texts.includes(line.text));
      setChoices([...new Map(choices).set(instrument.number, isLeftOut ? [] : texts)]);
    },
    selectNamed: (wanted) =>
      setChoices(instruments.map((instrument) => [instrument.number, suggestTexts(instrument, wanted)])),
    reset() {
      setAddedNames([]);
      setChoices([]);
      setSearchCount((count) => count + 1);
    },
  };
}

interface OtherInstrumentsProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly others: OtherInstrumentsState;
}

export function OtherInstruments(props: OtherInstrumentsProps): VNode | null {
  const { others } = props;
  const words = props.words.others;
  const { soughtNames, found, problem } = others;
  if (soughtNames.length === 0) return null;
  const instruments = found?.instruments ?? [];
  return (
    <section class="counter__others" aria-labelledby="other-instruments">
      <h2 id="other-instruments">{words.title}</h2>
      <p role="status" aria-busy={!found && !problem}>
        {found ? words.searched(soughtNames.join("; ")) : !problem && words.searching}{" "}
        {instruments.length > 0 ? words.hint : found?.isComplete && words.none}
      </p>
      {(problem || found?.isComplete === false) && (
        <p class="field__error" role="alert">
          {problem ? words.failed : words.incomplete}
        </p>
      )}
      {instruments.length > 1 && (
        <p>
          <Button label={words.checkSame} onClick={() => others.selectNamed(soughtNames)} />{" "}
          <Button label={words.uncheckAll} onClick={() => others.selectNamed([])} />
        </p>
      )}
      {instruments.map((instrument) => (
        <OtherInstrument key={instrument.number} {...props} instrument={instrument} />
      ))}
      <TextField id="other-name" label={words.otherName} value={others.typedName} onInput={others.setTypedName} />
      <p>
        <Button label={words.search} onClick={others.search} />
      </p>
    </section>
  );
}

function OtherInstrument({
  words,
  context: { register, profile },
  others,
  instrument,
}: OtherInstrumentsProps & { readonly instrument: UnshieldedInstrument }): VNode {
  const { language } = useShell();
  const { number, kind, recorded, state, texts, canBeShielded } = instrument;
  const selectedTexts = others.selected.find((other) => other.number === number)?.names ?? [];
  const labelOf = ({ role = "", field, text }: UnshieldedText): string =>
    `${profileLabelOf(profile, field === undefined ? "entries" : "fields", field ?? role, language)}: ${text}`;
  const facts = [
    kind && choiceLabel(profile, "kind", kind, language),
    recorded && formatIsoDate(recorded.slice(0, 10), language),
    state === removedState && words.others.removed,
    state === "rejected" && (kind === undefined ? words.others.rejected : words.others.canceled),
  ];
  return (
    <fieldset class="counter__ticks">
      <legend class="field__label">
        <a href={recordHref(register, number)}>{number}</a> · {facts.filter(Boolean).join(" · ")}
      </legend>
      <p class="field__hint">{texts.flatMap((text) => (text.like.length === 0 ? labelOf(text) : [])).join(" · ")}</p>
      {texts
        .filter(({ like }) => like.length > 0)
        .map((text) => (
          <Checkbox
            class="counter__tick"
            key={text.text}
            label={labelOf(text)}
            isChecked={selectedTexts.includes(text.text)}
            isDisabled={!canBeShielded}
            onChange={(isChecked) => others.toggle(instrument, text, isChecked)}
          />
        ))}
      {!canBeShielded && (
        <p class="field__error">
          {state === removedState ? words.faults.old_feed_rules : words.chargeFaults.old_rules}
        </p>
      )}
    </fieldset>
  );
}

export function InstrumentLinks({
  register,
  numbers,
}: {
  readonly register: string;
  readonly numbers: readonly string[];
}): VNode {
  return (
    <>
      {numbers.map((number, index) => (
        <Fragment key={number}>
          {index > 0 && ", "}
          <a href={recordHref(register, number)}>{number}</a>
        </Fragment>
      ))}
    </>
  );
}

/** For a clerk who has just recorded a document with these protected names. */
export function StillNamedNotice({
  words,
  context,
  names,
}: Omit<OtherInstrumentsProps, "others"> & { readonly names: readonly string[] }): VNode | null {
  const { value, problem } = useRemote(() => context.client.findUnshielded(names), JSON.stringify(names));
  const mayBeNamed = value === undefined ? problem !== undefined : value.instruments.length > 0 || !value.isComplete;
  return mayBeNamed ? <p class="stopped">{words.others.stillNamed}</p> : null;
}
