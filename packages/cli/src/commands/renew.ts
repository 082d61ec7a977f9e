/** `attestry renew`: covers old proofs under newer algorithms, before the old ones become weak. */

import { AttestryError } from "@attestry/core";
import { createNotaryClient, createVaultClient, withinRate } from "@attestry/core/client";
import { asRenewalHash, maxSealers, renewalHashes } from "@attestry/core/renewal";
import type { Sealer } from "@attestry/notary/internal/renewal";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { walkFiles } from "../files/walk-files.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { serverHelp } from "../option-table.ts";
import { createVaultHasher } from "../renew/vault-hasher.ts";
import { type AdministratorOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { dataFolder, readPem, serverUrl } from "../settings/cli-settings.ts";
import { readNewPassphrase, unlockWithPassphrase } from "../settings/passphrase.ts";
import { readTimeStampAuthority } from "../settings/time-stamp-authority.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createProgress } from "../terminal/progress.ts";
import { promptNewPassphrase, promptPassphrase } from "../terminal/prompt-passphrase.ts";

interface Options extends AdministratorOptions {
  readonly key?: string;
  readonly tsa?: readonly string[];
  readonly hash: string;
  readonly passphrase?: boolean;
  readonly passphraseFile?: string;
  readonly proof?: string;
  readonly server?: string;
  readonly vault?: boolean;
}

const loadRenewalModule = (): Promise<typeof import("@attestry/notary/internal/renewal")> =>
  import("@attestry/notary/internal/renewal");

const logNotes: readonly string[] = [
  "With --vault, each read of a stored file is logged. The server's rate limit applies.",
  "It does not cover an extract's history or a redacted file's source. \"renew files\" does.",
];

const filesNotes: readonly string[] = [
  'Run "attestry proof refresh" first.',
  "Each renewal adds a copy of the proof, plus 8 kB. A proof holds at most 32 renewals, and 4 MiB in all.",
];

export function configure(command: Command): void {
  command.description(
    "Covers proofs with a newer hash and a few new signatures, so that they still count when SHA-256, P-256 or an " +
      "authority's key has become weak. Renew them before that happens (docs/operate/keys.md#renew-evidence).",
  );
  const addCommand = (name: string, description: string): Command =>
    command
      .command(name)
      .description(description)
      .option("--passphrase-file <file>", "file with the key's passphrase (or set ATTESTRY_PASSPHRASE)")
      .option("--json", "print one JSON object");
  const addSigningCommand = (name: string, description: string): Command =>
    addCommand(name, description)
      .option("--key <file>", "sign the renewal with this key")
      .option("--tsa <url=roots...>", "have it stamped by this RFC 3161 authority; roots: a PEM file")
      .option("--hash <name>", renewalHashes.join(" or "), renewalHashes[0]);
  const keyCommand = addCommand("key", "Creates an ML-DSA-87 key that signs renewals.")
    .argument("<file>", "where to write it; keep it separate from the server")
    .option("--no-passphrase", "do not encrypt the key");
  addExamplesHelp(keyCommand, { "attestry renew key renewal.pem": "a new key that signs renewals" });
  setAction(keyCommand, createKey);
  const logCommand = addSigningCommand(
    "log",
    "Renews all proofs of a running server, which serves the renewal from then on.",
  )
    .option("--server <url>", serverHelp)
    .option("--data <dir>", "its data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--vault", "also read each stored file, and hash it again")
    .option("--token-file <file>", "file with a token that may read them (default: admin.token in the data folder)");
  addExamplesHelp(logCommand, {
    "attestry renew log --key renewal.pem --tsa https://tsa.example.gov=roots.pem": "renews the log's entries",
  });
  addNotesHelp(logCommand, logNotes);
  setAction<Options>(logCommand, renewWholeLog);
  const filesCommand = addSigningCommand("files", "Renews files with their proofs, and adds the renewal to each proof.")
    .argument("<path...>", "files or folders")
    .option("--proof <dir>", "the folder of their proofs, if those are not beside them");
  addExamplesHelp(filesCommand, {
    "attestry renew files deeds/ --key renewal.pem --tsa https://tsa.example.gov=roots.pem":
      "renews the proofs of a folder's files; needs no server",
  });
  addNotesHelp(filesCommand, filesNotes);
  setAction(filesCommand, renewPaths);
}

async function createKey({ output }: CommandContext, options: Options, path: string): Promise<ExitCode> {
  const passphrase = options.passphrase
    ? (readNewPassphrase(options.passphraseFile) ?? (await promptNewPassphrase(path)))
    : undefined;
  const key = await (await loadRenewalModule()).createRenewalKey(path, passphrase);
  output.printJson({ path, key });
  output.line(sanitize(`Wrote ${path}. Publish its name, for trust files:`));
  output.line(`  ${key}`);
  return 0;
}

async function loadRenewalSigner({ key, tsa = [], passphraseFile, ...options }: Options): Promise<Sealer> {
  const hash = asRenewalHash(options.hash.toUpperCase());
  if (hash === undefined) throw new AttestryError("USAGE", `--hash takes ${renewalHashes.join(" or ")}.`);
  if (key === undefined && tsa.length === 0)
    throw new AttestryError(
      "USAGE",
      "The renewal needs a signature or time stamp. Give --key (attestry renew key), --tsa, or both.",
    );
  if (tsa.length > maxSealers) throw new AttestryError("USAGE", `--tsa takes at most ${maxSealers} authorities.`);
  const authorities = tsa.map((text) => readTimeStampAuthority(text));
  const { createSealer, openRenewalKey } = await loadRenewalModule();
  const loadSigningKey = (path: string) =>
    unlockWithPassphrase(passphraseFile, async (passphrase) => {
      const needsPrompt = passphrase === undefined && readPem(path).includes("ENCRYPTED");
      return openRenewalKey(path, needsPrompt ? await promptPassphrase(`Passphrase of ${path}: `) : passphrase);
    });
  const keys = key === undefined ? [] : [await loadSigningKey(key)];
  // Try the time stamp authorities on a dummy hash, to fail now rather than after hours of work.
  await createSealer({ hash, keys: [], authorities }).seal(new Uint8Array(64));
  return createSealer({ hash, keys, authorities });
}

async function renewWholeLog({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const url = serverUrl(options.server);
  const data = dataFolder(options.data);
  const renewalSigner = await loadRenewalSigner(options);
  const notary = createNotaryClient({ url });
  const status = await notary.status();
  const tokenOptions = options.vault ? requiredTokenOptions(options, "a token with the role custodian") : undefined;
  const hashContent =
    tokenOptions === undefined
      ? undefined
      : await createVaultHasher(createVaultClient({ url, ...tokenOptions, timeout: 120_000 }), renewalSigner.hash);
  const readProof = (index: number): Promise<Uint8Array> => withinRate(() => notary.proofFile(index));
  const progress = createProgress("Renewing", !output.json, "entries");
  progress.setTotal(status.treeSize, 0);
  const { renewLog } = await loadRenewalModule();
  const path = await renewLog({
    data,
    status,
    sealer: renewalSigner,
    readProof,
    hashContent,
    onProgress: progress.addFiles,
  }).finally(progress.finish);
  printResult(output, renewalSigner, status.treeSize, { path });
  output.line(sanitize(`The server serves it from ${path}. Back that up: a lost renewal cannot be recreated later.`));
  return 0;
}

async function renewPaths({ output }: CommandContext, options: Options, paths: readonly string[]): Promise<ExitCode> {
  const renewalSigner = await loadRenewalSigner(options);
  const { renewFiles } = await import("../renew/renew-files.ts");
  const progress = createProgress("Renewing", !output.json);
  const problems: object[] = [];
  let exitCode: ExitCode = 0;
  function onProblem(file: string, { code, message, facts }: AttestryError): void {
    progress.clear();
    problems.push({ file, code, message });
    output.line(sanitize(`✗ ${file}: not renewed. ${message}`));
    if (facts.exit > exitCode) exitCode = facts.exit;
  }
  const onOrphanProof = (proof: string): void =>
    onProblem(proof, new AttestryError("NOT_FOUND", "Its file is missing."));
  const onSkipped = (path: string, reason: string): void => output.note(sanitize(`Skipped ${path}: ${reason}`));
  const files = walkFiles(paths, { onProblem, onOrphanProof, onSkipped }, options.proof);
  const renewedCount = await renewFiles(files, renewalSigner, {
    onProblem,
    onRead: () => progress.addFiles(1),
  }).finally(progress.finish);
  if (renewedCount + problems.length === 0) throw new AttestryError("USAGE", "There are no files to renew there.");
  printResult(output, renewalSigner, renewedCount, { problems });
  return exitCode;
}

function printResult(output: Output, { hash, keys }: Sealer, renewedCount: number, details: object): void {
  output.printJson({ renewed: renewedCount, hash, keys, ...details });
  output.line(`Renewed ${renewedCount} proof${renewedCount === 1 ? "" : "s"} with ${hash}.`);
  for (const key of renewedCount === 0 ? [] : keys) output.line(`  signed by  ${key}`);
}
