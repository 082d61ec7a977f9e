/** Metrics that warn of upcoming failures: disk space, certificates, witnesses, backups and the security log. */
import { getFips, X509Certificate } from "node:crypto";
import { readFile, statfs } from "node:fs/promises";
import { join } from "node:path";
import { parsePemCertificates } from "@attestry/core";
import { Counter, Gauge } from "prom-client";
import type { DataFolder } from "../folder/data-folder.ts";
import { readLastBackup } from "../folder/last-backup.ts";
import type { SecurityLog } from "../http/security-log.ts";
import type { Notary } from "../notary/notary.ts";

export interface OperationParts {
  readonly notary: Pick<Notary, "metrics" | "status" | "checkReady">;
  readonly folder: DataFolder;
  readonly securityLog: SecurityLog;
  /** The certificates that are in use now, PEM. */
  tls(): { readonly cert: string; readonly clientCa?: string } | undefined;
  /** When the certificate for PDF signatures expires, in seconds of Unix time. */
  readonly pdfExpiry?: number | undefined;
}

/** Values by label. An unknown value has no sample, since a 0 would be misread as a measurement. */
type Samples = Readonly<Record<string, number | undefined>>;

export function addOperationMetrics({ notary, folder, securityLog, tls, pdfExpiry }: OperationParts): void {
  const registers = [notary.metrics.registry];
  const gauge = (name: string, help: string, label: string, read: () => Promise<Samples>): void => {
    new Gauge({
      name,
      help,
      registers,
      labelNames: [label],
      async collect(): Promise<void> {
        const samples = await read();
        this.reset();
        for (const [one, value] of Object.entries(samples)) if (value !== undefined) this.set({ [label]: one }, value);
      },
    });
  };
  const disk = (blocks: "bavail" | "blocks") => async (): Promise<Samples> => {
    const bytesOf = (path: string) =>
      statfs(path).then(
        (found) => found[blocks] * found.bsize,
        () => undefined, // harmless: optional
      );
    return { data: await bytesOf(folder.folder), objects: await bytesOf(join(folder.folder, "objects")) };
  };
  gauge("attestry_disk_free_bytes", "Free space on the folder's disk.", "folder", disk("bavail"));
  gauge("attestry_disk_size_bytes", "Size of the folder's disk.", "folder", disk("blocks"));
  gauge(
    "attestry_certificate_expiry_seconds",
    "When the first certificate of a file expires (Unix time).",
    "use",
    async () => ({
      tls: firstExpiry(tls()?.cert),
      clients: firstExpiry(tls()?.clientCa),
      "pdf-signatures": pdfExpiry,
      "time-stamps": firstExpiry(
        await readFile(join(folder.keys, "tsa-certificates.pem"), "utf8").catch(() => undefined), // harmless: optional
      ),
    }),
  );
  gauge("attestry_witness_cosigned_seconds", "When the witness last cosigned (Unix time).", "witness", async () =>
    Object.fromEntries(notary.status.witnesses.map(({ name, lastTime }) => [name, lastTime])),
  );
  new Gauge({
    name: "attestry_ready",
    help: "Whether a statement would be registered now.",
    registers,
    async collect(): Promise<void> {
      this.set(
        await notary.checkReady().then(
          () => 1,
          () => 0, // harmless: reported
        ),
      );
    },
  });
  new Gauge({ name: "attestry_fips_mode", help: "Whether OpenSSL is in FIPS mode.", registers }).set(getFips());
  gauge("attestry_backup_seconds", "When the folder was last backed up (Unix time).", "folder", async () => ({
    data: readLastBackup(folder.folder),
  }));
  new Counter({
    name: "attestry_security_log_failures_total",
    help: "Lines that could not be written to the security log.",
    registers,
    collect(): void {
      this.reset();
      this.inc(securityLog.failures);
    },
  });
}

function firstExpiry(pem: string | undefined): number | undefined {
  if (pem === undefined) return undefined;
  try {
    return Math.min(...parsePemCertificates(pem).map((der) => new X509Certificate(der).validToDate.getTime() / 1000));
  } catch {
    return undefined; // harmless: optional; a damaged file must not hide the other metrics
  }
}
