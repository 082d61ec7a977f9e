/** The rule that a run over several files prints a check mark only if it exits with 0. */
import type { Output } from "./output.ts";
import { clearProgressLine } from "./progress.ts";

export interface HeldOutput extends Output {
  /** Says that the run cannot exit with 0 anymore, so that its text need not wait. */
  markFailed(): void;
}

/** A check mark that begins a line, after any indentation and color codes. One in a file name is left alone. */
const checkMarkPattern = /^((?: |\p{Cc}\[\d+m)*)✓/gmu;

/**
 * Holds back the run's text from its first check mark until the run has failed or ended. A failed run prints a dot in
 * place of each check mark. Notes wait too, because a warning belongs to the line above it. JSON never waits.
 */
export async function withCheckMarkRule<ExitCode extends number>(
  output: Output,
  run: (output: HeldOutput) => Promise<ExitCode>,
): Promise<ExitCode> {
  const held: (readonly [kind: "line" | "note", text: string])[] = [];
  let hasFailed = false;

  const flush = (): void => {
    clearProgressLine();
    for (const [kind, text] of held.splice(0)) output[kind](hasFailed ? text.replace(checkMarkPattern, "$1·") : text);
  };
  const write = (kind: "line" | "note", text: string): void => {
    const mustWait = !hasFailed && !output.json && (held.length > 0 || text.includes("✓"));
    held.push([kind, text]);
    if (!mustWait) flush();
  };
  const markFailed = (): void => {
    hasFailed = true;
    flush();
  };

  // Ctrl-C and uncaught errors end the process without running the `finally` block.
  process.once("exit", markFailed);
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
    process.off("exit", markFailed);
    if (exitCode === 0) flush();
    else markFailed();
  }
}
