/**
 * `attestry key accept`: trusts a log's new keys that its operator has confirmed, for cases in which the old keys
 * cannot vouch for them.
 */
import {
  AttestryError,
  encodeUtf8,
  generationsOf,
  type KeyHistory,
  keysFingerprint,
  namesKeys,
  parseTrustFile,
  trustFileLogs,
  withEnd,
} from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { dataFolder, readText, serverUrl } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { sanitize } from "../terminal/output.ts";

const flags = {
  ...serverFlag,
  "--trust <file>": "update this trust file instead of the pinned keys",
  "--data <dir>": "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

export function configureAccept(command: Command): void {
  command
    .summary("Trusts a log's new keys, by their fingerprint.")
    .description(
      "Trusts the keys that a server shows, if they have this fingerprint, and notes which earlier keys were replaced or " +
        "stolen. Get the fingerprint from the log's operator, and not from the server: a thief can run one too.",
    )
    .argument("<fingerprint>", "64 hexadecimal digits, as attestry key replace log printed them");
  addOptions(command, flags);
  addExamplesHelp(command, { "attestry key accept 3f9a… --trust trust.json": "updates a trust file" });
  setAction(command, acceptKeys);
}

async function acceptKeys({ output }: CommandContext, options: Options, input: string): Promise<ExitCode> {
  const fingerprint = input.replace(/[\s:-]/g, "").toLowerCase();
  if (!/^[0-9a-f]{64}$/.test(fingerprint))
    throw new AttestryError("USAGE", "A fingerprint has 64 hexadecimal digits. Ask the log's operator for it.");
  const url = serverUrl(options.server);
  const { createNotaryClient } = await import("@attestry/core/client");
  const status = await createNotaryClient({ url }).status();
  if (keysFingerprint(status) !== fingerprint) {
    const message = `The keys of the server at ${url} do not have this fingerprint, so nothing was changed. Check both with the log's operator.`;
    throw new AttestryError("VERIFY_UNTRUSTED", message);
  }
  const path =
    options.trust === undefined ? pinKeys(status, dataFolder(options.data)) : addToTrustFile(options.trust, status);
  output.printJson({ origin: status.origin, path });
  output.line(sanitize(`${path} now has the current keys of the log ${status.origin}.`));
  return 0;
}

function pinKeys(keys: KeyHistory, data: string): string {
  const pins = loadPinStore(data);
  pins.replace(keys, "the log's operator, by their fingerprint");
  return pins.path;
}

/**
 * Adds the keys to a trust file, except those older than the file's. Existing entries stay, and their limits
 * (`lastSize`, `stolenSince`) can only get stricter.
 */
function addToTrustFile(path: string, keys: KeyHistory): string {
  const text = readText(path);
  const { logs } = parseTrustFile(text);
  const file = JSON.parse(text) as { logs?: object[] };
  const generations = generationsOf(keys);
  const generationIndexes = logs.map((log) =>
    log.origin === keys.origin ? generations.findIndex((generation) => namesKeys(log, generation)) : -1,
  );
  const existingLogs = logs.map((log, index) => {
    const { lastSize, stolenSince } = withEnd(log, generations[generationIndexes[index] ?? -1]);
    return {
      ...file.logs?.[index],
      lastSize,
      stolenSince: stolenSince === undefined ? undefined : new Date(stolenSince * 1000),
    };
  });
  const newLogs = trustFileLogs(keys).slice(Math.max(-1, ...generationIndexes) + 1);
  const updatedText = `${JSON.stringify({ ...file, logs: [...existingLogs, ...newLogs] }, null, 2)}\n`;
  parseTrustFile(updatedText);
  writeFileAtomic(path, encodeUtf8(updatedText), { durable: true });
  return path;
}
