/** What `attestry status` shows about guards. */

import type { TokenOptions } from "@attestry/cli/internal/commands";
import type { StatusContext, StatusPart } from "@attestry/cli/internal/extension";
import { isAttestryError } from "@attestry/core";
import { createGuardClient, type GuardState } from "@attestry/core/client";
import { formatGuardLines } from "./format-guard-status.ts";

export async function readStatusPart({ url, tokenOptions, status, style }: StatusContext): Promise<StatusPart> {
  if (!status.guardAlarm) return { json: {}, lines: [] };

  const guards = tokenOptions.token === undefined ? undefined : await fetchAlarmedGuards(url, tokenOptions);
  if (guards === "unknown")
    return { json: {}, lines: [style(["red", "bold"], "A guard may have raised an alarm. The repair will show it.")] };

  const heading = style(["red", "bold"], "A guard has raised an alarm.");
  const details = guards?.flatMap(formatGuardLines) ?? [
    "Registrars, auditors and administrators can see the details: --token-file FILE.",
  ];
  return {
    json: { guards },
    lines: [
      `${heading} An officer must investigate, and then run attestry guard acknowledge.`,
      ...details.map((line) => `  ${line}`),
    ],
  };
}

/** The guards that have open alarms; undefined if the token is not allowed to list guards. */
async function fetchAlarmedGuards(
  url: string,
  tokenOptions: TokenOptions,
): Promise<GuardState[] | "unknown" | undefined> {
  try {
    return (await createGuardClient({ url, ...tokenOptions }).list()).filter(({ openAlarms }) => openAlarms > 0);
  } catch (error) {
    if (isAttestryError(error) && ["POLICY_UNAUTHORISED", "POLICY_FORBIDDEN"].includes(error.code)) return undefined;
    if (isAttestryError(error) && error.code === "UNAVAILABLE_MISMATCH") return "unknown";
    throw error;
  }
}
