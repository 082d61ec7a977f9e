/** The field in which a recorder's counter keeps all that is shielded in an instrument (docs/format/register.md). */
import { tidyText } from "@attestry/core";

export const protectedField = "protected";

/** Separates the names in it. */
export const nameSeparator = " | ";

export const parseProtectedNames = (value: string | undefined): string[] => value?.split(nameSeparator) ?? [];

/** A name, or a field's value, as that field keeps it. */
export const toProtectedName = (text: string): string => tidyText(text).replaceAll("|", "/");

/** The texts in a field's value that are each searched by themselves. */
export const splitFieldValue = (field: string, value: string): string[] =>
  field === protectedField ? parseProtectedNames(value) : [value];
