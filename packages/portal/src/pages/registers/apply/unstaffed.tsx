/** Says, before anybody fills in a form, that the office has appointed nobody who could approve it. */
import type { Need } from "@attestry/core/register";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { Contact } from "../../../parts/contact.tsx";
import { useShell } from "../../../shell.ts";
import type { ApplicationWords } from "../context.ts";
import { officesText } from "../next.tsx";

export interface UnstaffedProps {
  readonly words: ApplicationWords;
  readonly vacancies: readonly Need[];
}

export function Unstaffed({ words: { apply, terms }, vacancies }: UnstaffedProps): VNode | null {
  const { language } = useShell();
  if (vacancies.length === 0) return null;
  return (
    <Alert tone="warning" isQuiet heading={apply.unstaffed.heading}>
      <p>{apply.unstaffed.text(vacancies.map((need) => officesText(terms, need, language)).join("; "))}</p>
      <Contact />
    </Alert>
  );
}
