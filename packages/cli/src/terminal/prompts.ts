/** Prompts on the terminal for values that the options do not give. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { type Output, sanitize } from "./output.ts";

export const canPrompt = (): boolean => process.stdin.isTTY === true && process.stderr.isTTY === true;

/** Whether a person sees the output, and can answer a question about it. */
export const isInteractive = (output: Output): boolean => canPrompt() && process.stdout.isTTY === true && !output.json;

/** Prompts until `check` stops throwing. An empty line gives `defaultAnswer`. @throws USAGE at the end of the input */
export type Prompt = (question: string, defaultAnswer: string, check: (answer: string) => unknown) => Promise<string>;

export async function withPrompts<T>(run: (prompt: Prompt) => Promise<T>): Promise<T> {
  // Imported on demand, since most commands ask nothing.
  const { createInterface } = process.getBuiltinModule("node:readline");
  const terminal = createInterface({ input: process.stdin, terminal: false });
  const lines = terminal[Symbol.asyncIterator]();
  const prompt: Prompt = async (question, defaultAnswer, check) => {
    process.stderr.write(defaultAnswer === "" ? `${question} ` : `${question} [${defaultAnswer}] `);
    const line = await lines.next();
    if (line.done === true) throw new AttestryError("USAGE", "A question was not answered. Nothing was created.");
    const answer = line.value.trim() || defaultAnswer;
    try {
      check(answer);
      return answer;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      process.stderr.write(`${sanitize(error.message)}\n`);
      return prompt(question, defaultAnswer, check);
    }
  };
  return run(prompt).finally(() => terminal.close());
}

function parseYesOrNo(answer: string): boolean {
  if (!/^(y|yes|n|no)$/i.test(answer)) throw new AttestryError("USAGE", "Answer yes or no.");
  return /^y/i.test(answer);
}

export async function askYesOrNo(question: string): Promise<boolean> {
  return parseYesOrNo(await withPrompts((prompt) => prompt(`${sanitize(question)} (yes or no)`, "", parseYesOrNo)));
}
