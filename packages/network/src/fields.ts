/** Parses the fields of an untrusted file. These functions throw USAGE_FILE; the caller adds the file's name. */
import { AttestryError } from "@attestry/core";
import type { Fields } from "./kind.ts";

export const wrong = (): AttestryError => new AttestryError("USAGE_FILE", "not in the expected format");

export function asObject(value: unknown): Fields {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Fields;
  throw wrong();
}

export function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw wrong();
}

export function match(value: unknown, form: RegExp): string {
  if (typeof value === "string" && form.test(value)) return value;
  throw wrong();
}
