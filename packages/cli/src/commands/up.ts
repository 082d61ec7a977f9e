/** `attestry up`: starts a notary and runs it until it is stopped. */

import { existsSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { ipRangeFormat, settingGroups } from "@attestry/platform/internal/settings-schema";
import type { LedgerConfig, RunningServer, ServerOptions } from "@attestry/server";
import type { Command } from "commander";
import { type BackupSettings, parseBackupPlan } from "../backup/backup-options.ts";
import { addFolderOptions } from "../backup/printed-commands.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { announceCosts } from "../serve/announce-costs.ts";
import { announceListening, formatStopHint, isService } from "../serve/announce-listening.ts";
import { type AnchoringOptions, configureLedgers, describeLedger, parseRunBy } from "../serve/configure-ledgers.ts";
import { loadPdfSettings, useFileCopies } from "../serve/missing-files.ts";
import { createNetworkPlanner } from "../serve/network-planner.ts";
import { listOfferedAuthorities } from "../serve/offered-authorities.ts";
import { readTls } from "../serve/read-tls.ts";
import { reloadTlsOnChange } from "../serve/reload-tls.ts";
import {
  addServingOptions,
  privateUmask,
  readServingSettings,
  type ServingOptions,
  type ServingSettings,
  withPassphrase,
} from "../serve/serving-options.ts";
import { watchFiles } from "../serve/watch-files.ts";
import { readWitnessSettings, type WitnessCliOptions } from "../serve/witness-files.ts";
import {
  databaseUrl,
  dataFolder,
  defaultDataFolder,
  isLoopback,
  parseWholeNumber,
  serverUrl,
  toBrowserUrl,
} from "../settings/cli-settings.ts";
import { applySettings, loadFolderSettings } from "../settings/folder-settings.ts";
import type { PdfCertificateOptions } from "../settings/pdf-certificate.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";
import { readPeers, witnessListPath } from "../witness/peer-lists.ts";

interface Options extends ServingOptions, AnchoringOptions, PdfCertificateOptions, BackupSettings, WitnessCliOptions {
  readonly check?: boolean;
  readonly database?: string;
  readonly join?: string;
  readonly origin?: string;
  readonly timeZone?: string;
  readonly registers?: string;
  readonly securityLog?: string;
  readonly publicUrl?: string;
  readonly trustProxy?: string;
  readonly alertsWithin?: string;
  readonly feeds?: string;
  readonly auditEvery: string;
  readonly clockIsRight?: boolean;
  readonly serveOnly?: boolean;
  readonly endPendingApplications?: boolean;
  readonly acceptLockOut?: boolean;
  readonly pingUrl?: string;
  readonly publicTimeStamps?: boolean;
}

/** The folder that `npm run portal` writes to; without a build the notary has no portal. */
const portalFolder = fileURLToPath(new URL("../../../portal/dist/", import.meta.url));

export function configure(command: Command): void {
  command.description(
    "Starts a server on this machine. Its data folder is created at the first start. Press Ctrl-C to stop, and start it again to " +
      "continue. On localhost, you can notarize right away. Otherwise, enroll each signer's key with attestry issuer add. " +
      "Each option can be set in settings.yaml in the data folder instead (docs/reference/settings.md); options take precedence.",
  );
  addServingOptions(command, Object.values(settingGroups)).option(
    "--check",
    "check the syntax of the settings and the TLS certificate, without starting",
  );
  addExamplesHelp(command, {
    "attestry up": "a server for this machine, at http://127.0.0.1:8080",
    "attestry up --data /var/lib/attestry --port 9000": "another folder, another port",
    "attestry up --host 0.0.0.0 --tls-cert cert.pem --tls-key key.pem --passphrase-file pass":
      "accessible to others: HTTPS, keys encrypted",
    "attestry up --ledger https://node.example --contract 0x5FbD…":
      "anchored on a consortium's ledger (docs/trust/ledgers.md#ethereum-besu-or-goquorum)",
    "attestry up --no-ledger": "without anchors",
    "attestry up --database postgres://attestry@db.example/attestry":
      "the log in PostgreSQL (docs/set-up/storage.md#postgresql)",
    "attestry up --backup-to /mnt/backup --backup-keep 48": "backs up each change within a minute, and keeps two days",
  });
  setAction<Options>(
    command,
    async (context, cliOptions) => {
      const { warnings, rethrowWithLocation } = applySettings(command, await loadSettingsFile(cliOptions));
      for (const warning of warnings) context.output.note(sanitize(warning));
      const action = cliOptions.check === true ? checkSettings : runNotary;
      return action(context, command.opts<Options>()).catch(rethrowWithLocation);
    },
    false,
  );
}

const hasKeys = (data: string): boolean => existsSync(join(data, "keys", "log-es256.pem"));

/** The folder's settings file. A folder without one may get it from the join file. */
async function loadSettingsFile(options: Options): Promise<SettingsFile | undefined> {
  const data = dataFolder(options.data);
  const file = await loadFolderSettings(data);
  const isEmpty = file === undefined && !hasKeys(data);
  if (!isEmpty || options.check === true || !(options.join ?? process.env["ATTESTRY_JOIN"])) return file;
  process.umask(privateUmask);
  await applyJoinFile(await readServingSettings(options), {
    data,
    database: databaseUrl(options.database),
    file: options.join,
  });
  return loadFolderSettings(data);
}

async function checkSettings({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const tls = readTls(options);
  const publicUrl = options.publicUrl === undefined ? undefined : serverUrl(options.publicUrl);
  if (tls !== undefined) (await import("../serve/check-tls.ts")).checkTls(tls, publicUrl);
  await parseOfficeSettings(options);
  parseBackupPlan(options);
  output.printJson({ ok: true });
  output.line("✓ No errors were found.");
  return 0;
}

async function runNotary(context: CommandContext, options: Options): Promise<ExitCode> {
  process.umask(privateUmask);
  const { output } = context;
  const data = dataFolder(options.data);
  const originOption = options.origin === undefined ? {} : { origin: options.origin };
  const url = databaseUrl(options.database);
  const databaseOption = url === undefined ? {} : { database: url };
  const copies = useFileCopies(options, data);
  const readLedgers = (): Promise<LedgerConfig[]> =>
    configureLedgers({ ...options, ...copies.options }, data, copies.loadLedger);
  const readWitnesses = (): ReturnType<typeof readWitnessSettings> =>
    readWitnessSettings({ ...options, ...copies.options }, data);
  const servingSettings = {
    ...(await applyJoinFile(await readServingSettings(options), { data, database: url, file: options.join })),
    data,
    anchoring: await readLedgers(),
    ledgerRegisters: options.ledgerRegisters,
    runBy: parseRunBy(options.runBy),
  };
  if (options.ledgerRegisters !== undefined && !servingSettings.anchoring.some(({ kind }) => kind === "ledger"))
    throw new AttestryError(
      "USAGE",
      "--ledger-registers needs a ledger; leave out --no-ledger, or name one with --ledger.",
    );
  const publicUrlOption = options.publicUrl === undefined ? {} : { publicUrl: serverUrl(options.publicUrl) };
  const witnessWatcher = watchFiles("asking the added witnesses", [witnessListPath(data)], servingSettings.logger);
  const settings: ServerOptions = {
    ...servingSettings,
    portal: portalFolder,
    ...(await readWitnesses()),
    reload: async () => ({ anchoring: await readLedgers(), ...(await readWitnesses()) }),
    missingFiles: copies.missingFiles,
    backups: parseBackupPlan(options),
    isBackupDeclined: options.backupEvery === "off",
    ...originOption,
    ...(await parseOfficeSettings(options)),
    ...databaseOption,
    ...publicUrlOption,
    ...(options.trustProxy === undefined ? {} : { trustProxy: parseNetworks(options.trustProxy, "--trust-proxy") }),
    ...(options.alertsWithin === undefined
      ? {}
      : { alertNetworks: parseNetworks(options.alertsWithin, "--alerts-within") }),
    feedsFolder: options.feeds,
    networks: createNetworkPlanner(options.network),
    ...parseAuditSchedule(options.auditEvery),
    ...(options.clockIsRight === true && { clockIsRight: true }),
    serveOnly: options.serveOnly,
    endPendingApplications: options.endPendingApplications,
    acceptLockOut: options.acceptLockOut,
    pingUrl: options.pingUrl,
    publicAuthorities: await listOfferedAuthorities(),
    publicTimeStamps: options.publicTimeStamps,
    securityLog: options.securityLog,
    ...(await loadPdfSettings(options, !hasKeys(data))),
  };
  const interrupted = context.untilInterrupted();
  const starting = import("@attestry/server").then(({ startServer }) => withPassphrase(settings, startServer));
  await using resources = new AsyncDisposableStack();
  const server = await reloadTlsOnChange(starting, options, servingSettings.logger, resources);
  await copies.save().catch((err: unknown) => servingSettings.logger.warn({ err }, "a file's copy was not saved"));
  if (options.witnessPolicy === undefined)
    resources.use(
      witnessWatcher.start(async () =>
        server.notary.replaceWitnesses((await readWitnessSettings(options, data)).witnesses),
      ),
    );
  else if (readPeers(witnessListPath(data)).length > 0)
    output.note("Only the witnesses in the policy file are asked. Add the witnesses from witnesses.json to that file.");
  printWelcome(
    server,
    settings.anchoring ?? [],
    { data, database: url, ...publicUrlOption, passphraseOption: await formatPassphraseOption(options, data) },
    output,
  );
  announceListening();
  const stopAnnouncing = resources.adopt(new AbortController(), (controller) => controller.abort());
  void announceCosts(server, options.contract?.length ?? 0, output, stopAnnouncing.signal);
  flushCompileCache(); // Node saves the compile cache only at an orderly exit, which a server may never have
  const failure = await Promise.race([interrupted.then(() => undefined), server.failure]);
  if (failure !== undefined) throw failure;
  output.note("Stopping: completing running requests.");
  await resources.disposeAsync();
  await server.close();
  output.note(`Stopped. Everything that was acknowledged is ${url === undefined ? "on the disk" : "in the database"}.`);
  return 0;
}

/** Fills a new data folder from the join file, if one is named. The result has the passphrase that opened the file. */
async function applyJoinFile(
  settings: ServingSettings,
  location: { readonly data: string; readonly database: string | undefined; readonly file: string | undefined },
): Promise<ServingSettings> {
  const { data, database, file = process.env["ATTESTRY_JOIN"] } = location;
  if (!file) return settings;
  if (database === undefined)
    throw new AttestryError("USAGE", "A server that joins needs the shared database: set ATTESTRY_DATABASE.");
  const { applyJoinFile: applyJoinFileToFolder } = await import("@attestry/server/join");
  return withPassphrase(settings, (unlockedSettings) =>
    applyJoinFileToFolder({ data, file, passphrase: unlockedSettings.passphrase }).then(() => unlockedSettings),
  );
}

/** @throws USAGE */
async function parseOfficeSettings({
  timeZone,
  registers,
}: Options): Promise<Pick<ServerOptions, "timeZone" | "registers">> {
  const { parseRegisters, parseTimeZone } = await import("@attestry/server");
  return {
    ...(timeZone !== undefined && { timeZone: parseTimeZone(timeZone) }),
    ...(registers !== undefined && { registers: parseRegisters(registers.trim().split(/[\s,]+/)) }),
  };
}

/** @throws USAGE */
function parseNetworks(text: string, option: string): string[] {
  return text.split(",").map((part) => {
    const range = part.trim();
    if (ipRangeFormat.test(range)) return range;
    throw new AttestryError(
      "USAGE",
      `${option} takes IP addresses or CIDR ranges, separated by commas, not "${text}".`,
    );
  });
}

function parseAuditSchedule(hours: string): Pick<ServerOptions, "auditEvery"> {
  return hours === "off" ? {} : { auditEvery: parseWholeNumber(hours, "--audit-every", 1, 8760, "off") * 3600 };
}

/** The option that another command needs to open this notary's keys, unless it finds the file in the settings. */
async function formatPassphraseOption({ passphraseFile }: Options, data: string): Promise<string> {
  const path = passphraseFile && resolve(passphraseFile);
  const isKnown = path === undefined || path === (await loadFolderSettings(data))?.readValue("passphraseFile");
  return isKnown ? "" : ` --passphrase-file ${quotePath(path)}`;
}

interface StartupInfo {
  readonly data: string;
  readonly database: string | undefined;
  readonly publicUrl?: string;
  readonly passphraseOption: string;
}

function printWelcome(
  { url, notary, registersProblem, objectStoreName, warnings, makePortalLink }: RunningServer,
  targets: readonly LedgerConfig[],
  { data, database, publicUrl: officeUrl, passphraseOption }: StartupInfo,
  output: Output,
): void {
  const { head, blockingError } = notary.status;
  const { size } = head;
  // Until a restored copy has taken over, the public address may lead to the old notary.
  const isIsolated = notary.isolation.isIsolated();
  const publicUrl = isIsolated ? undefined : officeUrl;
  const anchoring = targets.map(({ kind, name }) => ({ kind, name }));
  // a service's output is stored and read by others, so it must not contain a link that gives full access
  const isPublic = officeUrl !== undefined || !isLoopback(url);
  const toDisplayUrl = publicUrl === undefined ? toBrowserUrl : (address: string): string => address;
  const isAddressInDoubt = isIsolated && officeUrl !== undefined;
  const portalLink =
    !isPublic || (process.stdout.isTTY && !isAddressInDoubt) ? toDisplayUrl(makePortalLink()) : undefined;
  output.printJson({
    url,
    portalLink,
    origin: notary.origin,
    data,
    treeSize: size,
    verifierKeys: notary.verifierKeys,
    anchoring,
  });
  // a user who started this with `npm run up` needs npx to run further commands
  const attestry = process.env["npm_lifecycle_event"] === "up" ? "npx attestry" : "attestry";
  const reachableUrl = publicUrl ?? url.replace(/\/\/(0\.0\.0\.0|\[::\])(?=:|$)/, "//localhost"); // 0.0.0.0 cannot be opened: use a loopback address
  const serverOption = isIsolated || reachableUrl === serverUrl(undefined) ? "" : ` --server ${reachableUrl}`;
  const dataOption = data === defaultDataFolder() ? "" : ` --data ${quotePath(data)}`;
  const pageUrl = toDisplayUrl(reachableUrl);
  const name = sanitize(notary.origin);
  const linkCommand = `${attestry} token link${serverOption}${dataOption}`;
  const portalHint =
    portalLink === undefined
      ? `To open the portal: ${linkCommand}`
      : `Open the portal: ${portalLink}\n  (valid once, for ten minutes; another link: ${linkCommand})`;
  const state =
    blockingError === undefined
      ? output.style(["green", "bold"], "The server is running.")
      : `${output.style(["red", "bold"], "The server is running, but cannot register anything.")}\n\n  ${sanitize(addFolderOptions(blockingError.message, dataOption))}`;
  const isRestored = notary.restrictedMode.restores.list().length > 0;
  const reopenStep = isRestored
    ? `\nNext, in the portal or in another terminal: ${attestry} reopen${dataOption}\n`
    : "";
  const nextStep =
    blockingError !== undefined || isIsolated || isService()
      ? reopenStep
      : `
Notarize something, in another terminal:
  echo "my first record" > record.txt
  ${attestry} notarize record.txt${serverOption}${dataOption}${passphraseOption}
  ${attestry} verify record.txt${serverOption}${dataOption}
`;
  output.line(`${state}

  URL       ${url} (open ${pageUrl === url ? "it" : pageUrl} in a browser; the API is at ${pageUrl}/docs)
  manual    ${pageUrl}/manual
  log       ${name}, ${formatNumber(size)} ${size === 1 ? "entry" : "entries"}
  data      ${sanitize(data)}
  records   ${sanitize(describeRecordStorage(data, database, objectStoreName))}
${registersProblem === undefined ? "" : `  registers none: ${sanitize(registersProblem)}\n`}${targets.map((target) => `  ${sanitize(describeLedger(target))}\n`).join("")}
${warnings.map((warning) => `${output.style(["yellow"], sanitize(addFolderOptions(warning, dataOption)))}\n\n`).join("")}${portalHint}
${nextStep}
${formatStopHint()}`);
}

/** The start-up line that says where the vault stores files, and where the passphrase of their keys is. */
function describeRecordStorage(
  data: string,
  database: string | undefined,
  objectStoreName: string | undefined,
): string {
  const location = objectStoreName ?? (database === undefined ? join(data, "objects") : "the database");
  const passphraseNote = existsSync(join(data, "keys", "vault.passphrase"))
    ? "; the passphrase of their keys was generated, and is in keys/vault.passphrase"
    : "";
  return `${location}, encrypted${passphraseNote}`;
}
