/** The rule that a run of `attestry verify` prints a check mark only if it exits with 0. */
import type { ExitCode } from "../command.ts";
import type { Output } from "../terminal/output.ts";

export interface HeldOutput extends Output {
  /** Says that the run cannot exit with 0 anymore, so that its text need not wait. */
  markFailed(): void;
}

/** A check mark that begins a line, after any indentation and color codes. One in a file name is left alone. */
const checkMarkPattern = /^((?: |\p{Cc}\[\d+m)*)✓/gmu;

/**
 * Holds back the run's text until the run has failed or ended. A failed run prints a dot in place of each check mark.
 * Notes wait too, because a warning belongs to the verdict above it. JSON never waits.
 */
export async function withCheckMarkRule(
  output: Output,
  run: (output: HeldOutput) => Promise<ExitCode>,
): Promise<ExitCode> {
  const held: (readonly [kind: "line" | "note", text: string])[] = [];
  let hasFailed = false;

  const flush = (): void => {
    for (const [kind, text] of held.splice(0)) output[kind](hasFailed ? text.replace(checkMarkPattern, "$1·") : text);
  };
  const write = (kind: "line" | "note", text: string): void => {
    held.push([kind, text]);
    if (hasFailed || output.json) flush();
  };
  const markFailed = (): void => {
    hasFailed = true;
    flush();
  };

  let exitCode: ExitCode | undefined;
  try {
    exitCode = await run({
      ...output,
      line: (text = "") => write("line", text),
      note: (text) => write("note", text),
      markFailed,
    });
    return exitCode;
  } finally {
    if (exitCode === 0) flush();
    else markFailed();
  }
}
