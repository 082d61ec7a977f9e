/** Adds a record class, or changes its retention. */
import { isOfForm, type RecordClass, recordClassName } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../parts/action-form.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { useDraft, useDraftState } from "../../use-draft.ts";
import type { AdminContext, AdminWords } from "./admin-context.ts";

export interface ClassFormProps {
  readonly context: AdminContext;
  readonly classes: readonly RecordClass[];
  onDone(): void;
}

type RetentionKind = keyof AdminWords["vault"]["keeps"];

const maxDays = 1_000_000;
/** The value of the option for adding a new class. No existing class can have this name. */
const newClassOption = "";

export function ClassForm({ context, classes, onDone }: ClassFormProps): VNode {
  const words = context.words.vault;
  const draft = useDraft("class");
  const [selectedClass, setSelectedClass] = useDraftState(draft, "selectedClass", newClassOption);
  const [nameInput, setNameInput] = useDraftState(draft, "nameInput", "");
  const [retentionKind, setRetentionKind] = useDraftState<RetentionKind>(draft, "retentionKind", "days");
  const [amount, setAmount] = useDraftState(draft, "amount", "");
  const [wasValidated, setWasValidated] = useState(false);
  const name = selectedClass === newClassOption ? parseName(nameInput, classes) : selectedClass;
  const retention = parseRetention(retentionKind, amount);
  const validate = (): boolean => {
    setWasValidated(true);
    return name !== undefined && retention !== undefined;
  };
  const saveClass = () => context.vault.setRecordClass({ name, retention } as RecordClass);
  const retentionOptions = Object.entries(words.keeps) as [RetentionKind, string][];
  return (
    <ActionForm
      draft={draft}
      words={context.words}
      label={words.saveClass}
      validate={validate}
      action={saveClass}
      onDone={onDone}
    >
      <ChoiceField
        id="class-which"
        label={words.classToChange}
        options={[
          [newClassOption, words.newClass],
          ...classes.map((recordClass) => [recordClass.name, recordClass.name] as const),
        ]}
        value={selectedClass}
        onChange={setSelectedClass}
      />
      {selectedClass === newClassOption && (
        <TextField
          id="class-name"
          label={words.className}
          hint={words.classNameHint}
          error={wasValidated && name === undefined ? words.classNameInvalid : undefined}
          value={nameInput}
          onInput={setNameInput}
        />
      )}
      <ChoiceField
        id="class-keep"
        label={words.retentionLabel}
        options={retentionOptions}
        value={retentionKind}
        onChange={(value) => setRetentionKind(value as RetentionKind)}
      />
      {(retentionKind === "days" || retentionKind === "years") && (
        <TextField
          id="class-amount"
          label={words.amount[retentionKind]}
          hint={words.amountHint}
          error={wasValidated && retention === undefined ? words.amountInvalid : undefined}
          value={amount}
          onInput={setAmount}
        />
      )}
    </ActionForm>
  );
}

function parseName(text: string, classes: readonly RecordClass[]): string | undefined {
  const name = text.trim();
  return isOfForm(name, recordClassName) && classes.every((recordClass) => recordClass.name !== name)
    ? name
    : undefined;
}

function parseRetention(retentionKind: RetentionKind, amount: string): RecordClass["retention"] | undefined {
  if (retentionKind === "forever") return retentionKind;
  if (retentionKind === "none") return 0;
  const count = /^[1-9]\d{0,6}$/.test(amount.trim()) ? Number(amount) : Number.NaN;
  const days = retentionKind === "years" ? count * 365 : count;
  return days <= maxDays ? days * secondsPerDay : undefined;
}
