/** A profile's words for the names in a rule file. A name that it leaves out is shown in a readable form. */

import { isFieldOf } from "../certificate-rules.ts";
import { canceledState, cancelsRecord, correctionNameOf } from "../correction-steps.ts";
import { feedStepNameOf } from "../feed-steps.ts";
import { allows, type Rules } from "../register-rules.ts";
import { parseStepName } from "../step-meaning.ts";
import type { LocalizedText, Profile } from "./register-profile.ts";

export type TermGroup = "parts" | "states" | "steps" | "entries" | "offices" | "fields";

/** The names that mean the same in every register. */
const commonLabels: Readonly<Record<string, LocalizedText>> = {
  "parts holders": { en: "Owners", es: "Titulares" },
  "parts entries": { en: "Entries", es: "Anotaciones" },
  "parts parcels": { en: "Parcels", es: "Parcelas" },
  "parts fields": { en: "Details", es: "Datos" },
  "states expired": { en: "Expired", es: "Vencida" },
  "states vacated": { en: "Vacated", es: "Anulada" },
  "states undisclosed": { en: "Not disclosed", es: "No se muestra" },
  "steps change": { en: "Change", es: "Cambio" },
  "steps take-over": { en: "Import from an older register", es: "Traslado de un registro anterior" },
  "steps correct-mistake": { en: "Correction of a mistake", es: "Corrección de un error" },
  "steps correct-mistake to canceled": { en: "Recorded in error", es: "Inscrito por error" },
  "fields parcels": { en: "Parcels", es: "Parcelas" },
  "fields correction-reason": { en: "Reason for the correction", es: "Motivo de la corrección" },
  "states removed": { en: "Removed from the office’s system", es: "Retirado del sistema de la oficina" },
  "steps feed-entry": { en: "Received from the office’s system", es: "Recibido del sistema de la oficina" },
  "steps feed-correction": { en: "Correction from the office’s system", es: "Corrección del sistema de la oficina" },
  "steps feed-change": {
    en: "Change in the office’s system, accepted after review",
    es: "Cambio en el sistema de la oficina, aceptado tras revisión",
  },
  "steps feed-adoption": {
    en: "Adoption in the office’s system, which one registrar accepts alone, and which seals the original",
    es: "Adopción en el sistema de la oficina, que acepta un solo registrador y que sella el original",
  },
  "steps feed-removal": {
    en: "Removal from the office’s system, accepted after review",
    es: "Retiro del sistema de la oficina, aceptado tras revisión",
  },
  "fields price": { en: "Price", es: "Precio" },
  "fields legal-description": { en: "Legal description", es: "Descripción legal" },
  "offices keeper": { en: "The register’s keeper", es: "Quien lleva el registro" },
};

/** A language that the text lacks gets English. */
export function localize(text: LocalizedText, language: string): string;
export function localize(text: LocalizedText | undefined, language: string): string | undefined;
export function localize(text: LocalizedText | undefined, language: string): string | undefined {
  return (language === "es" ? text?.es : undefined) ?? text?.en;
}

/** Also for a profile that was copied to another thread, whose tables have a prototype again. */
export function getOwn<T>(table: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
}

/** "date-of-death" is "Date of death". */
export function humanizeName(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ");
}

export function profileLabelOf(profile: Profile | undefined, group: TermGroup, name: string, language: string): string {
  const commonLabel = commonLabels[`${group} ${group === "steps" ? commonStepNameOf(name) : name}`];
  return localize(getOwn(profile?.[group], name)?.label ?? commonLabel, language) ?? humanizeName(name);
}

/** A feed's steps and corrections differ by the state that they lead to, and share a label. */
function commonStepNameOf(name: string): string {
  const { origin, feedKind } = parseStepName(name);
  if (origin === "correction") return correctionNameOf(cancelsRecord(name) ? canceledState : undefined);
  return feedKind === undefined ? name : feedStepNameOf(feedKind);
}

export function profileHintOf(
  profile: Profile | undefined,
  group: TermGroup,
  name: string,
  language: string,
): string | undefined {
  return localize(getOwn(profile?.[group], name)?.hint, language);
}

/** The choice that a value stands for. Imported choices may be in capitals, or initials. */
function findChoice(profile: Profile | undefined, field: string, value: string): string | undefined {
  const choices = Object.keys(getOwn(profile?.fields, field)?.choices ?? {});
  const lowerCaseValue = value.toLowerCase();
  if (choices.includes(lowerCaseValue)) return lowerCaseValue;
  const [match, secondMatch] = choices.filter((choice) => choice[0] === lowerCaseValue);
  return secondMatch === undefined ? match : undefined;
}

/** The kinds that records may have: those that the rules list, and retired ones, which keep their labels. */
export function listKinds(
  profile: Profile,
  fields: Readonly<Record<string, { readonly of?: readonly string[] }>>,
): string[] {
  return [...new Set([...(fields["kind"]?.of ?? []), ...Object.keys(profile.fields["kind"]?.choices ?? {})])];
}

/** The values, with each choice written as the rules list it. */
export function resolveChoices(profile: Profile, values: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).map(([field, value]) => [field, findChoice(profile, field, value.trim()) ?? value.trim()]),
  );
}

/** A field's value in words. A value that is no choice stays as it is. */
export function choiceLabel(profile: Profile | undefined, field: string, value: string, language: string): string {
  const choice = findChoice(profile, field, value);
  return (choice && localize(getOwn(getOwn(profile?.fields, field)?.choices, choice), language)) ?? value;
}

/** The register's fields in the profile's order, or those that the form of one step asks for. */
export function listProfileFields(rules: Rules, profile: Profile | undefined, step?: string): string[] {
  const allFields = [...new Set([...Object.keys(profile?.fields ?? {}), ...Object.keys(rules.fields)])];
  const isInForce = (field: string): boolean => field in rules.fields || !getOwn(profile?.fields, field)?.proposed;
  if (step === undefined) return allFields.filter((field) => isInForce(field) && isFieldOf(rules, field));
  const rule = rules.steps[step];
  if (rule === undefined) return [];
  const explicitFields = rule.change.flatMap(
    (allowedChange) => /^set (?!name$|ranks$)(.+)$/.exec(allowedChange)?.[1] ?? [],
  );
  const { fields: formFields = new Set([...allFields, ...explicitFields]), omits = [] } =
    getOwn(profile?.steps, step) ?? {};
  return [...formFields].filter(
    (field) => isInForce(field) && allows(rule, "set", field) && !omits.some((omitted) => omitted === field),
  );
}

/** The fields whose words find a record. */
export function searchableFieldsOf({ fields }: Profile): string[] {
  return Object.entries(fields).flatMap(([field, { search }]) => (search ? field : []));
}
