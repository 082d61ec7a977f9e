/** A register's title from signed data, so that it is known offline and for another office's extract. */
import { parseProofFile } from "@attestry/core";
import { readHistory } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";

/** @param proof of an extract whose check `register` has passed, which proves each rule file of its history */
export function readRegisterTitle(proof: Uint8Array): string | undefined {
  const { history } = parseProofFile(proof).evidence;
  const rules = history && readHistory(history).rules.at(-1);
  return rules && parseRules(rules.text).title;
}
