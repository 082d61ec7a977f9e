/** Holds each rule file against the one before: whoever runs the notary changes neither the rules nor who is in office alone. */
import { isAttestryError } from "@attestry/core";
import { checkAmendment, parseRules } from "@attestry/core/register";
import type { Finding } from "../../log/audit/finding.ts";
import type { RegisterStore } from "../store.ts";

export async function* auditAmendments(
  store: Pick<RegisterStore, "listRules">,
  registers: Iterable<string>,
): AsyncGenerator<Finding, void> {
  for (const register of registers) {
    const files = (await store.listRules()).filter((file) => file.register === register);
    for (const [at, { text, entry }] of files.entries()) {
      const before = files[at - 1];
      if (before === undefined) continue;
      try {
        await checkAmendment(parseRules(before.text), parseRules(text));
      } catch (error) {
        if (!isAttestryError(error)) throw error;
        const message = `The rules of the register "${register}" were changed against themselves: ${error.message}`;
        yield { record: "step", problem: "signature", at: { register, entry }, message };
      }
    }
  }
}
