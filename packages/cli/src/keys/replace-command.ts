/** `attestry key replace`: new keys, a new token or a new passphrase for a stopped notary. */
import { resolve } from "node:path";
import { AttestryError, keysFingerprint, keyThumbprint, thumbprintUri } from "@attestry/core";
import { isWitnessFolder, dataFolder as pathsOf } from "@attestry/platform/internal/data-folder";
import { readNotedOrigin } from "@attestry/platform/internal/own-notary";
import type { Command } from "commander";
import { formatRecoverySheet } from "../backup/recovery-sheet.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { databaseUrl, dataFolder } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { readNewPassphrase, unlockWithPassphrase } from "../settings/passphrase.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { parsePastTime } from "../settings/since-option.ts";
import { sanitize } from "../terminal/output.ts";
import { promptNewPassphrase } from "../terminal/prompt-passphrase.ts";
import { fingerprintOf } from "../witness/peer-lists.ts";

interface Options {
  readonly data?: string;
  readonly database?: string;
  readonly passphraseFile?: string;
  readonly newPassphraseFile?: string;
  readonly stolenSince?: string;
}

const loadReplaceKeys = (): Promise<typeof import("@attestry/server/replace-keys")> =>
  import("@attestry/server/replace-keys");

const logNotes: readonly string[] = [
  'If you anchor on an Ethereum contract other than the built-in chain\'s, run "attestry ledger rotate-log-key" ' +
    "after each change. If you miss one, or after a theft, the contract's members must vote the new key in.",
  "On Fabric and Corda, each change begins a new chain of anchors. A thief can still extend the old chain, with a " +
    "member's help.",
  "If a register is on a ledger, the server proposes new rules for it. Its records cannot change until the ledger's " +
    "members approve those rules.",
  "A log allows 64 changes. Each adds 8 kB to every proof, and to every register change in an extract.",
  "--stolen-since declares all earlier keys stolen too. On a successor log it covers only the keys that the " +
    "successor inherited. To cover the old log's earlier keys and verifiers' pins, publish a trust file that marks " +
    "them with stolenSince (docs/format/key-changes.md).",
];

const custodyNotes: readonly string[] = [
  "Keep keys/custody.pub.",
  "Sessions, unused enrollment codes and disclosure links stop working.",
  "Vendors' programs get new signing keys and webhook secrets.",
  "Give the new /wallet/root to those who verify wallets' credentials, unless the agency's certificate signs these.",
  "Propose pending changes of a register's rules again. If a register is on a ledger, the ledger's members must " +
    "approve its new rules.",
];

const registersNotes: readonly string[] = [
  "Run it as the database's owner. It needs free space for a copy of the encrypted names.",
  "Run it again after you restore an earlier snapshot.",
];

const notes: readonly string[] = [
  "If it is interrupted, run it again. For the log's keys, first start the server, and check with \"attestry key " +
    'list" whether they have already changed.',
];

export function configureReplace(command: Command): void {
  command
    .summary("Replaces a key of a stopped server.")
    .description(
      "Replaces a key of a server. Stop the server first, and back up its keys afterwards (docs/operate/keys.md).",
    );
  addNotesHelp(command, notes);
  const addCommand = (name: string, description: string): Command =>
    command
      .command(name)
      .description(description)
      .option("--data <dir>", "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)")
      .option("--json", "print one JSON object");
  const passphraseOption = [
    "--passphrase-file <file>",
    "file with the keys' passphrase (or set ATTESTRY_PASSPHRASE)",
  ] as const;
  const databaseOption = ["--database <url>", "the database with the log (or set ATTESTRY_DATABASE)"] as const;
  const logCommand = addCommand("log", "Replaces the log's keys. The old keys sign the new ones; all entries are kept.")
    .option("--stolen-since <time>", "the earliest time at which someone else may have had the old keys")
    .option(...databaseOption)
    .option(...passphraseOption);
  addExamplesHelp(logCommand, {
    "attestry key replace log": "planned: pins, trust files and witnesses update automatically",
    "attestry key replace log --stolen-since 2026-12-18T16:00Z": "after a theft: each of them confirms the new keys",
  });
  addNotesHelp(logCommand, logNotes);
  setAction<Options>(logCommand, runReplaceLogKeys);
  const custodyCommand = addCommand("custody", "Replaces the key that signs custody events, actions and registers.");
  addExamplesHelp(custodyCommand, { "attestry key replace custody --data /var/lib/attestry": "the server's own key" });
  addNotesHelp(custodyCommand, custodyNotes);
  setAction<Options>(custodyCommand, replaceCustody);
  const registersCommand = addCommand("registers", "Encrypts the names and values in registers again, with a new key.")
    .option(...databaseOption)
    .option(...passphraseOption);
  addExamplesHelp(registersCommand, {
    "attestry key replace registers --data /var/lib/attestry": "the key of the registers' names and values",
  });
  addNotesHelp(registersCommand, registersNotes);
  setAction<Options>(registersCommand, replaceRegisters);
  const timeStampCommand = addCommand("time-stamp", "Replaces the keys of the built-in time stamp authority.");
  addExamplesHelp(timeStampCommand, {
    "attestry key replace time-stamp --data /var/lib/attestry": "the key of the server's time stamps",
  });
  setAction<Options>(timeStampCommand, replaceTimeStamp);
  const tokenCommand = addCommand("admin-token", "Replaces admin.token, and ends all sessions in the portal.");
  addExamplesHelp(tokenCommand, {
    "attestry key replace admin-token --data /var/lib/attestry": "the earlier token stops working",
  });
  setAction<Options>(tokenCommand.option(...databaseOption), replaceToken);
  const passphraseCommand = addCommand("passphrase", "Encrypts the keys and keyrings with a new or first passphrase.")
    .option(...passphraseOption)
    .option("--new-passphrase-file <file>", "file with the new passphrase (default: asks for it)");
  addExamplesHelp(passphraseCommand, {
    "attestry key replace passphrase --new-passphrase-file new.txt": "re-encrypts the same keys",
  });
  setAction<Options>(passphraseCommand, replacePassphrase);
}

async function runReplaceLogKeys({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const database = databaseUrl(options.database);
  const stolenSince = parsePastTime(options.stolenSince, "--stolen-since");
  const pins = loadPinStore(data);
  const { replaceLogKeys } = await loadReplaceKeys();
  const keys = await unlockWithPassphrase(options.passphraseFile, (passphrase) =>
    replaceLogKeys({ data, stolenSince, ...(database && { database }), ...(passphrase && { passphrase }) }),
  );
  const fingerprint = keysFingerprint(keys);
  output.printJson({ ...keys, fingerprint });
  const steps = [
    "Back up the server, with its keys.",
    ...(database === undefined ? [] : [stolenSince === undefined ? restartOthersStep : joinAgainStep]),
    "Start the server.",
    ...(stolenSince === undefined ? plannedSteps : theftSteps),
  ];
  const lines = [
    `The log ${keys.origin} has new keys from entry ${keys.index} on.`,
    `  fingerprint   ${fingerprint}`,
    `  verifier key  ${keys.verifierKeys[0]}`,
    "Next (docs/operate/keys.md#the-logs-keys):",
    ...steps.map((step, index) => `  ${index + 1}. ${step}`),
  ];
  for (const line of lines) output.line(sanitize(line));
  if (keys.setAside !== undefined)
    output.note(sanitize(`Warning: ${keys.setAside} shows entries that this copy lacks. ${forkWarning}`));
  if (pins.find(keys.origin) !== undefined) pins.replace(keys, "attestry key replace log");
  return 0;
}

const forkWarning =
  "Start the server only if the thief created those entries. If they are yours, starting it would fork the log, so start a successor (docs/reference/recovery.md#a-successor).";

const restartOthersStep = "Restart the other servers of this database: they take the new keys from it.";
const joinAgainStep =
  "Write a new join file, and start the other servers of this database with it, in empty folders. Their old folders, which the thief may have, do not get the new keys.";

const plannedSteps = [
  "Pins, trust files and Attestry's witnesses update automatically. Give other witnesses the verifier key.",
  "If it anchors in a contract outside its built-in chain: attestry ledger rotate-log-key, with keys/previous-log-es256.pem.",
  "Delete keys/previous-log-es256.pem.",
];

const theftSteps = [
  "Publish the fingerprint where the thief cannot change it. Verifiers confirm it: attestry key accept.",
  "Give all witnesses the verifier key.",
  "If it anchors in a contract outside its built-in chain, the members vote: attestry ledger propose set-log-key.",
  "Replace the other keys of this folder too.",
];

async function replaceCustody({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const replacedKey = thumbprintUri(
    keyThumbprint(await (await loadReplaceKeys()).retireCustodyKey(dataFolder(options.data))),
  );
  output.printJson({ replaced: replacedKey });
  output.line(`Deleted the key ${replacedKey}`);
  output.line("Start the server: it creates the next one, and registers the replacement. Then back up its keys.");
  output.line("If the key was stolen, revoke its enrollment too: attestry issuer list, attestry issuer revoke.");
  return 0;
}

async function replaceRegisters({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const database = databaseUrl(options.database);
  const { replaceRegistersKey } = await loadReplaceKeys();
  const reencryptedCount = await unlockWithPassphrase(options.passphraseFile, (passphrase) =>
    replaceRegistersKey({ data, database, passphrase }),
  );
  output.printJson({ encrypted: reencryptedCount });
  output.line(`The registers have a new key. Names and values that were encrypted again: ${reencryptedCount}.`);
  if (database !== undefined) output.line(restartOthersStep);
  output.line("Back up the server, with its keys. Earlier copies and snapshots still open with the old key.");
  return 0;
}

async function replaceTimeStamp({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const certificatesPath = await (await loadReplaceKeys()).retireTimeStampKeys(dataFolder(options.data));
  output.printJson({ certificates: certificatesPath });
  output.line(sanitize(`Deleted the authority's keys. Earlier stamps need the root in ${certificatesPath}`));
  output.line(
    "Start the server, and give its new root to those who rely on its stamps (docs/reference/witnesses.md#use-a-server-as-an-authority).",
  );
  return 0;
}

async function replaceToken({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const path = await (await loadReplaceKeys()).replaceAdminToken(
    dataFolder(options.data),
    databaseUrl(options.database),
  );
  output.printJson({ path });
  output.line(sanitize(`Wrote a new token to ${path}, and ended all sessions.`));
  output.line("If the old one was stolen, look for what it added: attestry token list, attestry issuer list.");
  return 0;
}

async function replacePassphrase({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const file = options.newPassphraseFile;
  if (file === undefined && !process.stdin.isTTY)
    throw new AttestryError("USAGE_PASSPHRASE", "Name the file with the new passphrase: --new-passphrase-file.");
  const newPassphrase = (file === undefined ? undefined : readNewPassphrase(file)) ?? (await promptNewPassphrase(data));
  const { changePassphrase } = await loadReplaceKeys();
  const { changed, left: unchangedPaths } = await unlockWithPassphrase(options.passphraseFile, (current) =>
    changePassphrase(data, { current, next: newPassphrase }),
  );
  output.printJson({ changed, left: unchangedPaths });
  for (const path of changed) output.line(sanitize(`✓ ${path}`));
  for (const path of unchangedPaths)
    output.line(sanitize(`= ${path}: unchanged, because it has another passphrase or none`));
  const settings = await loadFolderSettings(data);
  if (settings?.listNames().includes("passphraseFile")) {
    if (file !== undefined) await settings.applyChanges([["passphraseFile"], resolve(file)]);
    const location = settings.locate("passphraseFile");
    output.line(
      sanitize(file ? `✓ ${location} now names ${file}` : `Write the new passphrase into the file in ${location}.`),
    );
  }
  output.line("Start with the new passphrase. Copies and backups of these files still open with the old one.");
  output.line("If other servers share this one's database, run this command on each of their folders too.");
  for (const line of await describeNewBackup(data)) output.line(sanitize(line));
  return 0;
}

async function describeNewBackup(data: string): Promise<string[]> {
  if (isWitnessFolder(pathsOf(data))) return [];
  const settings = await loadFolderSettings(data);
  const origin = readNotedOrigin(data);
  const fingerprint = origin && fingerprintOf(await (await loadReplaceKeys()).readVerifierKeys(data, origin));
  const address = settings?.readValue("publicUrl")?.toString();

  const backupSetting = settings?.listNames().includes("backupTo") ? ` in ${settings.locate("backupTo")}` : "";
  return [
    `Give the backup a new location${backupSetting}: the old one refuses the new passphrase.`,
    "Write that location and the new passphrase on the sheet below. It replaces your old recovery sheet.",
    "Once the new location has a snapshot, delete the old one and its sheet: later erasures do not reach it.",
    "",
    ...formatRecoverySheet({ data, address, origin, fingerprint, needsNewLocation: true }, settings),
  ];
}
