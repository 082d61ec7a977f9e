/** `attestry witness add`, `accept` and `remove`: each side takes the other's keys from its address, by a fingerprint. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, parseVerifierKey } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import type { Command } from "commander";
import { action, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { openFolderSettings } from "../settings/folder.ts";
import { useProxyFromEnvironment } from "../settings/proxy.ts";
import { dataFolder, serverUrl } from "../settings/settings.ts";
import { type Output, plain, quoted } from "../terminal/output.ts";
import { canAsk, withQuestions } from "../terminal/questions.ts";
import {
  fingerprintOf,
  isSameParty,
  logsFile,
  nameOf,
  type Party,
  readParties,
  witnessesFile,
  writeParties,
} from "./lists.ts";

interface Options {
  readonly data?: string;
  readonly fingerprint?: string;
}

export function addPairingCommands(witness: Command): void {
  function add(name: string, summary: string, example: string, body: typeof addWitness): Command {
    const command = witness
      .command(name)
      .summary(summary)
      .description(`${summary} A running server follows within seconds (docs/witness.md).`)
      .argument("<address>", "the address of the other side")
      .option("--data <dir>", "your own data folder (default: $ATTESTRY_DATA or ~/.attestry)")
      .option("--json", "print one JSON object")
      .addHelpText("after", examples([`attestry witness ${name} ${example}`, summary]));
    // The options that `witness` has too are parsed there.
    const merged = (own: Options): Options => ({ ...witness.opts<Options>(), ...own });
    action<Options>(
      command,
      ({ output }, own, address) => body(output, merged(own), addressOf(String(address))),
      false,
    );
    return command;
  }
  const fingerprint = [
    "--fingerprint <digits>",
    "what the other side's operator told you (default: show it, and ask)",
  ] as const;
  add("add", "On a notary: asks this witness for cosignatures.", "https://witness.example.org", addWitness).option(
    ...fingerprint,
  );
  add("accept", "On a witness: cosigns for this notary's log.", "https://notary.example.gov", acceptLog).option(
    ...fingerprint,
  );
  add("remove", "On either: undoes add or accept.", "https://witness.example.org", remove);
}

const addressOf = (text: string): string => serverUrl(text.includes("://") ? text : `https://${text}`);

async function addWitness(output: Output, options: Options, url: string): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const settings = await openFolderSettings(data);
  if (settings === undefined && !existsSync(join(data, "keys", "log-es256.pem")))
    throw new AttestryError("USAGE", `${data} is not a notary's data folder. Name that with --data.`);
  if (settings?.value("witnessPolicy") !== undefined)
    throw new AttestryError(
      "USAGE",
      `A policy names the witnesses (${settings.where("witnessPolicy")}). Add it there.`,
    );
  const party = { url, verifierKeys: await readWitnessKeys(url) };
  await confirm(party, options, "The witness prints it when it starts.");
  const path = witnessesFile(data);
  await writeParties(path, [...readParties(path).filter((one) => !isSameParty(one, party)), party]);
  const own = settings?.value("publicUrl") ?? "NOTARY_ADDRESS";
  return done(output, party, `This notary now asks the witness ${nameOf(party)}.`, [
    `Its operator accepts your log, before or after this: attestry witness accept ${own}`,
    `Tell them your fingerprint, which this shows: attestry status --data ${quoted(data)}`,
    "Then publish a new trust file: attestry trust new",
  ]);
}

async function acceptLog(output: Output, options: Options, url: string): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const folders = await import("@attestry/server/folder");
  if (!folders.isWitnessFolder(folders.dataFolder(data)))
    throw new AttestryError(
      "USAGE",
      `${data} is not a witness's data folder. Start one first: attestry witness --data DIR.`,
    );
  useProxy(url);
  const { verifierKeys } = await createNotaryClient({ url }).status();
  const party = { url, verifierKeys };
  const origin = onlyName(party);
  await confirm(party, options, "On their machine, attestry status shows it.");
  const path = logsFile(data);
  const known = readParties(path);
  // Otherwise one notary could take over the name of another, and make the witness refuse that one.
  const other = known.find((one) => nameOf(one) === origin && !isSameParty(one, party));
  if (other !== undefined) {
    const message = `The log ${origin} was accepted from ${other.url}, with other keys. If it has moved: attestry witness remove ${other.url}`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  await writeParties(path, [...known.filter((one) => !isSameParty(one, party)), party]);
  return done(output, party, `This witness now cosigns for the log ${origin}.`, [
    "Its operator adds you, before or after this: attestry witness add WITNESS_ADDRESS",
  ]);
}

async function remove(output: Output, options: Options, url: string): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const path = [logsFile(data)].find(existsSync) ?? witnessesFile(data);
  const known = readParties(path);
  const party = known.find((one) => one.url === url);
  if (party === undefined)
    throw new AttestryError(
      "NOT_FOUND",
      `${path} has no ${url}. It has: ${known.map((one) => one.url).join(", ") || "none"}.`,
    );
  const settings = await openFolderSettings(data);
  const named = [settings?.value("witness") ?? []].flat().map((text) => String(text).replace(/^.*=(?=http)/, ""));
  if (Number(settings?.value("quorum") ?? 0) > known.length - 1 + new Set(named).size)
    throw new AttestryError(
      "USAGE",
      `Too few witnesses would be left. First lower ${settings?.where("quorum")}, and restart.`,
    );
  await writeParties(path, known.toSpliced(known.indexOf(party), 1));
  return done(output, party, `${nameOf(party)} was removed.`, []);
}

function done(output: Output, party: Party, result: string, next: readonly string[]): ExitCode {
  output.value({ ...party, name: nameOf(party), fingerprint: fingerprintOf(party.verifierKeys) });
  for (const line of [`✓ ${result}`, ...next]) output.line(plain(line));
  return 0;
}

function useProxy(url: string): void {
  const warning = useProxyFromEnvironment([url]);
  if (warning !== undefined) process.stderr.write(`attestry: ${warning}\n`);
}

async function readWitnessKeys(url: string): Promise<string[]> {
  useProxy(url);
  const verifierKeys = await (await import("@attestry/server")).readVerifierKeys(url, AbortSignal.timeout(10_000));
  onlyName({ url, verifierKeys });
  return verifierKeys;
}

/** The name that is shown must be that of every key. @throws MALFORMED_KEY */
function onlyName({ url, verifierKeys }: Party): string {
  const [name, ...others] = new Set(verifierKeys.map((text) => parseVerifierKey(text).name));
  if (name !== undefined && others.length === 0) return name;
  throw new AttestryError("MALFORMED_KEY", `${url} shows no keys, or keys of several names.`);
}

/** @param hint where the other side finds its fingerprint @throws USAGE, VERIFY_SIGNATURE */
async function confirm(party: Party, { fingerprint: given }: Options, hint: string): Promise<void> {
  const shown = fingerprintOf(party.verifierKeys);
  const digits = (text: string): string => text.toLowerCase().replace(/[\s:-]/g, "");
  if (given !== undefined) {
    if (!/^[\da-f]{24}$/.test(digits(given)))
      throw new AttestryError("USAGE", `--fingerprint takes six groups of four digits and letters. ${hint}`);
    if (digits(given) === digits(shown)) return;
    const message = `The keys at ${party.url} have another fingerprint, so nothing was changed. Check both with its operator.`;
    throw new AttestryError("VERIFY_SIGNATURE", message);
  }
  const found = `${nameOf(party)} has the fingerprint ${shown}. Compare it with its operator, for example by telephone. ${hint}`;
  if (!canAsk()) throw new AttestryError("USAGE", `${found} Then repeat this with --fingerprint.`);
  const answer = await withQuestions((ask) => ask(`${plain(found)}\nIs it the same (yes or no)?`, "no", () => {}));
  if (!/^y(es)?$/i.test(answer)) throw new AttestryError("USAGE", "Nothing was changed.");
}
