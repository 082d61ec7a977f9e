/** Warns of answers from a notary that may lack entries of its log. */
import type { HttpOptions } from "@attestry/core/client";
import { program } from "../command.ts";
import { type Output, plain } from "../terminal/output.ts";
import { serverUrl } from "./settings.ts";

const warned = new WeakSet<Output>();
const warning = (reason: string): string => `This may be out of date. ${plain(reason)}`;

/** For the client of a command that prints what the notary says. It warns once, on standard error, also beside JSON. */
export function notaryAt(server: string | undefined): Pick<HttpOptions, "url" | "onBehind"> {
  function onBehind(reason: string): void {
    if (!warned.has(program.output)) process.stderr.write(`attestry: ${warning(reason)}\n`);
    warned.add(program.output);
  }
  return { url: serverUrl(server), onBehind };
}

/** Puts the warning into the answer itself, which may be saved. A terminal gets it only once. */
export function warnIfBehind({ behind }: { readonly behind?: string }, output: Output): void {
  if (behind !== undefined && !(warned.has(output) && process.stdout.isTTY))
    output.line(output.style("yellow", warning(behind)));
}
