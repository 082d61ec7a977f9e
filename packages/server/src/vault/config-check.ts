/**
 * Validates a part of `vault.json`, and describes what is wrong. Messages do not repeat values: one may be a secret.
 */
import type { TObject, TSchema, TSchemaOptions } from "typebox";
import { Check } from "typebox/schema";

/** The allowed forms: one object, or one of several, distinguished by `kind`. */
export type Forms = readonly TObject[];

/** The problem as a sentence that begins with the member's path; undefined when the value is valid. */
export function problemIn(jsonPath: string, value: unknown, forms: Forms): string | undefined {
  if (forms.some((form) => Check(form, value))) return undefined;
  if (!isObject(value)) return `${jsonPath} must be an object: { … }.`;
  const likely = forms.filter((form) => hasKind(form, value["kind"]));
  if (likely.length === 0) {
    const kinds = new Set(forms.map(kindOf));
    return `The "kind" of ${jsonPath} must be one of: ${[...kinds].join(", ")}.`;
  }
  const [nearest] = likely.map((form) => problemWith(jsonPath, value, form)).sort((a, b) => a.count - b.count);
  return nearest?.message;
}

function problemWith(
  jsonPath: string,
  value: Readonly<Record<string, unknown>>,
  form: TObject,
): { readonly count: number; readonly message: string } {
  const settings = Object.entries(form.properties as Readonly<Record<string, TSchema & TSchemaOptions>>);
  const names = settings.map(([name]) => name);
  const unknown = Object.keys(value).filter((name) => !names.includes(name));
  const missing = (form.required ?? []).filter((name) => !Object.hasOwn(value, name));
  const wrong = settings.filter(([name, schema]) => Object.hasOwn(value, name) && !Check(schema, value[name]));
  const messages = [
    ...unknown.map(
      (name) => `${jsonPath} has the unknown member ${JSON.stringify(name)}. Allowed are ${names.join(", ")}.`,
    ),
    ...missing.map((name) => `${jsonPath} lacks "${name}".`),
    ...wrong.map(([name, { description = "another value" }]) => `"${name}" in ${jsonPath} must be ${description}.`),
  ];
  return { count: messages.length, message: messages[0] ?? `${jsonPath} has settings that exclude each other.` };
}

function hasKind(form: TObject, kind: unknown): boolean {
  return kindOf(form) === undefined || kindOf(form) === kind;
}

function kindOf(form: TObject): unknown {
  return (form.properties["kind"] as { readonly const?: unknown } | undefined)?.const;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
