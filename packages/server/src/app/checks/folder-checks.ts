/** The checks of a data folder. They need no passphrase, change no data, and work whether or not the notary runs. */

import fs from "node:fs";
import { basename, join } from "node:path";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { secondsPerDay } from "@attestry/core/internal/units";
import { exposureOf } from "@attestry/files";
import { readSignInConfig } from "@attestry/notary/internal/access-store";
import { type DeliveryRecord, readDeliveryRecord, readNoticeConfig } from "@attestry/notary/internal/notices";
import { networkShareOf, readRetirementReason } from "@attestry/platform/internal/folder";
import { listKeyFiles } from "@attestry/platform/internal/keys";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { listWriteAheadFiles } from "@attestry/platform/internal/sqlite";
import { readVaultConfig } from "@attestry/vault/internal/vault";
import { findSealProblem, readAgency } from "../agency.ts";
import { readAuditReport } from "../audit/audit-report.ts";
import { type BackupSubject, backupChecks } from "./backup-checks.ts";
import { checkDelivery } from "./check-delivery.ts";
import { checkExpiry, earliestExpiryOf, secondsOf } from "./expiry.ts";
import type { CheckResult, Checks } from "./finding.ts";

export interface FolderSubject extends BackupSubject {
  readonly running?: NonNullable<BackupSubject["running"]> & {
    readonly deliveryRecord: DeliveryRecord;
    readonly auditIntervalSeconds: number | undefined;
  };
}

export const folderChecks: Checks<FolderSubject> = {
  permissions({ folder: { folder, keys, adminToken } }) {
    const listPaths = (path: string): string[] => fs.readdirSync(path).map((name) => join(path, name));
    const statOf = (path: string) => fs.statSync(path, { throwIfNoEntry: false });
    // On Windows the databases have the folder's access list.
    const secretPaths = [...(process.platform === "win32" ? [folder] : []), adminToken, ...listPaths(keys)];
    const exposures = secretPaths.filter(fs.existsSync).map((path) => ({ path, ...exposureOf(path) }));
    const owner = fs.statSync(keys).uid;
    const dataFiles = listPaths(folder).filter((path) => /\.(db(-wal|-shm)?|mark|log|time)$/.test(path));
    const foreignFiles = [...dataFiles, ...listPaths(keys)].filter((path) => (statOf(path)?.uid ?? owner) !== owner);
    const findings = [
      ...exposures.flatMap((exposure): CheckResult[] =>
        exposure.state === "open" ? [{ code: "permissions-open", about: exposure.path, remedy: exposure.remedy }] : [],
      ),
      ...foreignFiles.map((about): CheckResult => ({ code: "permissions-foreign", about, ownerId: owner })),
    ];
    if (findings.length > 0) return findings;
    const unknownExposure = exposures.find(({ state }) => state === "unknown");
    if (unknownExposure !== undefined)
      throw new Error(`The access list of ${unknownExposure.path} cannot be read. Review it yourself.`);
    return { code: "permissions-private" };
  },

  async keys({ folder: { keys, vaultPassphrase, registersPassphrase } }) {
    const unencryptedKeys = (await listKeyFiles(keys)).filter(
      ({ path, encrypted }) => !encrypted && fs.readFileSync(path).includes("PRIVATE KEY"),
    );
    const names = [
      ...unencryptedKeys.map(({ path }) => path),
      ...[vaultPassphrase, registersPassphrase].filter(fs.existsSync),
    ].map((path) => basename(path));
    if (names.length === 0) return { code: "keys-encrypted" };
    return { code: names.every((name) => name === "issuer.pem") ? "keys-of-user" : "keys-exposed", names };
  },

  leftovers({ folder: { folder, keys } }) {
    const findings: CheckResult[] = [];
    const problem = readRetirementReason(folder);
    if (problem !== undefined) findings.push({ code: "folder-retired", problem });
    const previousKeyPath = join(keys, "previous-log-es256.pem");
    if (fs.existsSync(previousKeyPath)) findings.push({ code: "keys-replaced", about: previousKeyPath });
    return findings;
  },

  async settings({ folder: { folder, vaultConfig, portal, agency, notices } }) {
    try {
      loadSettings(folder)?.readAllValues();
      readVaultConfig(vaultConfig);
      const sealProblem = await findSealProblem(readAgency(agency));
      await readSignInConfig(portal);
      await readNoticeConfig(notices);
      if (sealProblem === undefined) return { code: "settings-valid" };
      return { code: "settings-seal", problem: sealProblem[0], remedy: sealProblem[1] };
    } catch (error) {
      return { code: "settings-invalid", problem: (error as Error).message };
    }
  },

  disk({ folder: { folder, objects } }) {
    const hasOwnVolume = fs.existsSync(objects) && fs.statSync(objects).dev !== fs.statSync(folder).dev;
    const findings = (hasOwnVolume ? [folder, objects] : [folder]).map((path) => checkSpace(path, fs.statfsSync(path)));
    const share = networkShareOf(folder);
    if (share !== undefined) findings.push({ code: "disk-shared", about: share });
    for (const { database, bytes } of listWriteAheadFiles(folder))
      if (bytes > 200e6) findings.push({ code: "disk-held", about: database });
    return findings;
  },

  ...backupChecks,

  audit({ folder: { lastAudit }, now, running }) {
    const report = readAuditReport(lastAudit);
    if (report === undefined) return { code: "audit-missing" };
    const { findings: count, problem, endedAt: time } = report;
    if (count > 0) return { code: "audit-failed", count, time };
    if (problem !== undefined) return { code: "audit-stopped", problem: problem.message, time };
    const maxAgeSeconds = Math.max(secondsPerDay, running?.auditIntervalSeconds ?? 0) + secondsPerDay;
    return { code: now - secondsOf(time) > maxAgeSeconds ? "audit-old" : "audit-passed", time };
  },

  notices: async ({ folder, now, running }) =>
    checkDelivery(await readNoticeConfig(folder.notices), running?.deliveryRecord ?? readDeliveryRecord(folder), now),

  async secrets({ folder: { notices, portal }, now }) {
    // The settings name a day, which was read in UTC.
    const checkSecret = (about: string, setting: string, expiresAt: number | undefined): CheckResult =>
      expiresAt === undefined
        ? { code: "secret-undated", about, names: [setting] }
        : { ...checkExpiry("secret", expiresAt, now), about, deadlineDay: formatLocalDay(expiresAt, "UTC") };
    const findings = (await readSignInConfig(portal)).providers
      .filter(({ clientSecretFile, clientSecretExpires }) => clientSecretFile && clientSecretExpires !== "never")
      .map(({ label, clientSecretExpires: day }) =>
        checkSecret(label, "clientSecretExpires", day === undefined ? undefined : secondsOf(day)),
      );
    const login = (await readNoticeConfig(notices)).mail?.login;
    if (login?.kind === "oauth") findings.push(checkSecret("mail", "secretExpires", login.secretExpiresAt));
    return findings;
  },

  stamps({ folder: { keys }, now }) {
    const path = join(keys, "tsa-certificates.pem");
    return fs.existsSync(path) ? checkExpiry("stamps", earliestExpiryOf(fs.readFileSync(path, "utf8")), now) : [];
  },

  rotation({ folder: { securityLog } }) {
    const size = fs.statSync(securityLog, { throwIfNoEntry: false })?.size ?? 0;
    return size > 200e6 ? { code: "rotation-due", about: securityLog } : [];
  },
};

export function checkSpace(
  about: string,
  { bavail, blocks, bsize }: Pick<fs.StatsFs, "bavail" | "blocks" | "bsize">,
): CheckResult {
  const freeMegabytes = Math.floor((bavail * bsize) / 1e6);
  if (freeMegabytes < 100) return { code: "disk-full", about, freeMegabytes };
  return { code: bavail < blocks / 10 ? "disk-low" : "disk-free", about, freeMegabytes };
}
