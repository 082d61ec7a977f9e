/** The fields and options that a version of the rules adds, for whoever proposes or approves it. */
import { choiceLabel, type Profile, profileLabelOf } from "@attestry/core/internal/register";
import { isGranted, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import type { additions } from "../../words/en/register-additions.ts";

interface AddedFieldsProps {
  readonly words: typeof additions;
  readonly currentRules: Rules;
  readonly proposedRules: Rules;
  readonly profile: Profile | undefined;
}

export function AddedFields({ words, currentRules, proposedRules, profile }: AddedFieldsProps): VNode | null {
  const { language } = useShell();
  const lines = Object.entries(proposedRules.fields).flatMap(([field, { of }]) => {
    const label = profileLabelOf(profile, "fields", field, language);
    const current = currentRules.fields[field];
    const options = of
      .filter((choice) => !current?.of.includes(choice))
      .map((choice) => words.option(choiceLabel(profile, field, choice, language), label));
    const isPublic = isGranted(proposedRules.visibility.public, "field", field);
    return current === undefined ? [words.field(label, isPublic), ...options] : options;
  });
  if (lines.length === 0) return null;
  return (
    <ul class="changes changes--added">
      {lines.map((line) => (
        <li key={line} class="changes__one">
          {line}
        </li>
      ))}
    </ul>
  );
}
