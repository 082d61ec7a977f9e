/** Shields a person in this instrument and in their others, blacks out parts of its image, and releases the image. */
import { accessOfRecord, isTypedField } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { AmendInstrumentProps } from "./amend-instrument.tsx";
import { CounterError } from "./counter-error.tsx";
import { CheckboxGroup } from "./index-fields.tsx";
import { InstrumentLinks, OtherInstruments, splitProtectedNames, useOtherInstruments } from "./other-instruments.tsx";
import { type Arrangement, pageUrlOf, recordedPagesOf } from "./page-arrangement.ts";
import { ScanPages } from "./scan-pages.tsx";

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
  const shownTexts = [...entries.flatMap(({ name }) => name ?? []), ...formerNames, ...typedValues];
  const protectedNames = splitProtectedNames(fieldValues["protected"]);
  const others = useOtherInstruments(context, draft, { number, names, protectedNames, isOpen });
  // Only the search knows the former values of fields.
  const allNames = [...new Set([...shownTexts, ...[...names, ...others.uncheckedOwnTexts].sort()])];
  // A save that is cut off leaves a name both protected and public, and a reload forgets its error.
  const exposedNames = protectedNames.filter((name) => shownTexts.includes(name));
  const [savedNumbers, setSavedNumbers] = useState<readonly string[]>([]);
  const [wasTooEarly, setTooEarly] = useState(false);
  const isHalfDone = error?.data["fault"] === "half_shielded";
  const unfinishedNumbers = isHalfDone ? (error.data["numbers"] as string[]) : [];
  async function shield(): Promise<void> {
    await context.client.shield(number, { version, names, hidden: hiddenAreas, isWithheld, others: others.selected });
    setSavedNumbers(others.selected.map((other) => other.number));
    setNames([]);
    setWithheld(false);
    others.reset();
    await onChanged();
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setSaved(false);
    setReleased(false);
    setTooEarly(others.isUnseen);
    if (others.isUnseen) others.search();
    else if (!busy) void run(shield).then(setSaved);
  };
  const release = (): void => {
    setSaved(false);
    if (!busy)
      void run(() => context.client.release(number, { version, hidden: hiddenAreas }).then(onChanged)).then(
        setReleased,
      );
  };
  const hasPublicKind = accessOfRecord(context.profile, fieldValues) === "public";
  const mayRelease =
    scan !== undefined && hasPublicKind && copy === "withheld" && names.length === 0 && others.selected.length === 0;
  const form = (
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
        <p role="status">
          {others.uncheckedOwnTexts.length > 0 && (
            <strong>{words.others.alsoHere(others.uncheckedOwnTexts.join("; "))}</strong>
          )}
        </p>
        <OtherInstruments words={words} context={context} others={others} />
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
        {isHalfDone && (
          <p class="field__error" role="alert">
            {words.others.halfDone(unfinishedNumbers[0] ?? number)}{" "}
            <InstrumentLinks register={context.register} numbers={unfinishedNumbers} />
          </p>
        )}
        <CounterError words={words} error={isHalfDone ? undefined : error} />
        {error?.code.startsWith("UNAVAILABLE") && !isHalfDone && names.length > 0 && (
          <p>{words.others.maybeHalfDone}</p>
        )}
        {wasTooEarly && (
          <p class="field__error" role="alert">
            {words.others.checkFirst}
          </p>
        )}
        {others.selected.length > 0 && <p>{words.others.willShield(others.selected.length)}</p>}
        <SubmitButton label={words.submitShield} />
        <p role="status">
          {isSaved && words.shielded} {isReleased && words.released}
        </p>
        {isSaved && savedNumbers.length > 0 && (
          <p>
            {words.others.shielded} <InstrumentLinks register={context.register} numbers={savedNumbers} />
          </p>
        )}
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
  return (
    <>
      {exposedNames.length > 0 && <p class="stopped">{words.stillPublic(exposedNames.join("; "))}</p>}
      {form}
    </>
  );
}
