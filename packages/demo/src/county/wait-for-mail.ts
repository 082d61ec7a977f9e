/** Reads the mail of the county's people. */
import { waitFor } from "@attestry/core/internal/every";
import type { DemoContext } from "../stage/demo-context.ts";

const timeoutMs = 120_000;

/** @returns the pattern's first group, from the first mail to that address that matches it */
export async function waitForMail(context: DemoContext, address: string, pattern: RegExp): Promise<string> {
  const findMatch = (): string | undefined =>
    context.listMails().flatMap(({ to, text }) => (to.includes(address) && pattern.exec(text)?.[1]) || [])[0];
  await waitFor(async () => findMatch() !== undefined, timeoutMs, 50);
  const match = findMatch();
  if (match === undefined) throw new Error(`The county's email to ${address} has not arrived.`);
  return match;
}
