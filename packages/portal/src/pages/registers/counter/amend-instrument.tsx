/** A clerk's correction of a recorded instrument's index. */

import type { RegisterRecord } from "@attestry/core/client";
import { parseWrongReferences, profileLabelOf, voidLinkKind } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { FormRefusal } from "./form-refusal.tsx";
import { CheckboxGroup, emptyIndexInput, IndexFields, indexFaultOf, toInstrumentFields } from "./index-fields.tsx";
import { resolveReferences } from "./references.tsx";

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
