/** Tells a notary's own proofs from another's, for commands that may have nothing to register, and so need no notary. */
import { isAttestryError } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { type Output, sanitize } from "../terminal/output.ts";
import { listLogOrigins } from "./proof-status.ts";

/** The returned function answers as `listLogOrigins`. It asks only once, and prints a note if it gets no answer. */
export function askLogOriginsOnce(url: string, output: Output): () => Promise<readonly string[] | undefined> {
  async function ask(): Promise<readonly string[] | undefined> {
    try {
      return listLogOrigins(await createNotaryClient({ url }).status());
    } catch (error) {
      if (!isAttestryError(error) || !error.facts.retry) throw error;
      output.note(
        `${sanitize(url)} does not answer, so existing proofs count without a check of which server made them.`,
      );
      return undefined;
    }
  }
  let answer: ReturnType<typeof ask> | undefined;
  return () => (answer ??= ask());
}
