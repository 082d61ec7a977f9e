/** An administrator alone can change a profile's labels, so a signer also reads the signed words behind them. */
import { isNameField, type Step } from "@attestry/core/register";
import type { People } from "../people.ts";
import { formatTerm, type Terms } from "../terms.ts";

type LabeledTerm = readonly [term: string, label: string];

/** The step's name, kinds of entry, fields and chosen values that the page shows under another word. */
export function listRelabeledTerms({ name, change }: Step, terms: Terms, people: People): LabeledTerm[] {
  const relabeled = (labels: Readonly<Record<string, string>>, term: string): LabeledTerm[] => {
    const label = formatTerm(labels, term);
    return label.toLowerCase() === formatTerm({}, term).toLowerCase() ? [] : [[term, label]];
  };
  const ofField = (field: string, digest: string | undefined): LabeledTerm[] => [
    ...(isNameField(field) ? [] : relabeled(terms.fields, field)),
    ...relabeled(terms.choices, people.valueOf(digest) ?? ""),
  ];
  const ofChanges = change.flatMap((item) => {
    if (item.verb === "add") return relabeled(terms.entries, item.kind);
    if (item.verb === "open") return (item.fields ?? []).flatMap((field) => ofField(field.name, field.digest));
    return item.verb === "set" ? ofField(item.field ?? "", item.digest) : [];
  });
  return [...new Map([...relabeled(terms.steps, name), ...ofChanges].map((pair) => [pair.join(), pair])).values()];
}
