/** Metrics that warn of upcoming failures: disk space, certificates, witnesses, backups and the security log. */

import { getFips } from "node:crypto";
import { readFile, statfs } from "node:fs/promises";
import { join } from "node:path";
import { addGauge, addLabeledGauge } from "@attestry/notary/internal/metrics";
import type { Notary } from "@attestry/notary/internal/notary";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { readLastBackupTime } from "@attestry/platform/internal/folder";
import type { SecurityLog } from "@attestry/platform/internal/http";
import { Counter } from "prom-client";
import { earliestExpiryOf } from "./checks/expiry.ts";

export interface OperationMetricsDeps {
  readonly notary: Pick<Notary, "metrics" | "status" | "checkReady">;
  readonly folder: DataFolder;
  readonly securityLog: SecurityLog;
  /** The certificates that are in use now, PEM. */
  getTlsCertificates(): { readonly cert: string; readonly clientCa?: string } | undefined;
  /** When the certificate for PDF signatures expires, in seconds of Unix time. */
  readonly pdfCertificateExpiresAt?: number | undefined;
}

export function addOperationMetrics({
  notary,
  folder,
  securityLog,
  getTlsCertificates,
  pdfCertificateExpiresAt,
}: OperationMetricsDeps): void {
  const { registry } = notary.metrics;
  const createDiskReader = (blockCountField: "bavail" | "blocks") => async () => {
    const bytesOf = (path: string) =>
      statfs(path).then(
        (stats) => stats[blockCountField] * stats.bsize,
        () => undefined, // harmless: optional
      );
    return { data: await bytesOf(folder.folder), objects: await bytesOf(join(folder.folder, "objects")) };
  };
  addLabeledGauge(
    registry,
    "attestry_disk_free_bytes",
    "Free space on the folder's disk.",
    "folder",
    createDiskReader("bavail"),
  );
  addLabeledGauge(
    registry,
    "attestry_disk_size_bytes",
    "Size of the folder's disk.",
    "folder",
    createDiskReader("blocks"),
  );
  addLabeledGauge(
    registry,
    "attestry_certificate_expiry_seconds",
    "When the first certificate of a file expires (Unix time).",
    "use",
    async () => ({
      tls: tryReadExpiry(getTlsCertificates()?.cert),
      clients: tryReadExpiry(getTlsCertificates()?.clientCa),
      "pdf-signatures": pdfCertificateExpiresAt,
      "time-stamps": tryReadExpiry(
        await readFile(join(folder.keys, "tsa-certificates.pem"), "utf8").catch(() => undefined), // harmless: optional
      ),
    }),
  );
  addLabeledGauge(
    registry,
    "attestry_witness_cosigned_seconds",
    "When the witness last cosigned (Unix time).",
    "witness",
    async () => Object.fromEntries(notary.status.witnesses.map(({ name, lastTime }) => [name, lastTime])),
  );
  addGauge(registry, "attestry_ready", "Whether a statement would be registered now.", () =>
    notary.checkReady().then(
      () => true,
      () => false, // harmless: reported
    ),
  );
  addGauge(registry, "attestry_fips_mode", "Whether OpenSSL is in FIPS mode.", getFips);
  addLabeledGauge(
    registry,
    "attestry_backup_seconds",
    "When the folder was last backed up (Unix time).",
    "folder",
    async () => ({
      data: readLastBackupTime(folder.folder),
    }),
  );
  new Counter({
    name: "attestry_security_log_failures_total",
    help: "Lines that could not be written to the security log.",
    registers: [registry],
    collect(): void {
      this.reset();
      this.inc(securityLog.failedLineCount);
    },
  });
}

function tryReadExpiry(pem: string | undefined): number | undefined {
  if (pem === undefined) return undefined;
  try {
    return earliestExpiryOf(pem);
  } catch {
    return undefined; // harmless: optional; a damaged file must not hide the other metrics
  }
}
