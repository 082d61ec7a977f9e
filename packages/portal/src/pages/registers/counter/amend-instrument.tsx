/** A clerk's correction of a recorded instrument's index. */

import type { RegisterRecord } from "@attestry/core/client";
import {
  type Profile,
  parseWrongReferences,
  profileLabelOf,
  toPresentedInstrument,
  voidLinkKind,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { ChargeFields, chargeOf, emptyChargeInput } from "./charge-fields.tsx";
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
  /** With the fees that applied at the recording. Undefined while it loads, or if the fee cannot be corrected. */
  readonly billingProfile: Profile | undefined;
  /** What to refund or collect, if the last change on this page has changed the fee. */
  readonly feeChange: VNode | undefined;
  onChanged(): Promise<void>;
}

export function CorrectionForm({
  words,
  context,
  record,
  fieldValues,
  billingProfile,
  feeChange,
  onChanged,
}: AmendInstrumentProps): VNode {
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
  const [chargeInput, setChargeInput] = useDraftState(draft, "chargeInput", emptyChargeInput);
  const correction = toInstrumentFields(context, indexInput);
  const newNames = correction.lines.map(({ name }) => name);
  // A name that was selected for shielding and then edited must not become public unnoticed.
  const hasStaleSelection = shieldedNames.some((name) => !newNames.includes(name));
  const lacksPrice = error?.data["fault"] === "needs_price";
  const corrected = toPresentedInstrument(
    [
      ...entries.flatMap(({ id, kind, name }) => (endedIds.includes(id) ? [] : { role: kind, name })),
      ...correction.lines,
    ],
    links.filter(({ record: linkedRecord = "" }) => !wrongReferenceNumbers.includes(linkedRecord)),
    { ...fieldValues, ...correction.values },
  );
  const refers = [...(corrected.refers ?? []), ...(correction.refers ?? [])];
  // The server says when the new kind of document needs a price that the old one did not.
  const asksPrice = lacksPrice || chargeInput.priceText !== "" || chargeInput.reasons.size > 0;
  const charge =
    asksPrice && billingProfile ? chargeOf(billingProfile, { ...corrected, refers }, chargeInput) : undefined;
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
      ...(charge?.bill && { exemptions: charge.exemptions }),
      ...(charge?.price !== undefined && { price: charge.price }),
    });
    setChargeInput(emptyChargeInput);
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
        {charge && (
          <ChargeFields
            words={words.charge}
            idPrefix="index-"
            charge={charge}
            input={chargeInput}
            showsErrors={lacksPrice}
            onChange={setChargeInput}
          />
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
        <p role="status">
          {isSaved && (
            <>
              {words.corrected} {feeChange}
            </>
          )}
        </p>
      </form>
    </details>
  );
}
