/** The checks of the databases and the stored records. They change nothing, and work whether or not the notary runs. */

import { isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { redactOneFrame } from "@attestry/evidence/internal/redact-one-frame";
import { openIssuerStore } from "@attestry/notary/internal/log-store";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Storage } from "@attestry/platform/internal/db";
import { readReplicas } from "@attestry/platform/internal/postgres";
import { listMissingSnapshotOptions } from "@attestry/platform/internal/sqlserver";
import { openRegisterStore, readWrappedKey } from "@attestry/registers/internal/store";
import { buildIndexStatements, openCatalogue } from "@attestry/vault/internal/tables";
import {
  createMissingKeyCheck,
  findVolumeProblem,
  type ObjectsConfig,
  openConfiguredBucket,
  readKeyringStatus,
  readVaultConfig,
} from "@attestry/vault/internal/vault";
import { openAccessStore } from "../upgrade/legacy-files.ts";
import { checkLapse, expiryOf, warningSeconds } from "./expiry.ts";
import type { Checks } from "./finding.ts";

export interface StorageSubject {
  readonly folder: DataFolder;
  readonly storage: Storage;
  /** Seconds of Unix time. */
  readonly now: number;
}

/** A trial starts several programs, and each view of the checklist runs the checks. So a success counts for a while. */
const ffmpegTrialSeconds = 3600;
let lastFfmpegTrial = Number.NEGATIVE_INFINITY;

export const storageChecks: Checks<StorageSubject> = {
  async indexes({ storage }) {
    const catalogue = await openCatalogue(storage, { readOnly: true });
    const names = await catalogue.listMissingIndexes().finally(catalogue.close);
    if (names.length === 0) return { code: "indexes-present" };
    const statements = storage.database && buildIndexStatements(storage.database, names).join(" ");
    return { code: "indexes-missing", names, ...(statements && { problem: statements }) };
  },

  async snapshots({ storage: { database } }) {
    if (database?.kind !== "sqlserver") return [];
    const statements = await listMissingSnapshotOptions(database);
    return statements.length === 0 ? { code: "snapshots-on" } : { code: "snapshots-off", names: statements };
  },

  async replicas({ storage: { database } }) {
    const replicas = database?.kind === "postgres" ? await readReplicas(database) : undefined;
    return replicas === undefined ? [] : { code: `replicas-${replicas.mode}`, names: replicas.names };
  },

  async ffmpeg({ storage, now }) {
    const catalogue = await openCatalogue(storage, { readOnly: true });
    const newestObjects = await catalogue.findObjects({ limit: 1000 }).finally(catalogue.close);
    if (!newestObjects.some(({ contentType = "" }) => /^(video|audio)\//.test(contentType))) return [];
    try {
      if (Math.abs(now - lastFfmpegTrial) >= ffmpegTrialSeconds) {
        await redactOneFrame();
        lastFfmpegTrial = now;
      }
      return { code: "ffmpeg-present" };
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      return error.data?.["problem"] === "no_ffmpeg"
        ? { code: "ffmpeg-missing" }
        : { code: "ffmpeg-unusable", problem: error.message };
    }
  },

  async tokens({ storage, now }) {
    const store = await openAccessStore(storage, { readOnly: true });
    const credentials = await store.listCredentials().finally(store.close);
    const findings = credentials.flatMap(({ name: about, revokedAt, expiresAt }) =>
      revokedAt === undefined && expiresAt !== undefined
        ? checkLapse("token", { about, expiresAt }, now, 14 * secondsPerDay)
        : [],
    );
    return findings.length > 0 ? findings : { code: "tokens-valid" };
  },

  async issuers({ storage, now }) {
    const store = await openIssuerStore(storage, { readOnly: true });
    const roots = (await store.list().finally(store.close)).filter(({ kind, revoked }) => kind === "root" && !revoked);
    const findings = roots.flatMap(({ id: about, material }) =>
      checkLapse("issuer", { about, expiresAt: expiryOf(material) }, now, warningSeconds),
    );
    return findings.length > 0 ? findings : { code: "issuers-valid" };
  },

  async vault({ folder, storage }) {
    const catalogue = await openCatalogue(storage, { readOnly: true });
    const wrapperIds = await catalogue.listWrapperIds().finally(catalogue.close);
    return wrapperIds.some(createMissingKeyCheck(folder)) ? { code: "vault-key-missing" } : [];
  },

  async registers({ folder, storage }) {
    const store = await openRegisterStore(storage, { readOnly: true }).catch(
      fallbackIf(hasCode("NOT_FOUND"), undefined),
    );
    const wrappedKey = store && (await readWrappedKey(store).finally(store.close));
    if (wrappedKey === undefined) return [];
    const status = readKeyringStatus(folder, wrappedKey);
    if (status === "fits") return { code: "registers-key-present" };
    return { code: status === "unfinished" ? "registers-key-unfinished" : "registers-key-missing" };
  },

  // It writes nothing: under Object Lock a trial file could not be removed.
  async objects({ folder }) {
    const problem = findVolumeProblem(folder);
    if (problem !== undefined) return { code: "objects-unavailable", problem };
    const config = readObjectsConfig(folder.vaultConfig);
    if (config?.kind !== "s3") return [];
    try {
      const bucket = await openConfiguredBucket(config, folder.folder);
      await bucket.versions("", { pageSize: 1 }).next();
      return { code: "objects-listed", about: config.url, hasObjectLock: await bucket.hasObjectLock() };
    } catch (error) {
      return { code: "objects-unavailable", problem: (error as Error).message };
    }
  },
};

/** Undefined if `vault.json` is invalid, which the check `settings` reports. */
function readObjectsConfig(path: string): ObjectsConfig | undefined {
  try {
    return readVaultConfig(path).objects;
  } catch {
    return undefined; // harmless: reported
  }
}
