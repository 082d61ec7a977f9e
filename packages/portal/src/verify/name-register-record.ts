/** Names a register's record from signed data, so also offline and for another office's. Loaded only for such records. */
import { isAttestryError, parseProofFile, type Report } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { humanizeName, parseProfile, readHistory } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import type { VerifyResult } from "./verify-messages.ts";

type Office = Parameters<typeof createRegisterClient>[0];

/** @param office the server that keeps the record, if it can be asked. Only it has the register's Spanish title */
export async function nameRegisterRecord(
  { statement, issuedBy, checks }: Report,
  proof: Uint8Array | undefined,
  office: Office | undefined,
): Promise<Pick<VerifyResult, "record" | "registerTitle" | "inSpanish">> {
  // Only the notary's own entries are a register's: anybody can write such a subject.
  const [, register, number] =
    (issuedBy?.role === "notary" && /^register:([^/]+)\/(.+)$/s.exec(statement?.subject ?? "")) || [];
  // This check proves each rule file of the history.
  const isExtract = checks.some(({ name, status }) => name === "register" && status === "pass");
  const history = isExtract && proof ? parseProofFile(proof).evidence.history : undefined;
  const rules = history && readHistory(history).rules.at(-1);
  const spanishTitle = office && register && number && (await fetchSpanishTitle(office, register));
  return {
    ...(spanishTitle && { inSpanish: { record: `${number} (${spanishTitle})`, registerTitle: spanishTitle } }),
    record: register && `${number} (${humanizeName(register)})`,
    registerTitle: rules && parseRules(rules.text).title,
  };
}

/** Undefined if the profile has none, or cannot be had. The page then shows the title that the rules give. */
function fetchSpanishTitle(office: Office, register: string): Promise<string | undefined> {
  return createRegisterClient(office)
    .profile(register)
    .then(({ text }) => parseProfile(text).title?.es)
    .catch(fallbackIf(isAttestryError, undefined));
}
