/**
 * A record, such as a birth's, may hide its values from parents and clerks, but they may read the declaration that
 * supplied them.
 */

import { isAttestryError } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { parseStepName } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { readCurrentPass } from "./pass.ts";
import { createPeople } from "./people.ts";
import { readKnownSession } from "./recognition.ts";
import { fetchRules, registers } from "./register-client.ts";
import { nextStepOf } from "./terms.ts";

/** The number of the application that declared what the office then registered; undefined if there was none. */
export function declarationOf({ register, steps }: RegisterRecord, rules: Rules): number | undefined {
  return steps.find(({ name }) => nextStepOf(register, rules.steps[name]?.to ?? "") !== undefined)?.application;
}

/** Adds the declared values that the record still has, if this reader may see the declaration. */
export async function withDeclaredValues(record: RegisterRecord): Promise<RegisterRecord> {
  const { register, fields } = record;
  if (fields.every(({ value }) => value !== undefined)) return record;
  if (readCurrentPass() === undefined && (await readKnownSession()).party === undefined) return record;
  const rules = await fetchRules(register);
  const [firstStep, secondStep] = record.steps;
  // Whoever decides a new record's next step, as a clerk seals an order, may read its first application too.
  const isNew = rules.held.length === 0 && !parseStepName(firstStep?.name ?? "").isImported && secondStep === undefined;
  const applicationNumber = declarationOf(record, rules) ?? (isNew ? firstStep?.application : undefined);
  if (applicationNumber === undefined) return record;
  const declaration = await registers.application(register, applicationNumber).catch((error: unknown) => {
    if (isAttestryError(error) && error.code === "NOT_FOUND") return undefined;
    throw error;
  });
  const people = createPeople({ record, values: declaration?.values });
  return {
    ...record,
    fields: fields.map((field) => {
      const value = people.valueOf(field.digest);
      return value === undefined ? field : { ...field, value };
    }),
  };
}
