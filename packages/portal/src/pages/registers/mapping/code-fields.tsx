/** Asks what the codes of a column stand for, and which texts are a mark. */
import { type FeedValue, listCodes, type Meaning, type TableSample, templateOf } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useId, useMemo, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import type { MappingWords } from "./mapping-target.ts";

interface MarkFieldsProps {
  readonly words: MappingWords;
  readonly value: FeedValue;
  onChange(value: FeedValue): void;
}

interface CodeFieldsProps extends MarkFieldsProps {
  readonly sample: TableSample;
  readonly meaning: Meaning;
}

/** A column with more codes than this was chosen by mistake. */
const maxCodes = 300;

export function CodeFields({ words, sample, meaning, value, onChange }: CodeFieldsProps): VNode {
  const { choices = [], safeChoices } = meaning;
  const id = useId();
  const [newCode, setNewCode] = useState("");
  const [addedCodes, setAddedCodes] = useState<readonly string[]>([]);
  const { otherwise: savedOther, codes = {}, ...source } = typeof value === "string" ? { from: value } : value;
  const otherChoices = choices.filter(([choice]) => safeChoices?.includes(choice) ?? true);
  const otherwise = safeChoices === undefined ? savedOther : safeChoices.find((choice) => choice === savedOther);
  const sampleCodes = useMemo(() => listCodes(sample, source).slice(0, maxCodes), [sample, source.from]);
  const allCodes = [...sampleCodes, ...(safeChoices ? [""] : []), ...addedCodes, ...Object.keys(codes)];
  const update = (nextCodes: typeof codes, other: string | undefined): void =>
    onChange({ ...source, codes: nextCodes, ...(other !== undefined && { otherwise: other }) });
  function setCode(code: string, choice: string): void {
    const { [code]: _earlier, ...others } = codes;
    update(choice === "" ? others : { ...others, [code]: choice }, otherwise);
  }
  function addCode(): void {
    if (newCode.trim() !== "") setAddedCodes([...addedCodes, newCode.trim()]);
    setNewCode("");
  }
  return (
    <>
      <div class="feeds__fields">
        {[...new Map(allCodes.map((code) => [code.toLowerCase(), code])).values()].map((code, index) => (
          <ChoiceField
            key={code}
            id={`${id}-${index}`}
            label={code === "" ? words.emptyMeans : words.codeMeans(code)}
            options={[["", words.choose], ...choices]}
            value={Object.hasOwn(codes, code) ? (codes[code] ?? "") : ""}
            onChange={(choice) => setCode(code, choice)}
          />
        ))}
        <ChoiceField
          id={`${id}-other`}
          label={words.otherCodes}
          options={[["", words.refuseRow], ...otherChoices]}
          value={otherwise ?? ""}
          onChange={(choice) => update(codes, choice || undefined)}
        />
      </div>
      <details>
        <summary>{words.unseenCode}</summary>
        <TextField id={`${id}-new`} label={words.code} value={newCode} onInput={setNewCode} />
        <Button label={words.addCode} onClick={addCode} />
      </details>
    </>
  );
}

export function MarkFields({ words, value, onChange }: MarkFieldsProps): VNode {
  const id = useId();
  const codes = typeof value === "string" ? undefined : value.codes;
  const [text, setText] = useState(
    Object.keys(codes ?? {})
      .filter((code) => codes?.[code])
      .join(", "),
  );
  function setMarks(next: string): void {
    setText(next);
    const marks = next.split(",").flatMap((mark) => mark.trim() || []);
    onChange({ from: templateOf(value), codes: Object.fromEntries(marks.map((mark) => [mark, "yes"])), otherwise: "" });
  }
  return (
    <>
      {codes && <TextField id={id} label={words.marks} hint={words.marksHint} value={text} onInput={setMarks} />}
      <Checkbox
        label={words.anyText}
        isChecked={codes === undefined}
        onChange={(isAny) => (isAny ? onChange(templateOf(value)) : setMarks(text))}
      />
    </>
  );
}
