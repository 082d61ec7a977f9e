/** `attestry register correct --cancel --whole-import`, and the summary of a set of corrections. */

import { AttestryError } from "@attestry/core";
import type { FiledCorrections, RegisterClient, RegisterRecord } from "@attestry/core/client";
import type { ExitCode } from "../command.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatCount, formatNumber } from "../terminal/progress.ts";

/** The most refused records that the text output lists. */
const maxRecordsShown = 50;

export async function cancelImport(
  client: RegisterClient,
  { register, number, steps }: RegisterRecord,
  application: number,
  request: { readonly reason: string; readonly dryRun: boolean },
  output: Output,
): Promise<ExitCode> {
  const firstEntry = steps[0]?.application;
  if (application !== firstEntry)
    throw new AttestryError("USAGE", `--whole-import takes the first entry of ${number}, which is ${firstEntry}.`);

  const answer = await client.cancelImport(register, number, request);
  output.printJson(answer);

  const { refused } = answer;
  for (const { number, why } of refused.slice(0, maxRecordsShown))
    output.line(`${output.style("red", "✗")} ${sanitize(`${number}: ${why}`)}`);
  if (refused.length > 0) output.line(`${formatCount(refused.length, "record")} refused; --json lists all.`);
  printSet(register, "cancellation", answer, request.dryRun, output);
  return refused.length === 0 ? 0 : 1;
}

export function printSet(
  register: string,
  noun: "cancellation" | "correction",
  { filed, pending, set }: FiledCorrections,
  isDryRun: boolean,
  output: Output,
): void {
  const earlier = pending > 0 ? `, ${formatNumber(pending)} filed earlier` : "";
  output.line(`${formatCount(filed, noun)} ${isDryRun ? "could be filed" : "filed"}${earlier}.`);
  if (set === undefined || isDryRun) return;

  const command = `attestry register approve ${register} ${set} --all --key KEY.pem --dry-run`;
  output.line(sanitize(`Nothing changes until two officials approve. Each approves all with: ${command}`));
}
