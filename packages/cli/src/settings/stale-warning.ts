/** Warns of answers from a notary that may lack entries of its log. */
import type { HttpOptions } from "@attestry/core/client";
import { type Output, sanitize } from "../terminal/output.ts";
import { program } from "../terminal/program-output.ts";
import { serverUrl } from "./cli-settings.ts";

const warnedOutputs = new WeakSet<Output>();
const formatWarning = (reason: string): string => `This may be out of date. ${sanitize(reason)}`;

/**
 * Client options for commands that print a notary's answers. If the notary is behind, the client warns once on standard
 * error, even with `--json`.
 */
export function notaryClientOptions(
  server: string | undefined,
): Pick<HttpOptions, "url" | "onBehind" | "checkVersion"> {
  function onBehind(reason: string): void {
    if (!warnedOutputs.has(program.output)) process.stderr.write(`attestry: ${formatWarning(reason)}\n`);
    warnedOutputs.add(program.output);
  }
  return { url: serverUrl(server), onBehind, checkVersion: true };
}

/**
 * If the answer says that the notary is behind, prints a warning in the command's output, which may be saved to a file.
 * This is skipped if the output goes to a terminal and the warning was already shown on standard error.
 */
export function warnIfBehind({ behind }: { readonly behind?: string }, output: Output): void {
  if (behind !== undefined && !(warnedOutputs.has(output) && process.stdout.isTTY))
    output.line(output.style("yellow", formatWarning(behind)));
}
