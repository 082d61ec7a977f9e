/** A clerk's changes to a recorded instrument: correcting its index, shielding, and releasing its image. */

import type { RegisterRecord } from "@attestry/core/client";
import {
  accessOfRecord,
  isTypedField,
  parseWrongReferences,
  profileLabelOf,
  voidLinkKind,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { FormRefusal } from "./form-refusal.tsx";
import { CheckboxGroup, emptyIndexInput, IndexFields, indexFaultOf, toInstrumentFields } from "./index-fields.tsx";
import { type Arrangement, pageUrlOf, recordedPagesOf } from "./page-arrangement.ts";
import { resolveReferences } from "./references.tsx";
import { ScanPages } from "./scan-pages.tsx";

export interface AmendInstrumentProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly record: RegisterRecord;
  /** By field. */
  readonly fieldValues: Partial<Record<string, string>>;
  onChanged(): Promise<void>;
}

export function CorrectionForm({ words, context, record, fieldValues, onChanged }: AmendInstrumentProps): VNode {
  const { number, version, entries, links = [] } = record;
  const { language } = useShell();
  const draft = useDraft("correction");
  const { busy, error, run } = useAction(draft);
  const [indexInput, setIndexInput] = useDraftState(draft, "indexInput", emptyIndexInput);
  const [endedIds, setEndedIds] = useDraftState<string[]>(draft, "endedIds", []);
  const [wrongReferenceNumbers, setWrongReferenceNumbers] = useDraftState<string[]>(draft, "wrongReferenceNumbers", []);
  const [publicNames, setPublicNames] = useDraftState<string[]>(draft, "publicNames", []);
  const [note, setNote] = useDraftState(draft, "note", "");
  const [isSaved, setSaved] = useState(false);
  const [shieldedNames, setShieldedNames] = useDraftState<string[]>(draft, "shieldedNames", []);
  const correction = toInstrumentFields(context, indexInput);
  const newNames = correction.lines.map(({ name }) => name);
  // A name that was selected for shielding and then edited must not become public unnoticed.
  const hasStaleSelection = shieldedNames.some((name) => !newNames.includes(name));
  async function correct(): Promise<void> {
    await context.client.correct(number, {
      ...correction,
      refers: await resolveReferences(context.register, correction.refers),
      lines: correction.lines.map((line) => ({ ...line, isProtected: shieldedNames.includes(line.name) })),
      version,
      ended: endedIds,
      wrongRefers: wrongReferenceNumbers,
      note: note || " ",
      publicNames,
    });
    setIndexInput(emptyIndexInput);
    setEndedIds([]);
    setWrongReferenceNumbers([]);
    setPublicNames([]);
    setShieldedNames([]);
    setNote("");
    await onChanged();
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setSaved(false);
    if (!busy && !hasStaleSelection) void run(correct).then(setSaved);
  };
  const lines = entries.map(
    ({ id, kind, name = words.withheld }) =>
      [id, `${profileLabelOf(context.profile, "entries", kind, language)}: ${name}`] as const,
  );
  const fault = indexFaultOf(error);
  const lacksNote = error?.data["fault"] === "reason";
  const markedWrong = parseWrongReferences(fieldValues["counter-wrong"]);
  const references = links.flatMap(({ kind, record: linkedRecord }) =>
    linkedRecord === undefined || markedWrong.includes(linkedRecord)
      ? []
      : [
          [
            linkedRecord,
            `${kind === voidLinkKind ? words.voiding.voidedBy : words.refersTo}: ${linkedRecord}`,
          ] as const,
        ],
  );
  return (
    <details class="counter__more">
      <summary>{words.correct}</summary>
      <form onSubmit={submit}>
        <CheckboxGroup legend={words.wrongLines} options={lines} selected={endedIds} onChange={setEndedIds} />
        <CheckboxGroup
          legend={words.wrongReferences}
          options={references}
          selected={wrongReferenceNumbers}
          onChange={setWrongReferenceNumbers}
        />
        <p>{words.correctionHint}</p>
        <IndexFields
          words={words}
          context={context}
          step="correct-index"
          indexInput={indexInput}
          fault={fault}
          onChange={setIndexInput}
        />
        <CheckboxGroup
          legend={words.namesToWithhold}
          options={[...new Set([...newNames, ...shieldedNames])].map((name) => [name, words.withhold(name)])}
          selected={shieldedNames}
          onChange={setShieldedNames}
        />
        {hasStaleSelection && (
          <p class="field__error" role="alert">
            {words.staleSelection}
          </p>
        )}
        <TextField
          id="note"
          label={words.correctionReason}
          error={lacksNote ? words.faults.reason : undefined}
          value={note}
          onInput={setNote}
        />
        <FormRefusal
          words={words}
          register={context.register}
          error={fault === undefined && !lacksNote ? error : undefined}
          publicNames={publicNames}
          onChange={setPublicNames}
        />
        <SubmitButton label={words.submitCorrection} />
        <p role="status">{isSaved && words.corrected}</p>
      </form>
    </details>
  );
}

export function ShieldForm({
  words,
  context,
  record: { number, version, entries, steps },
  fieldValues,
  onChanged,
}: AmendInstrumentProps): VNode {
  const draft = useDraft(`shield ${version}`);
  const { busy, error, run } = useAction(draft);
  const [names, setNames] = useDraftState<string[]>(draft, "names", []);
  const { "counter-scan": scan, copy = "withheld" } = fieldValues; // an erasure of a name also erases `copy`
  const [arrangement, setArrangement] = useDraftState<Arrangement>(draft, "arrangement", () => ({
    pages: recordedPagesOf(fieldValues),
    areas: JSON.parse(fieldValues["counter-hidden"] ?? "[]"),
  }));
  const hiddenAreas = arrangement.areas;
  const [isWithheld, setWithheld] = useDraftState(draft, "isWithheld", false);
  const [isReleased, setReleased] = useState(false);
  const [isOpen, setOpen] = useState(draft.restored !== undefined);
  const [isSaved, setSaved] = useState(false);
  const formerNames = steps.flatMap(({ changes = [] }) =>
    changes.flatMap(({ verb, from }) => (verb === "end" && from) || []),
  );
  const typedValues = Object.entries(fieldValues).flatMap(([field, value]) => (isTypedField(field) && value) || []);
  const allNames = [...new Set([...entries.flatMap(({ name }) => name ?? []), ...formerNames, ...typedValues])];
  const submit = (event: Event): void => {
    event.preventDefault();
    setSaved(false);
    setReleased(false);
    const shield = (): Promise<void> =>
      context.client
        .shield(number, { version, names, hidden: hiddenAreas, isWithheld })
        .then(() => {
          setNames([]);
          setWithheld(false);
        })
        .then(onChanged);
    if (!busy) void run(shield).then(setSaved);
  };
  const release = (): void => {
    setSaved(false);
    if (!busy)
      void run(() => context.client.release(number, { version, hidden: hiddenAreas }).then(onChanged)).then(
        setReleased,
      );
  };
  const hasPublicKind = accessOfRecord(context.profile, fieldValues) === "public";
  const mayRelease = scan !== undefined && hasPublicKind && copy === "withheld" && names.length === 0;
  return (
    <details class="counter__more" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{words.shield}</summary>
      <form onSubmit={submit}>
        <p>{words.shieldHint}</p>
        <CheckboxGroup
          legend={words.namesToWithhold}
          options={allNames.map((name) => [name, name])}
          selected={names}
          onChange={setNames}
        />
        {scan && copy !== "withheld" && (
          <Checkbox
            class="counter__tick"
            label={words.access.withholdImage}
            isChecked={isWithheld}
            onChange={setWithheld}
          />
        )}
        {isOpen && scan && (
          <ScanPages
            words={words}
            urlOf={(page) => pageUrlOf(context.register, scan, page)}
            arrangement={arrangement}
            onChange={setArrangement}
          />
        )}
        <p>{scan && (names.length > 0 || isWithheld) && words.willWithhold}</p>
        <CounterError words={words} error={error} />
        <SubmitButton label={words.submitShield} />
        <p role="status">
          {isSaved && words.shielded} {isReleased && words.released}
        </p>
        {mayRelease && (
          <>
            {fieldValues["protected"] && (
              <p>
                {words.checkAreas} <strong>{fieldValues["protected"]}</strong>
              </p>
            )}
            <Button label={words.release} onClick={release} />
          </>
        )}
      </form>
    </details>
  );
}
