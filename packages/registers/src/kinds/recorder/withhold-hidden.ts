/** Extracts and credentials are passed on. So those of an instrument lack what the office has shielded or masked. */
import type { RegisterRecord, StepChange } from "@attestry/core/client";
import { isTypedField } from "@attestry/core/internal/register";
import type { History } from "@attestry/core/register";
import { protectedField } from "../../fields/protected-field.ts";
import { isPlaceholder } from "../../records/audience/withdrawals.ts";

/** The former names of each role in which a word such as CONFIDENTIAL has taken the place of one. */
function listMaskedNames({ entries, steps }: RegisterRecord): Set<string> {
  const maskedRoles = steps.flatMap(({ changes = [] }) =>
    changes
      .filter(({ verb, to = "" }) => verb === "add" && isPlaceholder(to))
      .map(({ role }) => role)
      .filter((role) => changes.some((change) => change.verb === "end" && change.role === role)),
  );
  const formerNames = steps.flatMap(({ changes = [] }) =>
    changes.flatMap(({ verb, role, from }) => (verb === "end" && maskedRoles.includes(role) && from) || []),
  );
  return new Set(formerNames.filter((name) => !entries.some((entry) => entry.name === name)));
}

export function withoutHiddenNames(record: RegisterRecord): RegisterRecord {
  const masked = listMaskedNames(record);
  const withoutMasked = ({ from, to, ...change }: StepChange): StepChange => ({
    ...change,
    ...(from !== undefined && !masked.has(from) && { from }),
    ...(to !== undefined && !masked.has(to) && { to }),
  });
  return {
    ...record,
    fields: record.fields.filter(({ name }) => name !== protectedField),
    steps: record.steps.map(({ changes, ...step }) => ({
      ...step,
      ...(changes && {
        changes: changes.filter(({ verb, role }) => verb !== "set" || role !== protectedField).map(withoutMasked),
      }),
    })),
  };
}

/** @param record the whole record */
export function withoutHiddenValues(record: RegisterRecord, values: History["values"]): History["values"] {
  const masked = listMaskedNames(record);
  const placeholders = values.filter(({ value }) => isPlaceholder(value));
  const maskedFields = record.fields.filter(
    ({ name }) => isTypedField(name) && placeholders.some(({ field }) => field === name),
  );
  return values.filter(
    ({ field, value }) =>
      field !== protectedField &&
      !masked.has(value) &&
      !maskedFields.some((current) => current.name === field && current.value !== value),
  );
}
