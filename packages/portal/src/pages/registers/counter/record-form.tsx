/** The form beside a scan: its index, what is withheld, and its fees. */
import type { AttestryError } from "@attestry/core";
import type { CounterAnswer, ScanAnswer } from "@attestry/core/client";
import { accessOf, isTypedField, type Profile, parseProfile } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { deleteDraft, readDraft } from "../../../drafts/draft-store.ts";
import { Alert } from "../../../parts/alert.tsx";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { registers } from "../register-client.ts";
import { ChargeFields, chargeOf, emptyChargeInput } from "./charge-fields.tsx";
import { type CounterContext, type CounterWords, officeToday } from "./counter-context.ts";
import { FormRefusal, isProtectedWarning } from "./form-refusal.tsx";
import { CheckboxGroup, emptyIndexInput, IndexFields, indexFaultOf, toInstrumentFields } from "./index-fields.tsx";
import { type Arrangement, fitToScan, pageUrlOf } from "./page-arrangement.ts";
import { resolveReferences } from "./references.tsx";
import { ScanPages } from "./scan-pages.tsx";

interface RecordFormProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly scan: ScanAnswer;
  /** The fees have changed since the page was opened. */
  onProfileChange(profile: Profile): void;
  onDone(response: CounterAnswer): void;
}

/** A better scan of the paper keeps its index. A lost instrument is another paper. */
export const indexFormNameOf = (scan: ScanAnswer | undefined): string =>
  `index of ${scan?.lost?.number ?? "a new paper"}`;

/** Deletes an index's draft if it was last typed or sent for this scan. */
export function deleteIndexDraftOf({ scan }: ScanAnswer, draftName: string): void {
  if (readDraft(draftName)?.["indexedScan"] === scan) deleteDraft(draftName);
}

export function RecordForm({ words, context, scan, onProfileChange, onDone }: RecordFormProps): VNode {
  const { register, profile } = context;
  const draft = useDraft(indexFormNameOf(scan));
  const { busy, error, run } = useAction(draft);
  const [indexInput, setIndexInput] = useDraftState(draft, "indexInput", emptyIndexInput);
  const [, setIndexedScan] = useDraftState(draft, "indexedScan", scan.scan, { isInput: false });
  const [chargeInput, setChargeInput] = useDraftState(draft, "chargeInput", emptyChargeInput);
  const [day, setDay] = useState(officeToday);
  const [arranged, setArranged] = useDraftState(draft, "arranged", () => fitToScan(undefined, scan));
  const { arrangement, hasLostEdits } = fitToScan(arranged, scan);
  const setArrangement = (change: (previous: Arrangement) => Arrangement): void =>
    setArranged((previous) => {
      const fitted = fitToScan(previous, scan);
      return { ...fitted, arrangement: change(fitted.arrangement) };
    });
  const [shieldedNames, setShieldedNames] = useDraftState<readonly string[]>(draft, "shieldedNames", []);
  const [publicNames, setPublicNames] = useDraftState<readonly string[]>(draft, "publicNames", []);
  const [isWithheld, setWithheld] = useDraftState(draft, "isWithheld", scan.lost?.isWithheld ?? false);
  const [wasSubmitted, setSubmitted] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>("select, input, textarea")?.focus(), []);

  const instrumentFields = toInstrumentFields(context, indexInput);
  const { values } = instrumentFields;
  const lines = instrumentFields.lines.map((line) => ({ ...line, isProtected: shieldedNames.includes(line.name) }));
  const typedValues = Object.entries(values).filter(([field]) => isTypedField(field));
  const protectedFields = typedValues.flatMap(([field, value]) => (shieldedNames.includes(value) ? field : []));
  const typedTexts = [...lines.map(({ name }) => name), ...typedValues.map(([, value]) => value)];
  // A name that was selected for shielding and then edited must not become public unnoticed.
  const hasStaleSelection = shieldedNames.some((name) => !typedTexts.includes(name));
  const { pages, areas } = arrangement;
  const charge = chargeOf(
    profile,
    { day, pages: pages.length, lines, refers: instrumentFields.refers, fieldValues: values },
    chargeInput,
  );
  const access = accessOf(profile, values["kind"] ?? "");

  /** A refusal that names a day is of the fees: this page's table or its day is no longer the office's. */
  async function reloadFees(refusal: AttestryError): Promise<never> {
    const officeDay = refusal.data?.["day"];
    if (typeof officeDay === "string") {
      onProfileChange(parseProfile((await registers.profile(register)).text));
      setDay(officeDay);
    }
    throw refusal;
  }

  async function record(expectedTotal: number): Promise<void> {
    const { price, exemptions } = charge;
    const instrument = {
      ...instrumentFields,
      scan: scan.scan,
      lines,
      pages,
      hidden: areas,
      protectedFields,
      publicNames,
      isWithheld,
      exemptions,
      expectedTotal,
      ...(price !== undefined && { price }),
      ...(scan.lost && { lostTicket: scan.lost.ticket }),
      refers: await resolveReferences(register, instrumentFields.refers),
    };
    onDone(await context.client.record(instrument).catch(reloadFees));
  }

  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    setIndexedScan(scan.scan);
    if (hasLostEdits) {
      form.current?.querySelector<HTMLElement>("#lost-edits button")?.focus();
      return;
    }
    const bill = scan.lost ? { total: 0 } : charge.bill;
    if (lines.length > 0 && bill !== undefined && !hasStaleSelection && !busy) void run(() => record(bill.total));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter") return;
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      form.current?.requestSubmit();
    } else if (event.target instanceof HTMLInputElement) event.preventDefault();
  };
  const submitLabel = scan.lost ? words.lost.counter.submit : words.record;
  const fault = wasSubmitted && lines.length === 0 ? "no_lines" : indexFaultOf(error);
  return (
    <div class="counter__work">
      <form ref={form} onSubmit={submit} onKeyDown={onKeyDown} onChange={() => setIndexedScan(scan.scan)}>
        <IndexFields
          words={words}
          context={context}
          indexInput={indexInput}
          fault={fault}
          step="record"
          onChange={setIndexInput}
        />
        {!scan.lost && (
          <ChargeFields
            words={words.charge}
            charge={charge}
            input={chargeInput}
            showsErrors={wasSubmitted}
            onChange={setChargeInput}
          />
        )}
        <details class="counter__more" open={hasStaleSelection || isProtectedWarning(error) || undefined}>
          <summary>{words.shieldPerson}</summary>
          <p>{words.shieldHint}</p>
          <CheckboxGroup
            legend={words.namesToWithhold}
            options={[...new Set([...typedTexts, ...shieldedNames])].map((name) => [name, name])}
            selected={shieldedNames}
            onChange={setShieldedNames}
          />
          <Checkbox
            class="counter__tick"
            label={words.access.withholdImage}
            isChecked={isWithheld}
            onChange={setWithheld}
          />
        </details>
        <p role="status">
          {access === "public"
            ? (shieldedNames.length > 0 || isWithheld) && words.willWithhold
            : words.access.notices[access]}
        </p>
        <p class="field__error" role="alert">
          {hasStaleSelection && words.staleSelection}
        </p>
        {hasLostEdits && (
          <div id="lost-edits">
            <Alert tone="warning" isSlim text={words.lostEdits.text}>
              <Button
                variant="unstyled"
                label={words.lostEdits.done}
                onClick={() => setArranged({ ...fitToScan(arranged, scan), hasLostEdits: false })}
              />
            </Alert>
          </div>
        )}
        <FormRefusal
          words={words}
          register={register}
          error={fault === undefined ? error : undefined}
          publicNames={publicNames}
          onChange={setPublicNames}
        />
        <SubmitButton label={busy ? words.submitting : submitLabel} aria-describedby="record-hint" />
        <p class="field__hint" id="record-hint">
          {words.recordHint}
        </p>
      </form>
      <ScanPages
        words={words}
        urlOf={(page) => pageUrlOf(register, scan.scan, page)}
        arrangement={arrangement}
        isArrangeable={!scan.lost}
        onChange={setArrangement}
      />
    </div>
  );
}
