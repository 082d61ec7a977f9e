/** The data folder: the path of each file in it, and the administrator's token. */

import { randomBytes } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, encodeBase64Url, isAttestryError } from "@attestry/core";
import { makeFolder, protect } from "@attestry/files";
import { readPrivateFile, replacePrivateFile, writePrivateFile } from "../system/private-file.ts";
import { systemReason } from "../system/system-reason.ts";
import { databasePath } from "./database-path.ts";

export interface DataFolder {
  readonly folder: string;
  readonly keys: string;
  /** The local user's own signing key. */
  readonly issuerKey: string;
  /** The notary's own signing key, for its own records, such as custody events. */
  readonly custodyKey: string;
  readonly issuers: string;
  /** The map of current state. It is a cache, which can be rebuilt from the log. */
  readonly map: string;
  /** The index of files' hashes. It is also a cache that can be rebuilt from the log. */
  readonly digests: string;
  /** The folder of the registers' search index: a cache too, and encrypted. */
  readonly searchIndex: string;
  /** Credentials, sessions, administrative actions. */
  readonly access: string;
  /** How users sign in at the portal; written by the operator. */
  readonly portal: string;
  /** The name, seal and contact in the portal; written by the operator. */
  readonly agency: string;
  /** Exists in a folder of `attestry demo`. */
  readonly demoMark: string;
  readonly adminToken: string;
  /** Sessions, links and administrator's tokens that have ended, but whose end is not in the log yet. */
  readonly unloggedEndings: string;
  /** Sign-ins and refusals. */
  readonly securityLog: string;
  readonly witness: string;
  /** A checkpoint of the log that others have seen and that the log lacks. */
  readonly missingCheckpoint: string;
  /** When this machine was booted, by its own clock. */
  readonly clock: string;
  /** Exists while nothing confirms that some time has passed. */
  readonly unconfirmedTime: string;
  /** The vault's content, unless that is in a database or a bucket. It may be a volume of its own. */
  readonly objects: string;
  /** The name of the marker that this volume must have. */
  readonly volumeNote: string;
  /** Latencies of registrations, for plots. */
  readonly latency: string;
  /** Signed counts of what the notary has stored, which the audit compares with the databases. */
  readonly mark: string;
  /** The result of the last audit that the notary ran. */
  readonly lastAudit: string;
  /** How far the audit has come that the notary is running, or was when it stopped. */
  readonly unfinishedAudit: string;
  /** Exists while the last `attestry audit` has failed. */
  readonly failedAudit: string;
  /** The mismatches that are not repaired yet. */
  readonly alarms: string;
  /** A cache of the guards' reports. If it is lost, the guards send them again. */
  readonly guardReports: string;
  /** How the people on duty are reached; written by the operator. */
  readonly notices: string;
  /** Notices that are not delivered yet. */
  readonly outbox: string;
  /** Retention periods, and where the vault's keys are; written by the operator. */
  readonly vaultConfig: string;
  readonly vaultKeyring: string;
  /** The keyring's passphrase, when the operator sets none. */
  readonly vaultPassphrase: string;
  /** Registers of land, births and court orders. */
  readonly registers: string;
  /** A second copy of the secret that hides the registers' facts from readers of the log. */
  readonly registersBlinding: string;
  /** The keyring for the names in the registers, in the same format as the vault's. */
  readonly registersKeyring: string;
  readonly registersPassphrase: string;
}

/** The paths in a data folder; creates nothing. */
export function dataFolder(folder: string): DataFolder {
  return {
    folder,
    keys: join(folder, "keys"),
    issuerKey: join(folder, "keys", "issuer.pem"),
    custodyKey: join(folder, "keys", "custody.pem"),
    issuers: join(folder, "issuers.db"),
    map: join(folder, "map.db"),
    digests: join(folder, "digests.cache"),
    searchIndex: join(folder, "search.cache"),
    securityLog: join(folder, "security.log"),
    access: join(folder, "access.db"),
    portal: join(folder, "portal.json"),
    agency: join(folder, "agency.json"),
    demoMark: join(folder, "attestry-demo.json"),
    adminToken: join(folder, "admin.token"),
    unloggedEndings: join(folder, "endings.json"),
    witness: join(folder, "witness.db"),
    missingCheckpoint: join(folder, "missing.checkpoint"),
    clock: join(folder, "clock.json"),
    unconfirmedTime: join(folder, "clock.unconfirmed"),
    objects: join(folder, "objects"),
    volumeNote: join(folder, "objects.volume"),
    latency: join(folder, "latency.json"),
    mark: join(folder, "notary.mark"),
    lastAudit: join(folder, "audit.json"),
    unfinishedAudit: join(folder, "audit.progress"),
    failedAudit: join(folder, "audit.failed"),
    alarms: join(folder, "alarms.json"),
    guardReports: join(folder, "guard-reports.json"),
    notices: join(folder, "notices.json"),
    outbox: join(folder, "outbox.json"),
    vaultConfig: join(folder, "vault.json"),
    vaultKeyring: join(folder, "keys", "vault.keyring"),
    vaultPassphrase: join(folder, "keys", "vault.passphrase"),
    registers: join(folder, "registers.db"),
    registersBlinding: join(folder, "keys", "registers.blinding"),
    registersKeyring: join(folder, "keys", "registers.keyring"),
    registersPassphrase: join(folder, "keys", "registers.passphrase"),
  };
}

/** Creates the folder with access for its owner only, if it does not exist. @throws USAGE_FILE */
export function createDataFolder(folder: string): DataFolder {
  try {
    makeFolder(folder, 0o700);
    // Windows has no umask, so files are private only if their folder is. One that holds other things is left alone.
    if (process.platform === "win32" && (existsSync(join(folder, "keys")) || readdirSync(folder).length === 0))
      protect(folder);
  } catch (cause) {
    const message = `The data folder ${folder} cannot be created: ${systemReason(cause)}. Name another: --data DIR.`;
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
  return existsSync(databasePath(folder)) || existsSync(join(keys, "log-es256.pem"));
}

/**
 * The administrator's token, created at the first start: 32 random bytes as base64url in a file of mode 0600.
 * @throws USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function openAdminToken(path: string): Promise<string> {
  try {
    return (await readPrivateFile(path)).trim();
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
  }
  return writeAdminToken(path, writePrivateFile);
}

/** Writes a new token, by default over the old one. @throws as `openAdminToken` */
export async function writeAdminToken(
  path: string,
  write: typeof writePrivateFile = replacePrivateFile,
): Promise<string> {
  const token = encodeBase64Url(randomBytes(32));
  await write(path, `${token}\n`);
  return token;
}
