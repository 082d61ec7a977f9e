/** The data folder: the path of each file in it, and the administrator's token. */

import { randomBytes } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, encodeBase64Url } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { makeFolder, protect } from "@attestry/files";
import { readPrivateFile, replacePrivateFile, writePrivateFile } from "../system/private-file.ts";
import { describeSystemError } from "../system/system-reason.ts";
import { logDatabasePath } from "./log-database-path.ts";

const relativePaths = {
  keys: "keys",
  /** The local user's own signing key. */
  issuerKey: "keys/issuer.pem",
  /** The notary's own signing key, for its own records, such as custody events. */
  custodyKey: "keys/custody.pem",
  issuers: "issuers.db",
  /** The map of current state. It is a cache, which can be rebuilt from the log. */
  map: "map.db",
  /** The index of files' hashes. It is also a cache that can be rebuilt from the log. */
  digests: "digests.cache",
  /** The folder of the registers' search index: a cache too, and encrypted. */
  searchIndex: "search.cache",
  /** For each feed, the fingerprints of the rows that its last export had: a cache. */
  feedCache: "feeds.cache",
  /** Credentials, sessions, administrative actions. */
  access: "access.db",
  /** How users sign in at the portal; written by the operator. */
  portal: "portal.json",
  /** The name, seal and contact in the portal; written by the operator. */
  agency: "agency.json",
  /** Exists in a folder of `attestry demo`. */
  demoMark: "attestry-demo.json",
  adminToken: "admin.token",
  /** Sessions, links and administrator's tokens that have ended, but whose end is not in the log yet. */
  unloggedEndings: "endings.json",
  /** Sign-ins and refusals. */
  securityLog: "security.log",
  witness: "witness.db",
  /** A checkpoint of the log that others have seen and that the log lacks. */
  missingCheckpoint: "missing.checkpoint",
  /** When this machine was booted, by its own clock. */
  clock: "clock.json",
  /** Exists while nothing confirms that some time has passed. */
  unconfirmedTime: "clock.unconfirmed",
  /** The vault's content, unless that is in a database or a bucket. It may be a volume of its own. */
  objects: "objects",
  /** The name of the marker that this volume must have. */
  volumeNote: "objects.volume",
  /** Latencies of registrations, for plots. */
  latency: "latency.json",
  /** Signed counts of what the notary has stored, which the audit compares with the databases. */
  mark: "notary.mark",
  /** The result of the last audit that the notary ran. */
  lastAudit: "audit.json",
  /** How far the audit has come that the notary is running, or was when it stopped. */
  unfinishedAudit: "audit.progress",
  /** Exists while the last `attestry audit` has failed. */
  failedAudit: "audit.failed",
  /** The mismatches that are not repaired yet. */
  alarms: "alarms.json",
  /** A cache of the guards' reports. If it is lost, the guards send them again. */
  guardReports: "guard-reports.json",
  /** The devices' last reports. */
  deviceReports: "device-reports.json",
  /** How the people on duty are reached; written by the operator. */
  notices: "notices.json",
  /** Notices that are not delivered yet. */
  outbox: "outbox.json",
  /** The warnings that the people on duty were told of. */
  toldFindings: "told.json",
  /** The address and the ways to sign in, as of the last start. */
  signInMethods: "ways-in.json",
  /** When mail and the webhook last worked, and how they fail. */
  deliveries: "deliveries.json",
  /** Retention periods, and where the vault's keys are; written by the operator. */
  vaultConfig: "vault.json",
  vaultKeyring: "keys/vault.keyring",
  /** The keyring's passphrase, when the operator sets none. */
  vaultPassphrase: "keys/vault.passphrase",
  /** Registers of land, births and court orders. */
  registers: "registers.db",
  /** A second copy of the secret that hides the registers' facts from readers of the log. */
  registersBlinding: "keys/registers.blinding",
  /** The keyring for the names in the registers, in the same format as the vault's. */
  registersKeyring: "keys/registers.keyring",
  registersPassphrase: "keys/registers.passphrase",
  /** The secret with which the notaries of a database share their keys, together with the passphrase. */
  keySharing: "keys/sharing.json",
} as const;

export type DataFolder = { readonly folder: string } & { readonly [Name in keyof typeof relativePaths]: string };

/** The paths in a data folder; creates nothing. */
export function dataFolder(folder: string): DataFolder {
  const paths = Object.entries(relativePaths).map(([name, path]) => [name, join(folder, path)]);
  return { folder, ...Object.fromEntries(paths) };
}

/** Creates the folder with access for its owner only, if it does not exist. @throws USAGE_FILE */
export function createDataFolder(folder: string): DataFolder {
  try {
    makeFolder(folder, 0o700);
    // Windows has no umask, so files are private only if their folder is. One that holds other things is left alone.
    if (process.platform === "win32" && (existsSync(join(folder, "keys")) || readdirSync(folder).length === 0))
      protect(folder);
  } catch (cause) {
    const message = `The data folder ${folder} cannot be created: ${describeSystemError(cause)}. Name another: --data DIR.`;
    throw new AttestryError("USAGE_FILE", message, { cause });
  }
  return dataFolder(folder);
}

/** The names of the key files in a witness's `keys/` folder. */
export const witnessKeyFiles = { ed25519: "witness-ed25519.pem", mlDsa44: "witness-mldsa44.pem" } as const;

/** True even for a witness's folder that has lost its `witness.db`. */
export function isWitnessFolder({ folder, keys, witness }: DataFolder): boolean {
  return (existsSync(witness) || existsSync(join(keys, witnessKeyFiles.ed25519))) && !hasNotary({ folder, keys });
}

/**
 * Refuses to run a witness in a notary's folder, since both would be lost together.
 * @throws USAGE
 */
export function checkNoNotary({ folder, keys }: DataFolder): void {
  if (!hasNotary({ folder, keys })) return;
  throw new AttestryError("USAGE", `${folder} is a notary's data folder. Give the witness its own: --data DIR.`);
}

/** @throws USAGE when the folder is a witness's, and has no log */
export function checkNoWitness({ folder, keys, witness }: DataFolder): void {
  if (!existsSync(witness) || hasNotary({ folder, keys })) return;
  throw new AttestryError("USAGE", `${folder} is a witness's data folder. Give the notary its own: --data DIR.`);
}

/**
 * Refuses a demo's folder, since its records are invented and its visitors may have edited them.
 * @throws USAGE
 */
export function checkNoDemo({ folder, demoMark }: DataFolder): void {
  if (!existsSync(demoMark)) return;
  const message = `${folder} is the folder of a demo. Start that with attestry demo, or give the notary its own: --data DIR.`;
  throw new AttestryError("USAGE", message);
}

/** Whether the folder is a notary's: it has the log's file or, if the log is in a database, the log's key. */
function hasNotary({ folder, keys }: Pick<DataFolder, "folder" | "keys">): boolean {
  return existsSync(logDatabasePath(folder)) || existsSync(join(keys, "log-es256.pem"));
}

/**
 * The administrator's token, created at the first start: 32 random bytes as base64url in a file of mode 0600.
 * @throws USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function loadOrCreateAdminToken(path: string): Promise<string> {
  const stored = await readPrivateFile(path).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  return stored?.trim() ?? writeAdminToken(path, writePrivateFile);
}

/** Writes a new token, by default over the old one. @throws as `loadOrCreateAdminToken` */
export async function writeAdminToken(
  path: string,
  write: typeof writePrivateFile = replacePrivateFile,
): Promise<string> {
  const token = encodeBase64Url(randomBytes(32));
  await write(path, `${token}\n`);
  return token;
}
