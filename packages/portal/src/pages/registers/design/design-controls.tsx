/** The controls that the parts of the page share. */

import type { LocalizedText } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { Icon } from "../../../parts/icons.tsx";
import type { words as en } from "../../../words/en/register-design.ts";
import type { Design } from "./design.ts";

export type DesignWords = typeof en;

export interface DesignEditorProps {
  readonly words: DesignWords;
  readonly design: Design;
  /** Whether the register is yet to be made. */
  readonly isNew: boolean;
  /** Records may have their fields and options, so those can be neither removed nor redefined. */
  readonly rulesInForce: Rules | undefined;
  /** @param change gets a copy to change */
  editDesign(change: (design: Design) => unknown): void;
}

interface WordingFieldProps extends Pick<DesignEditorProps, "words" | "isNew"> {
  readonly label: string;
  readonly text: LocalizedText | undefined;
  /** A sentence gets a field in which all of it shows. It is still one line of text. */
  readonly isSentence?: boolean;
  /** For a text that is never translated. */
  readonly isEnglishOnly?: boolean;
  onChange(text: LocalizedText | undefined): void;
}

/** A text in both languages. A template's Spanish text is cleared when its English is replaced, since they then differ. */
export function WordingField({
  words,
  isNew,
  label,
  text,
  isSentence = false,
  isEnglishOnly = false,
  onChange,
}: WordingFieldProps): VNode {
  const id = useId();
  const isSpanishEdited = useRef(!isNew);
  const update = (english: string, spanish = ""): void => {
    const [en, es] = [english.replaceAll("\n", " "), spanish.replaceAll("\n", " ")];
    onChange(en.trim() === "" && es.trim() === "" ? undefined : { en, ...(es.trim() !== "" && { es }) });
  };
  return (
    <div class="wording">
      <TextField
        id={id}
        label={label}
        isMultiline={isSentence}
        error={text?.en.trim() === "" ? words.needsEnglish : undefined}
        value={text?.en ?? ""}
        onInput={(en) => update(en, isSpanishEdited.current ? text?.es : "")}
      />
      {!isEnglishOnly && (
        <TextField
          id={`${id}-es`}
          label={words.inSpanish(label)}
          isMultiline={isSentence}
          value={text?.es ?? ""}
          onInput={(es) => {
            isSpanishEdited.current = true;
            update(text?.en ?? "", es);
          }}
        />
      )}
    </div>
  );
}

/** A text, and a button that adds it to a list. */
export function AddItemForm({
  label,
  submitLabel,
  onAdd,
}: {
  readonly label: string;
  readonly submitLabel: string;
  onAdd(text: string): void;
}): VNode {
  const id = `${useId()}-new`;
  const [text, setText] = useState("");
  const submit = (event: Event): void => {
    event.preventDefault();
    onAdd(text.trim());
    setText("");
  };
  return (
    <form onSubmit={submit}>
      <TextField id={id} label={label} value={text} onInput={setText} />
      <SubmitButton variant="outline" label={submitLabel} disabled={text.trim() === ""} />
    </form>
  );
}

interface PanelProps {
  readonly heading: string;
  readonly isOpen?: boolean;
  /** An address with this fragment opens the panel, and goes to it. */
  readonly id?: string;
  readonly children: ComponentChildren;
}

export function Panel({ heading, isOpen, id, children }: PanelProps): VNode {
  const isTarget = id !== undefined && location.hash === `#${id}`;
  const summary = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isTarget) summary.current?.focus();
  }, []);
  return (
    <details id={id} class="panel" open={isOpen || isTarget} aria-label={heading}>
      <summary ref={summary}>
        <h3>{heading}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">{children}</div>
    </details>
  );
}
