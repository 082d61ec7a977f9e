/**
 * A notary with its HTTP server: opens the data folder, applies the safeguards for a public address, and shuts down
 * gracefully.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError, keyThumbprint } from "@attestry/core";
import { type Logger, pino } from "pino";
import { type Access, openAccess } from "../access/access.ts";
import { type InvitationLink, invitationLink, pageOf, passkeyAddressOf } from "../access/people/address.ts";
import { localPrincipal } from "../access/roles.ts";
import { hostAmong } from "../anchoring/evm/own-chain.ts";
import { checkNoDemo, checkNoWitness, createDataFolder, openAdminToken } from "../folder/data-folder.ts";
import { checkRestored, whyRetired } from "../folder/folder-state.ts";
import { adjustReserve } from "../folder/reserve.ts";
import { openGuards } from "../guards/guards.ts";
import { listen, passphraseWanted, stop } from "../http/listen.ts";
import { openSecurityLog } from "../http/security-log.ts";
import { replaceTls, type Tls } from "../http/tls.ts";
import { openOrCreatePublicKey } from "../keys/file-signer.ts";
import { checkFipsProvider } from "../keys/fips.ts";
import { readOwnKeys } from "../keys/own-keys.ts";
import { localUserName } from "../log/issuers/issuers.ts";
import { createOwnState } from "../log/map/own-state.ts";
import type { Notary, NotaryOptions } from "../notary/notary.ts";
import { openNotices } from "../notices/notices.ts";
import type { OutboxTimes } from "../notices/outbox.ts";
import type { PdfCertificate } from "../pades/index.ts";
import { leading } from "../peers/peers.ts";
import { openPrograms } from "../programs/programs.ts";
import { openRegisters } from "../registers/open.ts";
import type { Registers } from "../registers/registers.ts";
import type { StrangerLimits } from "../registers/state/allowance.ts";
import { isLoopback } from "../system/loopback.ts";
import { openTimeStampAuthority } from "../tsa/open.ts";
import { openVault } from "../vault/open.ts";
import { createWallets } from "../wallets/wallets.ts";
import { readAgency, sealProblem } from "./agency.ts";
import { openAlarms } from "./alarms/alarms.ts";
import { tellStalls } from "./alarms/stalls.ts";
import { type AppOptions, createApp } from "./app.ts";
import { addAuditMetrics } from "./audit/metrics.ts";
import { openAuditing } from "./audit/schedule.ts";
import { type BackupPlan, openBackups } from "./backup/schedule.ts";
import { collections } from "./collections.ts";
import { parseRegisters, parseTimeZone } from "./office.ts";
import { addOperationMetrics } from "./operation-metrics.ts";
import { openPdfSigning, type PdfSigning } from "./pdf-signing.ts";
import { routeLimits } from "./routes/limits.ts";
import { unconfirmedWarnings } from "./unconfirmed.ts";
import { copyAccess, findAccessUpgrade } from "./upgrade/access.ts";
import { openNotary } from "./upgrade/notary.ts";
import { adoptFirstSigner } from "./upgrade/own-keys.ts";
import { registersUpgrade } from "./upgrade/registers/index.ts";
import { upgradeAuthorityRoot } from "./upgrade/tsa-root.ts";

export interface ServerOptions
  extends Omit<NotaryOptions, "agency" | "signPdf">,
    Omit<
      AppOptions,
      | "notary"
      | "adminToken"
      | "access"
      | "authority"
      | "vault"
      | "registers"
      | "noRegisters"
      | "auditing"
      | "backups"
      | "alarms"
      | "guards"
      | "programs"
      | "wallets"
      | "notices"
      | "installation"
      | "securityLog"
    > {
  /** The address to listen on. Default 127.0.0.1. */
  readonly host?: string;
  /** Default 8080; 0 picks a free port. */
  readonly port?: number;
  /** Allows keys without a passphrase on an address that others can reach. */
  readonly noPassphrase?: boolean;
  /** The file of sign-ins and refusals; "-" is standard error. Default: `security.log` in the data folder. */
  readonly securityLog?: string | undefined;
  /** The certificate with which extracts and sealed certificates get a PAdES signature. */
  readonly pdfCertificate?: PdfCertificate | undefined;
  /** Seconds between automatic audits; without it, audits run only on request. */
  readonly auditEvery?: number;
  /** Where and when the notary backs itself up. */
  readonly backups?: BackupPlan | undefined;
  /** How long notices are bundled, and how soon they are sent again. */
  readonly noticeTimes?: OutboxTimes;
  /** Private networks that the registers may send alerts to, besides the internet: IP addresses or CIDR ranges. */
  readonly alertNetworks?: readonly string[];
  /** Limits on the data that strangers may store in the registers; default: docs/limits.md. */
  readonly strangerLimits?: StrangerLimits;
  /**
   * Which of the shipped registers the office keeps; default: all three. A register that has been used, or was made
   * from a rule file, exists whether it is listed or not.
   */
  readonly registers?: readonly string[] | undefined;
  /** Registers, such as "land", whose steps must also be accepted by the first ledger that is set up for registers. */
  readonly ledgerRegisters?: readonly string[] | undefined;
  /**
   * Allows a start with a new public address, or with a register's first ledger, although that ends the pending
   * applications.
   */
  readonly endPendingApplications?: boolean | undefined;
  /** Allows starting on a data folder of `attestry demo`, which is otherwise refused. It has no other effect. */
  readonly isDemo?: boolean;
  /** Milliseconds that running requests have to finish when the server stops. Default 10,000. */
  readonly stopTimeout?: number;
}

export interface RunningServer {
  /** The server's address, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  readonly notary: Notary;
  /** For reading and changing declared collections. */
  readonly access: Pick<Access, "actions" | "people" | "sources">;
  /** Why the notary has no registers; undefined if it has them. */
  readonly noRegisters: string | undefined;
  /** Warnings for the operator about this start. */
  readonly warnings: readonly string[];
  /** Creates a link that opens the portal as the local administrator; valid once, for ten minutes. */
  makePortalLink(): string;
  /**
   * Invites an administrator, who gives their own name if there is none here. A repetition replaces the link.
   * @param invitation `address` counts if the notary has no public one; default: where it listens
   * @throws POLICY_PASSKEY_ADDRESS; as `People.invite`
   */
  inviteAdministrator(invitation?: {
    readonly name?: string | undefined;
    readonly address?: string | undefined;
  }): Promise<InvitationLink>;
  /** Uses another certificate for new connections. @throws USAGE, MALFORMED_CERTIFICATE; nothing changes then */
  replaceTls(tls: Tls): void;
  /** Accepts no new requests, answers running ones, closes the log. */
  close(): Promise<void>;
}

/** Limits for each client, when clients other than this machine's own user can connect. */
export const defaultRateLimits: NonNullable<AppOptions["rateLimits"]> = {
  register: routeLimits.batch.requests,
  read: routeLimits.read.requests,
};

/**
 * Starts a notary. On a loopback address it enrolls the local user's key (DIR/keys/issuer.pem, created if missing), and
 * applies no rate limits, unless they are configured or `trustProxy` is set.
 * @throws as `createNotary`; USAGE_PASSPHRASE for unencrypted keys on an address that others can reach; USAGE when the
 *   address cannot be listened on; USAGE_PENDING when the settings would end pending applications
 */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { host = "127.0.0.1", port = 8080, logger = pino({ level: "silent" }), stopTimeout = 10_000 } = options;
  const loopback = isLoopback(host);
  checkPassphrase(options, host);
  checkFipsProvider();
  const timeZone = options.timeZone === undefined ? undefined : parseTimeZone(options.timeZone);
  const chosen = options.registers && parseRegisters(options.registers);
  const folder = createDataFolder(options.data);
  checkNoWitness(folder);
  if (options.isDemo !== true) checkNoDemo(folder);
  const agency = options.agency ?? readAgency(folder.agency);
  checkRestored(folder.folder);
  await using opening = new AsyncDisposableStack();
  await adjustReserve(folder.folder);
  let pdfSigning: PdfSigning | undefined; // set later: PDF signing needs the time stamp authority, named after the log
  const signPdf = async (pdf: Uint8Array): Promise<Uint8Array> => pdfSigning?.sign(pdf) ?? pdf;
  const notary = opening.adopt(await openNotary({ ...options, agency, timeZone, signPdf }), (one) => one.close());
  const { peers } = notary;
  const notices = await openNotices({
    folder,
    origin: notary.origin,
    timeZone,
    peers,
    logger,
    times: options.noticeTimes,
  });
  opening.defer(notices.close);
  const { mismatches } = notary.state;
  let registers: Registers | undefined;
  const isPublicRegister = (name: string): boolean => registers?.isPublic(name) === true;
  const alarms = openAlarms({
    folder,
    mismatches,
    notices,
    peers,
    isPublicRegister,
    registry: notary.metrics.registry,
    logger,
  });
  opening.defer(alarms.close);
  const backups = openBackups({
    plan: options.backups,
    notary: { data: folder.folder, database: options.database, passphrase: options.passphrase },
    isDuty: () => !options.serveOnly && whyRetired(folder.folder) === undefined && (peers?.has(leading) ?? true),
    logger,
  });
  opening.defer(backups.close);
  opening.defer(tellStalls(notary, notices, logger, backups.failure));
  const adminToken = await openAdminToken(folder.adminToken);
  const isProxied = options.trustProxy !== undefined && options.trustProxy !== false;
  const rateLimits = options.rateLimits ?? (loopback && !isProxied ? undefined : defaultRateLimits);
  const now = (): number => Math.floor((options.clock ?? Date.now)() / 1000);
  const { passphrase, publicUrl, pdfCertificate } = options;
  const { origin } = notary;
  await upgradeAuthorityRoot({ folder: folder.keys, passphrase, logger });
  const authority = openTimeStampAuthority({ folder: folder.keys, origin, publicUrl, passphrase, now, logger });
  pdfSigning = pdfCertificate && (await openPdfSigning(pdfCertificate, { authority, now, logger }));
  // Notaries that join later must get the same authority, so its keys are made now, not with the first stamp.
  if (peers !== undefined && !existsSync(join(folder.keys, "tsa-certificates.pem"))) await authority.certificates();
  const { serveOnly } = options;
  const copied = await copyAccess(notary.storage, createOwnState(notary.state, await readOwnKeys(folder), undefined));
  const access = await openAccess({
    folder,
    notary,
    collections,
    adminToken,
    passphrase,
    serveOnly,
    now,
    publicUrl,
    logger,
  });
  opening.defer(access.close);
  const upgradeAccess = await findAccessUpgrade({ access, notary, moved: copied, now, logger });
  const guards = await openGuards({ path: folder.guardReports, notary, access, notices, serveOnly, now, logger });
  opening.defer(guards.close);
  const programs = openPrograms({
    notary,
    access,
    agency: agency?.name,
    own: options.alertNetworks ?? [],
    now,
    logger,
  });
  opening.defer(programs.close);
  if (loopback) await enrolLocalUser(notary, folder.issuerKey, passphrase, logger);
  const { clock, database } = options;
  await adoptFirstSigner(notary, access.ownIssuer);
  const vault = await openVault({
    folder,
    notary,
    issuer: access.ownIssuer,
    loggedClasses: access.loggedClasses,
    database,
    passphrase,
    clock,
    logger,
  });
  opening.defer(vault.close);
  let noRegisters: string | undefined;
  registers = await openRegisters({
    folder,
    database,
    notary,
    issuer: access.ownIssuer,
    earlierIssuers: vault.earlierIssuers,
    publicUrl,
    chosen,
    ledgerRegisters: options.ledgerRegisters,
    // A notary that only serves changes no rules, so it ends no pending application.
    endPendingApplications: options.endPendingApplications === true || options.serveOnly === true,
    alertNetworks: options.alertNetworks,
    mail: notices.publicMail,
    strangerLimits: options.strangerLimits,
    upgrade: registersUpgrade,
    passphrase,
    now,
    logger,
  }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "USAGE") throw error;
    noRegisters = error.message; // the notary runs without registers
    logger.error({ err: error }, "the notary keeps no registers");
    return undefined;
  });
  if (registers !== undefined) opening.defer(registers.close);
  for (const name of options.ledgerRegisters ?? []) registers?.title(name); // throws if the register does not exist
  const task = {
    data: folder.folder,
    ...(database === undefined ? {} : { database }),
    get witnessKeys(): string[] {
      return notary.status.witnesses.flatMap(({ verifierKeys }) => verifierKeys);
    },
    passphrase,
  };
  const auditing = openAuditing({
    task,
    path: folder.lastAudit,
    actions: access.actions,
    now,
    logger,
    every: options.auditEvery,
    peers,
    onEnded: alarms.auditEnded,
  });
  opening.defer(auditing.close);
  addAuditMetrics(notary.metrics.registry, () => auditing.state().last);
  const securityLog = openSecurityLog(options.securityLog ?? folder.securityLog, logger);
  opening.defer(securityLog.close);
  let { tls } = options;
  addOperationMetrics({ notary, folder, securityLog, tls: () => tls, pdfExpiry: pdfSigning?.expiry });
  const app = await createApp({
    ...options,
    securityLog,
    installation: { folder, name: agency?.name, hasTls: tls !== undefined },
    notary,
    agency,
    authority,
    access,
    vault,
    registers,
    noRegisters,
    auditing,
    backups,
    alarms,
    guards,
    programs,
    wallets:
      registers &&
      createWallets({
        notary,
        registers,
        issuer: access.ownIssuer,
        certificate: pdfCertificate,
        name: agency?.name ?? origin,
        now,
      }),
    notices,
    logger,
    ...(rateLimits && { rateLimits }),
  });
  const url = await listen(app, host, port);
  const moved = options.serveOnly === true ? [] : ((await registers?.reachedAt(url)) ?? []);
  const unprinted = (await sealProblem(agency))?.join(" ");
  const warnings = [
    ...moved,
    ...access.warnings,
    ...unconfirmedWarnings(notary, folder),
    ...(pdfSigning?.warnings ?? []),
    ...(unprinted === undefined ? [] : [unprinted]),
  ];
  for (const warning of warnings) logger.warn(warning);
  logger.info({ url, origin: notary.origin, treeSize: notary.status.head.size }, "listening");
  const hosting = options.anchoring?.find((one) => one.registers !== undefined);
  const ledger = hosting?.registers && hostAmong(peers, hosting, hosting.registers);
  if (options.serveOnly !== true) registers?.connectLedger(options.ledgerRegisters ?? [], ledger);
  const startWork = async (): Promise<void> => {
    notary.startAnchoring();
    await upgradeAccess?.();
    await Promise.all([access.start(), serveOnly || programs.start()]);
  };
  // Ledger drivers load slowly, so this is normally deferred until the server can answer its first request.
  if (access.hasUnrecorded || upgradeAccess !== undefined) await startWork();
  else setImmediate(startWork);
  peers?.offer(leading);
  // harmless: tried again; if this fails, the next heartbeat tells the other notaries
  await peers?.beat().catch(() => {});
  opening.defer(async () => peers?.leave()); // runs before the parts that its tasks use are closed
  const opened = opening.move();
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    await stop(app, stopTimeout);
    await opened.disposeAsync();
    logger.info("stopped");
  };
  return {
    url,
    notary,
    access,
    noRegisters,
    warnings,
    makePortalLink: () => `${publicUrl ?? url}/auth/local?code=${access.signIn.makeLocalCode().code}`,
    async inviteAdministrator({ name, address = url } = {}) {
      const page = pageOf(passkeyAddressOf(publicUrl, address));
      return invitationLink(page, await access.people.invite(localPrincipal, name, ["administrator"]));
    },
    replaceTls(next: Tls): void {
      replaceTls(app, next);
      tls = next;
      securityLog.write({ event: "tls-replaced" });
    },
    close(): Promise<void> {
      closing ??= close();
      return closing;
    },
  };
}

function checkPassphrase({ passphrase, noPassphrase }: ServerOptions, host: string): void {
  if (isLoopback(host) || passphrase !== undefined || noPassphrase === true) return;
  throw passphraseWanted(host);
}

async function enrolLocalUser(
  notary: Notary,
  path: string,
  passphrase: string | undefined,
  logger: Logger,
): Promise<void> {
  const key = await openOrCreatePublicKey(path, { passphrase });
  const known = notary.issuers.findKey(keyThumbprint(key));
  const name = known?.issuer ?? localUserName(notary.origin);
  try {
    await notary.issuers.addKey(key, name);
  } catch (error) {
    if (!isAttestryError(error) || !["CONFLICT_EXISTS", "FATAL_CORRUPT"].includes(error.code)) throw error;
    logger.warn({ reason: error.message }, "the local user's key is not enrolled");
  }
}
