/** Names a register's record from signed data, so also offline and for another office's. Loaded only for such records. */
import { parseProofFile, type Report } from "@attestry/core";
import { humanizeName, readHistory } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import type { VerifyResult } from "./verify-messages.ts";

export function nameRegisterRecord(
  { statement, issuedBy, checks }: Report,
  proof: Uint8Array | undefined,
): Pick<VerifyResult, "record" | "registerTitle"> {
  // Only the notary's own entries are a register's: anybody can write such a subject.
  const [, register, number] =
    (issuedBy?.role === "notary" && /^register:([^/]+)\/(.+)$/s.exec(statement?.subject ?? "")) || [];
  // This check proves each rule file of the history.
  const isExtract = checks.some(({ name, status }) => name === "register" && status === "pass");
  const history = isExtract && proof ? parseProofFile(proof).evidence.history : undefined;
  const rules = history && readHistory(history).rules.at(-1);
  return {
    record: register && `${number} (${humanizeName(register)})`,
    registerTitle: rules && parseRules(rules.text).title,
  };
}
