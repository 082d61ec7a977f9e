/** The files that connect logs and witnesses: a notary's policy, and a witness's lists of logs. */
import { AttestryError, isAttestryError, parseVerifierKey } from "@attestry/core";
import { msPerDay, secondsPerDay } from "@attestry/core/internal/units";
import { groupOf, type ListedLog, parseLogList, satisfies } from "@attestry/core/tlog";
import { defaultWitnessRequestsPerDay } from "@attestry/platform/internal/settings-schema";
import type { ServerOptions, WitnessOption } from "@attestry/server";
import { parseOptionValue, parseWholeNumber, readText, serverUrl } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { readPolicy } from "../trust/read-trust.ts";
import { isSamePeer, readPeers, witnessListPath } from "../witness/peer-lists.ts";

export interface WitnessCliOptions {
  readonly witnessPolicy?: string;
  readonly witness?: readonly string[];
  readonly quorum?: string;
  readonly publicWitness?: readonly string[];
  readonly publicWitnessPerDay?: string;
}

type WitnessSettings = Pick<ServerOptions, "witnessQuorum" | "witnessGroup"> & { witnesses: readonly WitnessOption[] };

/** The witnesses that a quorum counts, and the public ones. @throws USAGE, USAGE_FILE */
export async function readWitnessSettings(options: WitnessCliOptions, dataDir: string): Promise<WitnessSettings> {
  const settings = await readRequiredWitnesses(options, dataDir);
  const { publicWitness = [], publicWitnessPerDay = String(defaultWitnessRequestsPerDay) } = options;
  const perDay = parseWholeNumber(publicWitnessPerDay, "--public-witness-per-day", 1, secondsPerDay);
  const publicWitnesses = parseWitnessOptions(publicWitness, "--public-witness");
  const twice = publicWitnesses.find((witness) => settings.witnesses.some((other) => isSamePeer(witness, other)));
  if (twice !== undefined)
    throw new AttestryError("USAGE", `${twice.url} is both a public witness and a required one. Name it only once.`);
  const intervalMs = Math.ceil(msPerDay / perDay);
  return {
    ...settings,
    witnesses: [...settings.witnesses, ...publicWitnesses.map((witness) => ({ ...witness, intervalMs }))],
  };
}

/** The keys of the witnesses that a folder's settings and its list of witnesses name. @throws USAGE, USAGE_FILE */
export async function readFolderWitnessKeys(dataDir: string): Promise<string[]> {
  const file = await loadFolderSettings(dataDir);
  const names = ["witness", "witnessPolicy", "publicWitness"];
  const options = Object.fromEntries(names.map((name) => [name, file?.readValue(name)]));
  const { witnesses } = await readWitnessSettings(options, dataDir);
  return witnesses.flatMap(({ verifierKeys }) => verifierKeys);
}

/** The witnesses of a policy; or those of `--witness`, and those that were added to the folder. */
async function readRequiredWitnesses(options: WitnessCliOptions, dataDir: string): Promise<WitnessSettings> {
  if (options.witnessPolicy !== undefined) return readPolicySettings(options, options.witnessPolicy);
  const fromOptions = parseWitnessOptions(options.witness ?? [], "--witness");
  const fromFolder = readPeers(witnessListPath(dataDir)).filter(
    (peer) => !fromOptions.some((witness) => isSamePeer(peer, witness)),
  );
  const witnesses = [...fromOptions, ...fromFolder];
  return {
    witnesses,
    ...(options.quorum !== undefined && { witnessQuorum: parseQuorum(options.quorum, witnesses.length) }),
  };
}

/** Parses values of the form `vkey=url`. Keys with the same URL belong to one witness. @throws USAGE */
function parseWitnessOptions(texts: readonly string[], flag: string): WitnessOption[] {
  const pairs = texts.map((text) => {
    // The key's base64 may end in "=", so split at the "=" before the URL.
    const [, vkey = "", url = ""] = /^(.+)=(https?:\/\/.+)$/.exec(text) ?? [];
    if (url === "") throw new AttestryError("USAGE", `${flag} takes VKEY=URL, not "${text}".`);
    return { vkey: parseOptionValue(flag, () => parseVerifierKey(vkey)).text, url: serverUrl(url) };
  });
  return [...Map.groupBy(pairs, ({ url }) => url)].map(([url, keys]) => ({
    url,
    verifierKeys: keys.map(({ vkey }) => vkey),
  }));
}

function parseQuorum(text: string, witnessCount: number): number {
  const quorum = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (quorum >= 1 && quorum <= witnessCount) return quorum;
  throw new AttestryError("USAGE", `--quorum takes a number from 1 to the number of witnesses, ${witnessCount}.`);
}

async function readPolicySettings(options: WitnessCliOptions, path: string): Promise<WitnessSettings> {
  if ((options.witness ?? options.quorum) !== undefined)
    throw new AttestryError(
      "USAGE",
      "--witness-policy sets the witnesses and the quorum, so it cannot be used with --witness or --quorum.",
    );
  const policy = await readPolicy(path, "--witness-policy");
  const witnessesWithUrl = policy.witnesses.filter(({ text }) => policy.urls.has(text));
  if (!satisfies(witnessesWithUrl, groupOf(policy))) {
    const message = `--witness-policy ${path}: too few witnesses have a URL. Add it to their lines: witness NAME VKEY URL`;
    throw new AttestryError("USAGE", message);
  }
  const byUrl = Map.groupBy(
    witnessesWithUrl.map(({ text }) => text),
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
 * @param operatorKeys verifier keys that the operator gave
 * @throws USAGE, USAGE_FILE
 */
export function readLogLists(
  paths: readonly string[],
  operatorKeys: readonly string[],
): { logs: ListedLog[]; skipped: string[] } {
  const keysByOrigin = Map.groupBy(operatorKeys, (vkey) => parseVerifierKey(vkey).name);
  const logs: ListedLog[] = [];
  const skipped: string[] = [];
  for (const path of paths) {
    for (const log of parseOptionValue(`--log-list ${path}`, () => parseLogList(readText(path)))) {
      if (keysByOrigin.get(log.origin)?.includes(log.vkey)) continue;
      const problem = keysByOrigin.has(log.origin) ? "Another key was named for it before." : findKeyProblem(log.vkey);
      if (problem === undefined) {
        keysByOrigin.set(log.origin, [log.vkey]);
        logs.push(log);
      } else skipped.push(`The log ${log.origin} in ${path} is skipped. ${problem}`);
    }
  }
  return { logs, skipped };
}

function findKeyProblem(vkey: string): string | undefined {
  try {
    parseVerifierKey(vkey);
    return undefined;
  } catch (error) {
    if (isAttestryError(error)) return error.message;
    throw error;
  }
}
