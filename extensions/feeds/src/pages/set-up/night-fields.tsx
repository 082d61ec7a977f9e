/** What holds for a whole export: whether it is full, and how it writes days and letters. */
import { createAssignment } from "@attestry/intake/feed";
import { Button, Checkbox, ChoiceField, TextField } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import type { FeedWords } from "../feed-frame.tsx";
import { DateFields, type DateQuestion } from "./date-fields.tsx";
import { type FeedDraft, hasMeaning } from "./feed-draft.ts";

interface NightFieldsProps {
  readonly words: FeedWords;
  readonly draft: FeedDraft;
  readonly dateQuestions: readonly DateQuestion[];
  /** Whether no column says which records are sealed, in a register that can hide them. */
  readonly asksForSeal: boolean;
  onChange(draft: FeedDraft): void;
}

export function NightFields({
  words: { setUp: words, summary, mapping },
  draft,
  dateQuestions,
  asksForSeal,
  onChange,
}: NightFieldsProps): VNode {
  const { scope = "", encoding = "utf-8", doneFile = "", repeatsFiles, tables } = draft;
  const { doubtfulNames, ...strictDraft } = draft;
  const { seal, ...unstatedDraft } = draft;
  const update = (change: Partial<FeedDraft>): void => onChange({ ...draft, ...change });
  const askForMark = (): void => {
    const mark = createAssignment({ key: "correction", label: "" });
    update({
      tables: tables.map((table, index) =>
        index === 0 ? { ...table, assignments: [...table.assignments, mark] } : table,
      ),
    });
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>(".feeds__table fieldset:last-child select")?.focus(),
    );
  };
  return (
    <>
      {!hasMeaning(draft, "correction") && (
        <>
          <p>{summary.noCorrections}</p>
          <Button label={words.askForMark} onClick={askForMark} />
        </>
      )}
      {asksForSeal && (
        <p>
          <Checkbox
            label={words.noSeal}
            isChecked={seal === "none"}
            onChange={(isNone) => onChange({ ...unstatedDraft, ...(isNone && { seal: "none" }) })}
          />
        </p>
      )}
      <ChoiceField
        id="scope"
        label={words.scope}
        hint={scope === "" ? undefined : summary.scopes[scope]}
        options={[["", mapping.choose], ...Object.entries(words.scopes)]}
        value={scope}
        onChange={(value) => update({ scope: (value || undefined) as FeedDraft["scope"] })}
      />
      {hasMeaning(draft, "file") && (
        <ChoiceField
          id="repeats-files"
          label={words.repeatsFiles}
          hint={repeatsFiles === undefined ? undefined : summary.repeatsFiles[`${repeatsFiles}`]}
          options={[["", mapping.choose], ...Object.entries(words.repeatsFilesAnswers)]}
          value={String(repeatsFiles ?? "")}
          onChange={(value) => update({ repeatsFiles: value ? value === "true" : undefined })}
        />
      )}
      <div class="feeds__fields">
        <DateFields words={mapping} draft={draft} questions={dateQuestions} onChange={onChange} />
        <ChoiceField
          id="encoding"
          label={words.encoding}
          options={Object.entries({ [encoding]: encoding, ...words.encodings })}
          value={encoding}
          onChange={(value) => update({ encoding: value })}
        />
      </div>
      <TextField
        id="done-file"
        label={words.doneFile}
        hint={words.doneFileHint}
        value={doneFile}
        onInput={(value) => update({ doneFile: value })}
      />
      {hasMeaning(draft, "holder") && (
        <p>
          <Checkbox
            label={mapping.oneHolder}
            isChecked={doubtfulNames !== undefined}
            onChange={(isOne) => onChange({ ...strictDraft, ...(isOne && { doubtfulNames: "one holder" }) })}
          />
        </p>
      )}
      {hasMeaning(draft, "file") && (
        <Checkbox
          label={summary.fileOptional}
          isChecked={draft.isFileOptional === true}
          onChange={(isFileOptional) => update({ isFileOptional })}
        />
      )}
    </>
  );
}
