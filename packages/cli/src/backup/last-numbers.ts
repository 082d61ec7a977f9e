/** The part of `attestry reopen` that asks for each register's last number. */
import { AttestryError } from "@attestry/core";
import type { LastNumber, LastNumberQuestion } from "@attestry/core/client";

/** @param text `REGISTER=NUMBER` @throws USAGE */
export function parseLastNumberOption(text: string): LastNumber {
  const [, register, lastNumber] = /^\s*([^=\s]+)\s*=\s*(\S.*)$/.exec(text) ?? [];
  if (register !== undefined && lastNumber !== undefined) return { register, lastNumber };
  throw new AttestryError("USAGE", "--last-number takes a register and its number, like instruments=2026-000057.");
}

export function* describeLastNumbers(questions: readonly LastNumberQuestion[]): Generator<string> {
  if (questions.length === 0) return;
  yield "Last numbers (--last-number REGISTER=NUMBER). Without one, a register skips ahead so that no number is issued twice:";
  for (const { register, kind, known = "none", next, isAnswered } of questions)
    yield isAnswered
      ? `  ${register}: the last ${kind} was given. It continues with ${next}.`
      : `  ${register}: the last known ${kind} is ${known}. It skips to about ${next}.`;
}
