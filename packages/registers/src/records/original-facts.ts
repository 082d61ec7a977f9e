/** What a record said before it was first sealed, for the court that has opened it. */
import { removedValue } from "@attestry/core/internal/register";
import { isNameField, valuesIn } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { findSeals } from "./audience/sealed-original.ts";

/** An erased value is left out. @throws UNAVAILABLE_MISMATCH */
export async function readOriginalFacts(
  context: ReadContext,
  register: string,
  number: string,
): Promise<{ readonly name: string; readonly value: string }[]> {
  const record = await context.reader.readRecord(register, number);
  if (record === undefined) return [];
  const history = await context.reader.readSteps(register, number);
  const [firstSeal = 0] = findSeals(context, record, history);
  const fields = history
    .slice(0, firstSeal)
    .flatMap(({ parsedStep }) => valuesIn(parsedStep.change))
    .filter(({ of, name }) => of === "field" && !isNameField(name));
  const digestsByName = new Map(fields.map(({ name, digest }) => [name, digest]));
  const findOpening = await (await context.loadSecrets()).decryptAll([...digestsByName.values()]);
  return [...digestsByName].flatMap(([name, digest]) => {
    const opening = findOpening(digest);
    return opening?.field === name && opening.value !== removedValue ? { name, value: opening.value } : [];
  });
}
