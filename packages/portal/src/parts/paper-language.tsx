/** Which languages a paper has. It is in English, the office's language, and the screen's language never changes that. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Language } from "../language.ts";
import { useShell } from "../shell.ts";
import { Checkbox } from "./checkbox.tsx";

const labels: Readonly<Record<Language, string>> = {
  en: "Add a Spanish translation",
  es: "Agregar una traducción al español (el documento se emite en inglés)",
};

export interface PaperLanguage {
  /** For the request. With "es", a translation follows the English pages. */
  readonly language: Language;
  /** A checkbox, which belongs next to the button that issues the paper. */
  readonly choice: VNode;
}

export function usePaperLanguage(): PaperLanguage {
  const label = labels[useShell().language];
  const [hasTranslation, setHasTranslation] = useState(false);
  return {
    language: hasTranslation ? "es" : "en",
    choice: (
      <p>
        <Checkbox label={label} isChecked={hasTranslation} onChange={setHasTranslation} />
      </p>
    ),
  };
}
