/** Shows what a command is about to sign. `--dry-run` stops there, and `--expect` binds a later run to what it showed. */
import { AttestryError, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { StepDescription } from "@attestry/core/internal/signing";
import type { Hash } from "@attestry/core/register";
import type { Command } from "commander";
import type { ExitCode } from "../command.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { repeatCommand } from "../terminal/repeat-command.ts";

/** One thing to sign. */
export interface ReviewItem extends StepDescription {
  /** What the signer does, such as "approve application 18". */
  readonly action: string;
  /** What is only the notary's word, such as a present holder's name. */
  readonly notes?: readonly string[];
}

export interface Review {
  readonly isDryRun: boolean;
  /** The command's output. Its JSON also has what was `shown`, and in a dry run `expect` and `command`. */
  readonly output: Output;
  /** Names all that the command would sign, before it signs any of it. @throws VERIFY_DIGEST if `--expect` differs */
  bind(hash: Hash): void;
  show(item: ReviewItem): void;
  /** Ends a dry run with the command that signs. */
  printCommand(): void;
  /** As `printCommand`, for a dry run that has printed no result. @param result what `--json` prints */
  finish(result?: object): ExitCode;
}

export function addReviewOptions(command: Command): Command {
  return command
    .option("--dry-run", "sign nothing; show what would be signed, and the command that signs exactly that")
    .option("--expect <hash>", "sign only what --dry-run showed with this hash", parseExpectedHash);
}

function parseExpectedHash(text: string): Hash {
  if (/^[0-9a-f]{64}$/i.test(text)) return text.toLowerCase();
  throw new AttestryError("USAGE", "--expect takes all 64 digits of the hash that --dry-run prints.");
}

/** One hash for several things that a command signs. */
export function combineHashes(parts: readonly string[]): Hash {
  return encodeHex(sha256(encodeUtf8(JSON.stringify(parts))));
}

/** @param command has the options of `addReviewOptions` */
export function createReview(command: Command, output: Output): Review {
  const { dryRun: isDryRun = false, expect } = command.opts<{ dryRun?: boolean; expect?: Hash }>();
  const print = (text: string): void => output.line(sanitize(text));
  const repeatWith = (added: readonly string[]): string => repeatCommand(command, { omitted: ["expect"], added });
  const shown: ReviewItem[] = [];
  let next: { readonly expect: Hash; readonly command: string } | undefined;
  const review: Review = {
    isDryRun,
    output: {
      ...output,
      printJson: (value) => output.printJson({ ...(value as object), ...(shown.length > 0 && { shown }), ...next }),
    },
    bind(hash) {
      if (expect !== undefined && expect !== hash)
        throw new AttestryError(
          "VERIFY_DIGEST",
          `This is not what the dry run showed, so nothing was signed. Read it again: ${repeatWith(["--dry-run"])}`,
        );
      if (isDryRun) next = { expect: hash, command: repeatWith(["--expect", hash]) };
    },
    show({ action, title, changes, details, notes = [] }) {
      shown.push({ action, title, changes, details, notes });
      print(`You ${isDryRun ? "would " : ""}${action}: ${title}`);
      for (const line of [...changes, ...details]) print(`  ${line}`);
      if (notes.length > 0) print("The server adds this, which is not signed:");
      for (const line of notes) print(`  | ${line}`);
    },
    printCommand() {
      if (next !== undefined) output.line(`To sign exactly this, run:\n  ${next.command}`);
    },
    finish(result) {
      review.output.printJson(result);
      review.printCommand();
      return 0;
    },
  };
  return review;
}
