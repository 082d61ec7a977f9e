/** `attestry witness add`, `accept` and `remove`: each side takes the other's keys from its address, by a fingerprint. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, parseVerifierKey } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { useProxyFromEnvironment } from "../settings/proxy.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { canPrompt, withPrompts } from "../terminal/prompts.ts";
import {
  acceptedLogsPath,
  fingerprintOf,
  isSamePeer,
  peerNameOf,
  readPeers,
  type WitnessPeer,
  witnessListPath,
  writePeers,
} from "./peer-lists.ts";

interface PairingOptions {
  readonly data?: string;
  readonly fingerprint?: string;
}

export function addPairingCommands(witnessCommand: Command): void {
  function addSubcommand(name: string, summary: string, example: string, run: typeof addWitness): Command {
    const command = witnessCommand
      .command(name)
      .summary(summary)
      .description(`${summary} A running server follows within seconds (docs/trust/witness.md#run-a-witness-server).`)
      .argument("<address>", "the URL of the other side")
      .option("--data <dir>", "your own data folder (default: $ATTESTRY_DATA or ~/.attestry)")
      .option("--json", "print one JSON object");
    addExamplesHelp(command, { [`attestry witness ${name} ${example}`]: summary });
    // The options that `witnessCommand` has too are parsed there.
    const mergeOptions = (subcommandOptions: PairingOptions): PairingOptions => ({
      ...witnessCommand.opts<PairingOptions>(),
      ...subcommandOptions,
    });
    setAction<PairingOptions>(
      command,
      ({ output }, subcommandOptions, address) =>
        run(output, mergeOptions(subcommandOptions), parseAddress(String(address))),
      false,
    );
    return command;
  }
  const fingerprintOption = [
    "--fingerprint <digits>",
    "what the other side's operator told you (default: show it, and ask)",
  ] as const;
  addSubcommand(
    "add",
    "On a server: asks this witness for cosignatures.",
    "https://witness.example.org",
    addWitness,
  ).option(...fingerprintOption);
  addSubcommand(
    "accept",
    "On a witness: cosigns for this server's log.",
    "https://notary.example.gov",
    acceptLog,
  ).option(...fingerprintOption);
  addSubcommand("remove", "On either: undoes add or accept.", "https://witness.example.org", removePeer);
}

const parseAddress = (text: string): string => serverUrl(text.includes("://") ? text : `https://${text}`);

async function addWitness(output: Output, options: PairingOptions, url: string): Promise<ExitCode> {
  const dataDir = dataFolder(options.data);
  const settings = await loadFolderSettings(dataDir);
  if (settings === undefined && !existsSync(join(dataDir, "keys", "log-es256.pem")))
    throw new AttestryError("USAGE", `${dataDir} is not a server's data folder. Name that with --data.`);
  if (settings?.readValue("witnessPolicy") !== undefined)
    throw new AttestryError(
      "USAGE",
      `A policy names the witnesses (${settings.locate("witnessPolicy")}). Add it there.`,
    );
  const peer = { url, verifierKeys: await readWitnessKeys(url) };
  await confirmFingerprint(peer, options, "The witness prints it when it starts.");
  const path = witnessListPath(dataDir);
  await writePeers(path, [...readPeers(path).filter((knownPeer) => !isSamePeer(knownPeer, peer)), peer]);
  const notaryUrl = settings?.readValue("publicUrl") ?? "SERVER_URL";
  return printResult(output, peer, `This server now asks the witness ${peerNameOf(peer)}.`, [
    `Its operator accepts your log, before or after this: attestry witness accept ${notaryUrl}`,
    `Tell them your fingerprint, which this shows: attestry status --data ${quotePath(dataDir)}`,
    `If another organization runs it, say so in the setting runBy: ${peerNameOf(peer)}=ORGANIZATION`,
    "Then publish a new trust file: attestry trust new",
  ]);
}

async function acceptLog(output: Output, options: PairingOptions, url: string): Promise<ExitCode> {
  const dataDir = dataFolder(options.data);
  const folderModule = await import("@attestry/platform/internal/data-folder");
  if (!folderModule.isWitnessFolder(folderModule.dataFolder(dataDir)))
    throw new AttestryError(
      "USAGE",
      `${dataDir} is not a witness's data folder. Start one first: attestry witness --data DIR.`,
    );
  useProxy(url);
  const { verifierKeys } = await createNotaryClient({ url }).status();
  const peer = { url, verifierKeys };
  const origin = requireSingleName(peer);
  await confirmFingerprint(peer, options, "On their machine, attestry status shows it.");
  const path = acceptedLogsPath(dataDir);
  const knownPeers = readPeers(path);
  // Otherwise one notary could take over the name of another, and make the witness refuse that one.
  const conflictingPeer = knownPeers.find(
    (knownPeer) => peerNameOf(knownPeer) === origin && !isSamePeer(knownPeer, peer),
  );
  if (conflictingPeer !== undefined) {
    const message = `The log ${origin} was accepted from ${conflictingPeer.url}, with other keys. If it has moved: attestry witness remove ${conflictingPeer.url}`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  await writePeers(path, [...knownPeers.filter((knownPeer) => !isSamePeer(knownPeer, peer)), peer]);
  return printResult(output, peer, `This witness now cosigns for the log ${origin}.`, [
    "Its operator adds you, before or after this: attestry witness add WITNESS_URL",
  ]);
}

async function removePeer(output: Output, options: PairingOptions, url: string): Promise<ExitCode> {
  const dataDir = dataFolder(options.data);
  const path = [acceptedLogsPath(dataDir)].find(existsSync) ?? witnessListPath(dataDir);
  const knownPeers = readPeers(path);
  const peer = knownPeers.find((knownPeer) => knownPeer.url === url);
  if (peer === undefined)
    throw new AttestryError(
      "NOT_FOUND",
      `${path} has no ${url}. It has: ${knownPeers.map((knownPeer) => knownPeer.url).join(", ") || "none"}.`,
    );
  const settings = await loadFolderSettings(dataDir);
  const configuredUrls = [settings?.readValue("witness") ?? []]
    .flat()
    .map((text) => String(text).replace(/^.*=(?=http)/, ""));
  if (Number(settings?.readValue("quorum") ?? 0) > knownPeers.length - 1 + new Set(configuredUrls).size)
    throw new AttestryError(
      "USAGE",
      `Too few witnesses would be left. First lower ${settings?.locate("quorum")}, and restart.`,
    );
  await writePeers(path, knownPeers.toSpliced(knownPeers.indexOf(peer), 1));
  return printResult(output, peer, `${peerNameOf(peer)} was removed.`, []);
}

function printResult(output: Output, peer: WitnessPeer, result: string, manualSteps: readonly string[]): ExitCode {
  output.printJson({ ...peer, name: peerNameOf(peer), fingerprint: fingerprintOf(peer.verifierKeys) });
  for (const line of [`✓ ${result}`, ...manualSteps]) output.line(sanitize(line));
  return 0;
}

function useProxy(url: string): void {
  const warning = useProxyFromEnvironment([url]);
  if (warning !== undefined) process.stderr.write(`attestry: ${warning}\n`);
}

async function readWitnessKeys(url: string): Promise<string[]> {
  useProxy(url);
  const verifierKeys = await (await import("@attestry/server")).readVerifierKeys(url, AbortSignal.timeout(10_000));
  requireSingleName({ url, verifierKeys });
  return verifierKeys;
}

/** The name that is shown must be that of every key. @throws MALFORMED_KEY */
function requireSingleName({ url, verifierKeys }: WitnessPeer): string {
  const [name, ...others] = new Set(verifierKeys.map((text) => parseVerifierKey(text).name));
  if (name !== undefined && others.length === 0) return name;
  throw new AttestryError("MALFORMED_KEY", `${url} shows no keys, or keys of several names.`);
}

/** @param hint where the other side finds its fingerprint @throws USAGE, VERIFY_SIGNATURE */
async function confirmFingerprint(
  peer: WitnessPeer,
  { fingerprint: expectedFingerprint }: PairingOptions,
  hint: string,
): Promise<void> {
  const actualFingerprint = fingerprintOf(peer.verifierKeys);
  const normalize = (text: string): string => text.toLowerCase().replace(/[\s:-]/g, "");
  if (expectedFingerprint !== undefined) {
    if (!/^[\da-f]{24}$/.test(normalize(expectedFingerprint)))
      throw new AttestryError("USAGE", `--fingerprint takes six groups of four digits and letters. ${hint}`);
    if (normalize(expectedFingerprint) === normalize(actualFingerprint)) return;
    const message = `The keys at ${peer.url} have a different fingerprint, so nothing was changed. Check both with its operator.`;
    throw new AttestryError("VERIFY_SIGNATURE", message);
  }
  const notice = `${peerNameOf(peer)} has the fingerprint ${actualFingerprint}. Compare it with its operator, for example by telephone. ${hint}`;
  if (!canPrompt()) throw new AttestryError("USAGE", `${notice} Then repeat this with --fingerprint.`);
  const answer = await withPrompts((prompt) =>
    prompt(`${sanitize(notice)}\nIs it the same (yes or no)?`, "no", () => {}),
  );
  if (!/^y(es)?$/i.test(answer)) throw new AttestryError("USAGE", "Nothing was changed.");
}
