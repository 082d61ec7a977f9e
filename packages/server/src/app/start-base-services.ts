/** Opens what every feature builds on: the data folder, the log, notices and alarms, backups and time stamps. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Notary } from "@attestry/notary/internal/notary";
import { loadNotices } from "@attestry/notary/internal/notices";
import {
  checkNoDemo,
  checkNoWitness,
  createDataFolder,
  type DataFolder,
} from "@attestry/platform/internal/data-folder";
import { adjustDiskReserve, checkRestoreFinished, isRehearsalFolder } from "@attestry/platform/internal/folder";
import { createNotaryAuthority } from "@attestry/platform/internal/tsa";
import { type Logger, pino } from "pino";
import { type Agency, readAgency } from "./agency.ts";
import { loadAlarms } from "./alarms/alarms.ts";
import { createBackups } from "./backup/backups.ts";
import { type WriterWatch, watchWriter } from "./backup/writer/writer-watch.ts";
import { prepareSharedKeys, type SharedKeys } from "./keys/shared/shared-keys.ts";
import { parseTimeZone } from "./office.ts";
import { openNotary } from "./open-notary.ts";
import { cannotSignError, createPdfSigning, type PdfSigning } from "./pdf-signing.ts";
import type { ServerOptions } from "./server-options.ts";
import { upgradeAuthorityRoot } from "./upgrade/tsa-root.ts";

export interface BaseServices {
  readonly folder: DataFolder;
  readonly agency: Agency | undefined;
  readonly notary: Notary;
  readonly notices: Awaited<ReturnType<typeof loadNotices>>;
  readonly alarms: ReturnType<typeof loadAlarms>;
  readonly backups: ReturnType<typeof createBackups>;
  readonly writerWatch: WriterWatch;
  readonly authority: ReturnType<typeof createNotaryAuthority>;
  readonly pdfSigning: PdfSigning | undefined;
  /** Undefined without a shared database. */
  readonly sharedKeys: SharedKeys | undefined;
  /** In seconds. */
  readonly now: () => number;
  readonly logger: Logger;
}

/** @param cleanup Gets whatever must be closed */
export async function startBaseServices(
  options: ServerOptions,
  cleanup: AsyncDisposableStack,
  isPublicRegister: (name: string) => boolean,
): Promise<BaseServices> {
  const { logger = pino({ level: "silent" }) } = options;
  const timeZone = options.timeZone === undefined ? undefined : parseTimeZone(options.timeZone);
  const folder = createDataFolder(options.data);
  checkNoWitness(folder);
  if (options.isDemo !== true) checkNoDemo(folder);
  const agency = options.agency ?? readAgency(folder.agency);
  checkRestoreFinished(folder.folder);
  await adjustDiskReserve(folder.folder);
  let pdfSigning: PdfSigning | undefined; // set later: PDF signing needs the time stamp authority, named after the log
  const signPdf = async (pdf: Uint8Array): Promise<Uint8Array> => {
    if (options.pdfProblem !== undefined) throw cannotSignError();
    // PDF readers would show a rehearsal's paper as signed by the agency.
    return isRehearsalFolder(folder.folder) ? pdf : (pdfSigning?.sign(pdf) ?? pdf);
  };
  let finishBackups: (() => Promise<void>) | undefined;
  cleanup.defer(() => finishBackups?.()); // runs after the notary has closed
  const { database, passphrase, publicUrl, pdfCertificate } = options;
  const startSharingKeys =
    database === undefined ? undefined : await prepareSharedKeys({ folder, database, passphrase });
  const notaryOptions = { ...options, agency, timeZone, signPdf };
  const notary = cleanup.adopt(await openNotary(notaryOptions), (resource) => resource.close());
  const { peers, gate } = notary;
  const notices = await loadNotices({
    folder,
    origin: notary.origin,
    agency,
    publicUrl: options.publicUrl,
    clock: options.clock,
    timeZone,
    peers,
    logger,
    gate,
    delays: options.noticeTimes,
  });
  cleanup.defer(notices.close);
  const { mismatches } = notary.state;
  let sharedKeys: SharedKeys | undefined;
  const alarms = loadAlarms({
    hasOutdatedKeys: startSharingKeys && (async () => (await sharedKeys?.hasOutdatedKeys()) === true),
    folder,
    mismatches,
    notices,
    peers,
    isPublicRegister,
    registry: notary.metrics.registry,
    logger,
  });
  cleanup.defer(alarms.close);
  const backups = createBackups({
    plan: options.backups,
    notaryOptions: { data: folder.folder, database: options.database, passphrase: options.passphrase },
    peers: gate.mayRun({ activeCopy: true }) ? peers : undefined,
    gate,
    onSnapshot: () => writerWatch.run(),
    onFailure: () => notary.compareSavedCheckpoint("The backup"),
    notices,
    logger,
  });
  cleanup.defer(backups.close);
  const writerWatch = watchWriter({
    data: folder.folder,
    notary,
    database,
    backup: options.backups && { ...options.backups, passphrase },
    times: options.heartbeatTimes,
    logger,
  });
  finishBackups = () => backups.finish().then(writerWatch.close);
  const now = (): number => Math.floor((options.clock ?? Date.now)() / 1000);
  const { origin } = notary;
  await upgradeAuthorityRoot({ folder: folder.keys, passphrase, logger });
  const authorityOptions = { folder: folder.keys, origin, publicUrl, passphrase, now, logger };
  sharedKeys = await startSharingKeys?.(notary, {
    serveOnly: options.serveOnly === true,
    createTimeStampKeys: async () =>
      existsSync(join(folder.keys, "tsa-certificates.pem")) || createNotaryAuthority(authorityOptions).certificates(),
  });
  const authority = createNotaryAuthority({ ...authorityOptions, getKeysVersion: () => sharedKeys?.timeStampDigest });
  pdfSigning = pdfCertificate && (await createPdfSigning(pdfCertificate, { authority, now, logger }));
  return {
    folder,
    agency,
    notary,
    notices,
    alarms,
    backups,
    writerWatch,
    authority,
    pdfSigning,
    sharedKeys,
    now,
    logger,
  };
}
