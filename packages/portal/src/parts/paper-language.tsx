/** Which languages a paper has. It is in English, the office's language. A Spanish page adds a translation by default. */
import { type ComponentChildren, createContext, type VNode } from "preact";
import { useContext, useState } from "preact/hooks";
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
  /** A checkbox, which belongs next to the button that issues the paper. Null if the page has one for all its papers. */
  readonly choice: VNode | null;
}

const SharedLanguage = createContext<Language | undefined>(undefined);

interface SharedPaperLanguageProps {
  /** False if none of the children issues a paper. */
  readonly isOffered: boolean;
  readonly children: ComponentChildren;
}

/** Offers one choice for all the papers that its children issue. */
export function SharedPaperLanguage({ isOffered, children }: SharedPaperLanguageProps): VNode {
  const { language, choice } = usePaperLanguage();
  return (
    <SharedLanguage.Provider value={language}>
      {isOffered && choice}
      {children}
    </SharedLanguage.Provider>
  );
}

export function usePaperLanguage(): PaperLanguage {
  const { language: pageLanguage } = useShell();
  const [hasTranslation = pageLanguage === "es", setHasTranslation] = useState<boolean>();
  const shared = useContext(SharedLanguage);
  if (shared !== undefined) return { language: shared, choice: null };
  return {
    language: hasTranslation ? "es" : "en",
    choice: (
      <p>
        <Checkbox label={labels[pageLanguage]} isChecked={hasTranslation} onChange={setHasTranslation} />
      </p>
    ),
  };
}
