/** The files that connect logs and witnesses: a notary's policy, and a witness's lists of logs. */
import { AttestryError, isAttestryError, parseVerifierKey } from "@attestry/core";
import { groupOf, type ListedLog, parseLogList, satisfies } from "@attestry/core/tlog";
import type { ServerOptions } from "@attestry/server";
import { optionValue, readText, serverUrl } from "../settings/settings.ts";
import { readPolicy } from "../trust/read.ts";

interface Options {
  readonly witnessPolicy?: string;
  readonly witness?: readonly string[];
  readonly quorum?: string;
}

/** The notary's settings from `--witness-policy`; empty without that option. @throws USAGE, USAGE_FILE */
export async function policySettings(
  options: Options,
): Promise<Pick<ServerOptions, "witnesses" | "witnessQuorum" | "witnessGroup">> {
  const { witnessPolicy: path } = options;
  if (path === undefined) return {};
  if ((options.witness ?? options.quorum) !== undefined)
    throw new AttestryError(
      "USAGE",
      "--witness-policy names witnesses and quorum, so it excludes --witness and --quorum.",
    );
  const policy = await readPolicy(path, "--witness-policy");
  const asked = policy.witnesses.filter(({ text }) => policy.urls.has(text));
  if (!satisfies(asked, groupOf(policy))) {
    const message = `--witness-policy ${path}: too few witnesses have an address. Add it to their lines: witness NAME VKEY URL`;
    throw new AttestryError("USAGE", message);
  }
  const byUrl = Map.groupBy(
    asked.map(({ text }) => text),
    (key) => serverUrl(policy.urls.get(key)),
  );
  const witnesses = [...byUrl].map(([url, verifierKeys]) => ({ url, verifierKeys }));
  return {
    witnesses,
    witnessQuorum: Math.min(Math.max(policy.quorum, 1), witnesses.length),
    witnessGroup: policy.witnessGroup,
  };
}

/**
 * Reads the logs that the lists name. The first key given for an origin wins, so that one list cannot add a key to a
 * log from another list.
 * @param named verifier keys that the operator gave
 * @throws USAGE, USAGE_FILE
 */
export function readLogLists(
  paths: readonly string[],
  named: readonly string[],
): { logs: ListedLog[]; skipped: string[] } {
  const known = Map.groupBy(named, (vkey) => parseVerifierKey(vkey).name);
  const logs: ListedLog[] = [];
  const skipped: string[] = [];
  for (const path of paths) {
    for (const log of optionValue(`--log-list ${path}`, () => parseLogList(readText(path)))) {
      if (known.get(log.origin)?.includes(log.vkey)) continue;
      const problem = known.has(log.origin) ? "Another key was named for it before." : problemOf(log.vkey);
      if (problem === undefined) {
        known.set(log.origin, [log.vkey]);
        logs.push(log);
      } else skipped.push(`The log ${log.origin} in ${path} is skipped. ${problem}`);
    }
  }
  return { logs, skipped };
}

function problemOf(vkey: string): string | undefined {
  try {
    parseVerifierKey(vkey);
    return undefined;
  } catch (error) {
    if (isAttestryError(error)) return error.message;
    throw error;
  }
}
