/**
 * Shows what a command is about to sign or erase, and gets the user's consent. A terminal asks, and a script needs
 * `--expect` or `--yes`. `--dry-run` only shows, and `--expect` binds a later run to what the dry run showed.
 */
import { AttestryError, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { StepDescription } from "@attestry/core/internal/signing";
import type { Hash } from "@attestry/core/register";
import type { Command } from "commander";
import type { ExitCode } from "../command.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { askYesOrNo, isInteractive } from "../terminal/prompts.ts";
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
  /** Whether `--expect` or `--yes` has given consent in advance. Never in a dry run. */
  readonly hasConsent: boolean;
  /** The command's output. Its JSON also has what was `shown`, and in a dry run `expect` and `command`. */
  readonly output: Output;
  /** Names all that the command would sign, before it signs any of it. @throws VERIFY_DIGEST if `--expect` differs */
  bind(hash: Hash): void;
  show(item: ReviewItem): void;
  /** Call it after `show`, and go on only if it is true. False in a dry run. @throws USAGE without consent */
  confirm(): Promise<boolean>;
  /** Ends a dry run with the command that signs. */
  printCommand(): void;
  /** As `printCommand`, for a dry run that has printed no result. @param result what `--json` prints */
  finish(result?: object): ExitCode;
}

export interface ReviewOptions {
  readonly dryRun?: boolean;
  readonly expect?: Hash;
  readonly yes?: boolean;
}

const participles = { sign: "signed", erase: "erased" } as const;

type ReviewedVerb = keyof typeof participles;

export function addReviewOptions(command: Command, verb: ReviewedVerb = "sign"): Command {
  return command
    .option(
      "--dry-run",
      `${verb} nothing; show what would be ${participles[verb]}, and the command that ${verb}s exactly that`,
    )
    .option("--expect <hash>", `${verb} only what --dry-run showed with this hash, without asking`, parseExpectedHash)
    .option("--yes", `${verb} without asking; a script needs this or --expect`);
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
export function createReview(command: Command, output: Output, verb: ReviewedVerb = "sign"): Review {
  const { dryRun: isDryRun = false, expect, yes = false } = command.opts<ReviewOptions>();
  const hasConsent = !isDryRun && (yes || expect !== undefined);
  const print = (text: string): void => output.line(sanitize(text));
  const repeatWith = (added: readonly string[]): string =>
    repeatCommand(command, { omitted: ["expect", "yes"], added });
  const shown: ReviewItem[] = [];
  let next: { readonly expect: Hash; readonly command: string } | undefined;
  let isConfirmed = hasConsent;
  const review: Review = {
    isDryRun,
    hasConsent,
    output: {
      ...output,
      printJson: (value) => output.printJson({ ...(value as object), ...(shown.length > 0 && { shown }), ...next }),
    },
    bind(hash) {
      if (expect !== undefined && expect !== hash)
        throw new AttestryError(
          "VERIFY_DIGEST",
          `This is not what the dry run showed, so nothing was ${participles[verb]}. Read it again: ${repeatWith(["--dry-run"])}`,
        );
      if (isDryRun) next = { expect: hash, command: repeatWith(["--expect", hash]) };
    },
    show({ action, title, changes, details, notes = [] }) {
      shown.push({ action, title, changes, details, notes });
      print(`You ${isConfirmed ? "" : "would "}${action}: ${title}`);
      for (const line of [...changes, ...details]) print(`  ${line}`);
      if (notes.length > 0) print("The server adds this, which is not signed:");
      for (const line of notes) print(`  | ${line}`);
    },
    async confirm() {
      if (isDryRun || hasConsent) return hasConsent;

      const outcome = `Nothing was ${participles[verb]}.`;
      if (!isInteractive(output))
        throw new AttestryError(
          "USAGE",
          `${outcome} A script needs --yes, or the --expect that this prints: ${repeatWith(["--dry-run"])}`,
        );
      isConfirmed = await askYesOrNo(`Do you want to ${verb} this?`);
      if (!isConfirmed) throw new AttestryError("USAGE", outcome);
      return true;
    },
    printCommand() {
      if (next !== undefined) output.line(`To ${verb} exactly this, run:\n  ${next.command}`);
    },
    finish(result) {
      review.output.printJson(result);
      review.printCommand();
      return 0;
    },
  };
  return review;
}
