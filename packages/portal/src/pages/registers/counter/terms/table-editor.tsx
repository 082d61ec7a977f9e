/** The tables of fees by their first days, and the fees and exemptions of the one that is shown. */
import { localize } from "@attestry/core/internal/register";
import { isDay } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../../parts/button.tsx";
import { ChoiceField, TextField } from "../../../../parts/field.tsx";
import { formatIsoDate } from "../../../../parts/time.tsx";
import { useShell } from "../../../../shell.ts";
import { toUniqueName } from "../../unique-name.ts";
import { createFeeDraft, type FeeDraft, type FeeProblem, type TableDraft, withNewId } from "./fee-drafts.ts";
import { FeeEditor, type Options } from "./fee-editor.tsx";
import type { TermsWords } from "./terms-words.ts";

/** The first day of the table that is in force on that day; empty for the first table. */
export const firstDayOn = (tables: readonly TableDraft[], day: string): string =>
  tables.findLast(({ from = "" }) => from <= day)?.from ?? "";

interface TableEditorProps {
  readonly words: TermsWords;
  readonly tables: readonly TableDraft[];
  /** The first day of the table that is shown; empty for the first. */
  readonly shownDay: string;
  readonly today: string;
  readonly currency: string;
  readonly kinds: Options;
  readonly problems: ReadonlyMap<string, FeeProblem>;
  onChange(change: (tables: readonly TableDraft[]) => readonly TableDraft[]): void;
  onShow(day: string): void;
}

export function TableEditor(props: TableEditorProps): VNode {
  const { words, tables, shownDay, today, currency, kinds, problems, onChange, onShow } = props;
  const { language } = useShell();
  const isShown = ({ from = "" }: TableDraft): boolean => from === shownDay;
  const table = tables.find(isShown) as TableDraft;
  const changeTable = (change: (table: TableDraft) => Partial<TableDraft>): void =>
    onChange((all) => all.map((other) => (isShown(other) ? { ...other, ...change(other) } : other)));
  const changeFees = (change: (fees: readonly FeeDraft[]) => FeeDraft[]): void =>
    changeTable(({ fees }) => ({ fees: change(fees) }));
  const labelOf = (from: string): string => {
    const name = from === "" ? words.table.first : words.table.from(formatIsoDate(from, language) ?? from);
    return from === firstDayOn(tables, today) ? words.table.inForce(name) : name;
  };
  const removeTable = (): void => {
    const others = tables.filter((other) => other !== table);
    onChange(() => others);
    onShow(firstDayOn(others, shownDay));
  };
  const exemptions = Object.entries(table.exemptions).map(
    ([name, label]) => [name, localize(label, language)] as const,
  );
  return (
    <section aria-labelledby="fees">
      <h2 id="fees">{words.table.heading}</h2>
      {tables.length > 1 && (
        <ChoiceField
          id="table"
          label={words.table.shown}
          options={tables.map(({ from = "" }) => [from, labelOf(from)])}
          value={shownDay}
          onChange={onShow}
        />
      )}
      {table.fees.map((fee) => (
        <FeeEditor
          key={fee.id}
          words={words.fee}
          fee={fee}
          currency={currency}
          kinds={kinds}
          exemptions={exemptions}
          problems={problems}
          onChange={(change) =>
            changeFees((fees) => fees.map((other) => (other.id === fee.id ? { ...other, ...change } : other)))
          }
          onRemove={() => changeFees((fees) => fees.filter(({ id }) => id !== fee.id))}
        />
      ))}
      <div class="buttons">
        <Button label={words.table.addFee} onClick={() => changeFees((fees) => [...fees, createFeeDraft()])} />
        {shownDay !== "" && <Button label={words.table.remove} onClick={removeTable} />}
      </div>
      <Exemptions words={words.exemptions} exemptions={exemptions} onChange={changeTable} />
      <NewTable {...props} />
    </section>
  );
}

interface ExemptionsProps {
  readonly words: TermsWords["exemptions"];
  readonly exemptions: Options;
  onChange(change: (table: TableDraft) => Partial<TableDraft>): void;
}

function Exemptions({ words, exemptions, onChange }: ExemptionsProps): VNode {
  const [text, setText] = useState("");
  const add = (): void => {
    const name = toUniqueName(
      text,
      exemptions.map(([other]) => other),
    );
    onChange((table) => ({ exemptions: { ...table.exemptions, [name]: { en: text.trim().slice(0, 128) } } }));
    setText("");
  };
  const remove = (name: string): void =>
    onChange(({ exemptions: { [name]: _, ...others }, fees }) => ({
      exemptions: others,
      fees: fees.map((fee) => ({ ...fee, waivedBy: fee.waivedBy.filter((other) => other !== name) })),
    }));
  return (
    <>
      <h3>{words.heading}</h3>
      <ul>
        {exemptions.map(([name, label]) => (
          <li key={name}>
            {label}{" "}
            <Button
              variant="unstyled"
              label={words.remove}
              aria-label={`${words.remove}: ${label}`}
              onClick={() => remove(name)}
            />
          </li>
        ))}
      </ul>
      <TextField id="new-exemption" label={words.label} hint={words.hint} value={text} onInput={setText} />
      <div class="buttons">
        <Button label={words.add} disabled={text.trim() === ""} onClick={add} />
      </div>
    </>
  );
}

/** A new table begins as a copy of the one that it replaces. */
function NewTable({ words: { table: words }, tables, onChange, onShow }: TableEditorProps): VNode {
  const [from, setFrom] = useState("");
  const add = (): void => {
    const index = tables.findLastIndex((table) => (table.from ?? "") <= from);
    const replaced = tables[index] as TableDraft;
    const copy = { ...replaced, from, fees: replaced.fees.map(withNewId) };
    if (replaced.from !== from) onChange(() => tables.toSpliced(index + 1, 0, copy));
    onShow(from);
    setFrom("");
  };
  return (
    <>
      <h3>{words.newHeading}</h3>
      <TextField
        id="first-day"
        label={words.firstDay}
        hint={words.firstDayHint}
        isDate
        value={from}
        onInput={setFrom}
      />
      <div class="buttons">
        <Button label={words.add} disabled={!isDay(from)} onClick={add} />
      </div>
    </>
  );
}
