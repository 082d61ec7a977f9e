/**
 * `@attestry/server/join`: the file with which a further notary joins a shared database (docs/set-up/several-notaries.md). It
 * has the keys and settings of a data folder, encrypted with AES-256-GCM under a key that the passphrase unlocks.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, decodeCbor, encodeCbor, isAttestryError } from "@attestry/core";
import { checkNoWitness, createDataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import { lockFolder } from "@attestry/platform/internal/db";
import { checkRestoreFinished } from "@attestry/platform/internal/folder";
import { createFileSigner, decrypt, encrypt, normalizePassphrase } from "@attestry/platform/internal/keys";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { describeSystemError, replacePrivateFile } from "@attestry/platform/internal/system";
import {
  decryptKeyring,
  deriveKeyringKey,
  encryptKeyring,
  keyLength,
  newKdfParams,
  parseKeyring,
} from "@attestry/vault/internal/keys";
import { listBackupFiles, preparePath } from "./backup/backup-files.ts";

export interface JoinOptions {
  readonly data: string;
  /** The path of the join file. */
  readonly file: string;
  /** The passphrase of the keys, which also encrypts the file. */
  readonly passphrase?: string | undefined;
}

const format = "attestry join 1";
/** This file is written last, so a folder that has it has joined completely. */
const logKeyPath = "keys/log-es256.pem";
/**
 * Files left out of a join file: those of one notary process, and data that is in the database. All other files that
 * `listBackupFiles` returns are included, such as those that the settings name.
 */
const excludedPathPattern =
  /^([a-z-]+\.db|(alarms|audit|latency|guard-reports|device-reports)\.json|security\.log.*|(ledger|evidence)\/.*|.*\.join)$/;

/** The paths of the files in a data folder that a further notary gets. */
export function listJoinFiles(data: string): string[] {
  return listBackupFiles(data).filter((path) => !excludedPathPattern.test(path));
}

/**
 * Writes the join file of a notary, which may be running. It includes `log.mark`, so a notary that joins refuses a
 * database that is older than the file.
 * @returns the paths of the files in it
 * @throws USAGE when the folder is not of a notary on a shared database; USAGE_PASSPHRASE, USAGE_FILE
 */
export async function writeJoinFile({ data, file, passphrase: inputPassphrase }: JoinOptions): Promise<string[]> {
  checkRestoreFinished(data);
  checkUsesSharedDatabase(data);
  const passphrase = requirePassphrase(inputPassphrase);
  // A join file encrypted with a mistyped passphrase would be useless.
  await createFileSigner(join(data, logKeyPath), { passphrase });
  const paths = listJoinFiles(data);
  const files = await Promise.all(paths.map(async (path) => [path, await readFile(join(data, path))] as const));
  const secret = randomBytes(keyLength);
  const kdfParams = newKdfParams();
  const keyInfo = {
    id: `local:${randomBytes(8).toString("hex")}`,
    created: `${new Date().toISOString().slice(0, 19)}Z`,
  };
  const keyring = encryptKeyring(
    [keyInfo],
    secret,
    kdfParams,
    await deriveKeyringKey(kdfParams, normalizePassphrase(passphrase)),
  );
  const ciphertext = Buffer.from(encrypt(secret, encodeCbor(new Map(files)), Buffer.from(format)));
  await replacePrivateFile(file, `${format}\n${ciphertext.toString("base64")}\n${keyring}`);
  return paths;
}

/**
 * Fills a data folder from a join file. Settings that the folder has already are kept. After an interruption it can be
 * called again.
 * @returns false if the folder has a log's keys already; then nothing is read or changed
 * @throws USAGE_PASSPHRASE, USAGE_FILE, CONFLICT_LOCKED, FATAL_VERSION
 */
export async function applyJoinFile({ data, file, passphrase }: JoinOptions): Promise<boolean> {
  if (existsSync(join(data, logKeyPath))) return false;
  checkNoWitness(dataFolder(data));
  checkRestoreFinished(data);
  const files = await readJoinFile(file, requirePassphrase(passphrase));
  createDataFolder(data);
  using _ = { [Symbol.dispose]: lockFolder(data) };
  const isExistingSetting = (path: string): boolean =>
    !/^keys\/|\.(token|mark)$/.test(path) && existsSync(join(data, path));
  for (const [path, bytes] of [...files].sort(([a], [b]) => Number(a === logKeyPath) - Number(b === logKeyPath)))
    if (!isExistingSetting(path)) await replacePrivateFile(preparePath(data, path), bytes);
  return true;
}

function checkUsesSharedDatabase(data: string): void {
  const throwUsageError = (message: string): never => {
    throw new AttestryError("USAGE", message);
  };
  if (!existsSync(join(data, logKeyPath)))
    throwUsageError(`${data} has no notary's keys. Name a notary's folder: --data DIR.`);
  if (existsSync(logDatabasePath(data)))
    throwUsageError(
      `The log is in ${data}, where no other notary can use it. Move it to a database first (docs/operate/move.md#to-postgresql-and-s3).`,
    );
  if (existsSync(dataFolder(data).access))
    throwUsageError(
      `The tokens are still in ${data}. Start its notary once with this version: it moves them to the database.`,
    );
}

function requirePassphrase(passphrase: string | undefined): string {
  if (passphrase !== undefined) return passphrase;
  const message = "A join file is encrypted with the keys' passphrase: --passphrase-file FILE, or ATTESTRY_PASSPHRASE.";
  throw new AttestryError("USAGE_PASSPHRASE", message);
}

async function readJoinFile(file: string, passphrase: string): Promise<Map<string, Uint8Array>> {
  const text = await readFile(file, "utf8").catch((cause: unknown) => {
    const reason = existsSync(file) ? describeSystemError(cause) : "there is no such file";
    throw new AttestryError("USAGE_FILE", `${file} cannot be read: ${reason}.`, { cause });
  });
  // A secret store may change the line endings, or drop the last one.
  const [header = "", body = "", ...rest] = text.trim().split(/\r?\n/);
  if (header !== format && /^attestry join \d+$/.test(header))
    throw new AttestryError("FATAL_VERSION", `${file} was written by a newer version. Use that version.`);
  try {
    const keyring = parseKeyring(`${rest.join("\n")}\n`, file);
    const secret = decryptKeyring(keyring, await deriveKeyringKey(keyring.kdf, normalizePassphrase(passphrase)));
    const content = decrypt(secret, Buffer.from(body, "base64"), Buffer.from(header));
    if (content === undefined) throw new RangeError("the content was changed");
    const files = decodeCbor(content, { code: "FATAL_CORRUPT" }) as Map<string, Uint8Array>;
    if ([...files.keys()].some((path) => path.split(/[\\/]/).includes("..")))
      throw new RangeError("a path leaves the folder");
    return files;
  } catch (cause) {
    if (isAttestryError(cause) && cause.code === "USAGE") throw cause; // FIPS mode
    if (isAttestryError(cause) && cause.code === "USAGE_PASSPHRASE")
      throw new AttestryError(cause.code, `${file} has another passphrase: that of the notary's keys.`, { cause });
    const message = `${file} is damaged, or is not a join file. Write one on a running notary: attestry join --export FILE.`;
    throw new AttestryError("USAGE_FILE", message, { cause });
  }
}
