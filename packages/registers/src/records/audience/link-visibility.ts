/** Decides whether a viewer may see a link, which reveals that the linked record exists. */

import { isGranted, isPublicRegister } from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { readVisibility } from "./read-visibility.ts";

/**
 * In a register that is not public, a link to a record that does not exist is treated like one to a hidden record.
 * @param sourceRegister the register of the record that has the link
 * @param link a number in that register, or `REGISTER/NUMBER`
 */
export async function maySeeLinkedRecord(
  context: ReadContext,
  viewer: Viewer,
  sourceRegister: string,
  link: string,
): Promise<boolean> {
  const linkedRegister = context.ruleBook.registers.find((name) => link.startsWith(`${name}/`));
  const { rules } = context.ruleBook.current(linkedRegister ?? sourceRegister);
  if (isPublicRegister(rules)) return true;
  const isVisible = async (): Promise<boolean> => {
    const record = await context.reader.readRecord(
      rules.register,
      link.slice(linkedRegister ? linkedRegister.length + 1 : 0),
    );
    return record !== undefined && isGranted((await readVisibility(context, viewer, record)).grants, "record");
  };
  return isVisible().catch(skipMismatch(false));
}
