/** For test helpers that run any command line as a script would. */

const askingCommand = /^register (apply|approve|erase|identify|object|order|refuse|rules|withdraw) /;

/** Adds `--yes` to a command that would ask for consent, unless the line has `--dry-run` or `--expect`. */
export function withYes(args: readonly string[]): readonly string[] {
  const wouldAsk = askingCommand.test(args.join(" ")) && !args.includes("--dry-run") && !args.includes("--expect");
  return wouldAsk ? args.toSpliced(2, 0, "--yes") : args;
}
