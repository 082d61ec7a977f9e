/** Starts the features, each after those that it needs. */

import { isAttestryError, keyThumbprint } from "@attestry/core";
import { loadDevices } from "@attestry/evidence/internal/devices";
import { createDisclosureService, type DisclosureService } from "@attestry/evidence/internal/disclosure";
import { type AccessControl, createSharedValues, loadAccessControl } from "@attestry/notary/internal/access-store";
import { localUserName } from "@attestry/notary/internal/log";
import { createNotaryState } from "@attestry/notary/internal/map";
import type { Notary } from "@attestry/notary/internal/notary";
import { loadOrCreateAdminToken } from "@attestry/platform/internal/data-folder";
import { openOrCreatePublicKey, readNotaryKeys } from "@attestry/platform/internal/keys";
import { isLoopback } from "@attestry/platform/internal/system";
import type { OpenExtension } from "@attestry/registers/internal/extension";
import { createWallets, openRegisters } from "@attestry/registers/internal/start";
import { openVault, type VaultComponents } from "@attestry/vault/internal/start";
import type { Logger } from "pino";
import { extensions } from "../extensions.ts";
import { createApiClients } from "../features/api-clients/api-clients.ts";
import { loadPairings } from "../features/pairing/pairings.ts";
import type { AppOptions } from "./app.ts";
import { auditedCollections } from "./audited-collections.ts";
import { type CheckedSignInMethods, checkSignInMethods } from "./lock-out.ts";
import type { ServerOptions } from "./server-options.ts";
import type { BaseServices } from "./start-base-services.ts";
import type { StartupProgress } from "./startup-progress.ts";
import { copyAccess, findAccessUpgrade } from "./upgrade/access-upgrade.ts";
import { findOwnersUpgrade, type OwnersUpgrade } from "./upgrade/owners/owners-upgrade.ts";
import { recoverFirstSignerKey } from "./upgrade/recover-first-signer-key.ts";

/** What the routes get of each feature. */
export interface Features
  extends Required<Pick<AppOptions, "devices" | "extensions" | "pairings" | "vault" | "registers" | "wallets">> {
  readonly access: AccessControl;
  readonly disclosureService: DisclosureService;
  readonly apiClients: ReturnType<typeof createApiClients>;
  readonly registersProblem: string | undefined;
  readonly signInMethods: CheckedSignInMethods;
  readonly ownersUpgrade: Pick<OwnersUpgrade, "isFinished"> | undefined;
  /** Completes the upgrade of the stored data; undefined if it needs none. */
  readonly upgrade: (() => Promise<void>) | undefined;
}

/** @param cleanup Gets whatever must be closed */
export async function startFeatures(
  options: ServerOptions,
  base: BaseServices,
  cleanup: AsyncDisposableStack,
  startupProgress: Pick<StartupProgress, "reportProgress">,
): Promise<Features> {
  const { folder, agency, notary, notices, now, logger } = base;
  const { host = "127.0.0.1", passphrase, publicUrl, clock, database } = options;
  const adminToken = await loadOrCreateAdminToken(folder.adminToken);
  const movedCredentials = await copyAccess(
    notary.storage,
    createNotaryState(notary.state, await readNotaryKeys(folder), undefined),
  );
  const access = await loadAccessControl({
    folder,
    notary,
    collections: auditedCollections,
    adminToken,
    passphrase,
    now,
    publicUrl,
    logger,
  });
  cleanup.defer(access.close);
  const allowedNetworks = options.alertNetworks ?? [];
  // Before anything is registered, since a partner may know that this copy lacks entries.
  const pairings = await loadPairings({ folder: folder.folder, notary, access, allowedNetworks, logger });
  cleanup.defer(pairings.close);
  // Before the registers open, which write a new address into their rules.
  const signInMethods = await checkSignInMethods(options, {
    folder,
    storage: notary.storage,
    access,
    notes: notary.peers?.notes,
    logger,
  });
  const upgradeAccess = await findAccessUpgrade({ access, notary, movedCredentials, now, logger });
  const devices = loadDevices({
    access,
    issuers: notary.issuers,
    reportsPath: folder.deviceReports,
    sharedNotes: notary.peers?.notes,
    now,
    logger,
  });
  cleanup.defer(devices.close);
  const apiClients = createApiClients({
    notary,
    access,
    agencyName: agency?.name,
    allowedNetworks,
    now,
    logger,
  });
  cleanup.defer(apiClients.close);
  if (isLoopback(host)) await enrollLocalUser(notary, folder.issuerKey, passphrase, logger);
  await recoverFirstSignerKey(notary, access.notaryIssuer);
  const vaultComponents = Promise.withResolvers<VaultComponents>();
  const vault = await openVault({
    folder,
    notary,
    issuer: access.notaryIssuer,
    loggedClasses: access.loggedClasses,
    database,
    passphrase,
    sharedKeyrings: base.sharedKeys,
    clock,
    logger,
    onOpened: vaultComponents.resolve,
  });
  cleanup.defer(vault.close);
  const disclosureService = createDisclosureService({
    notary,
    access,
    vault,
    mail: notices.directMail,
    agencyName: agency?.name ?? notary.origin,
    portalFolder: options.portal,
    now,
    logger,
  });
  cleanup.defer(disclosureService.close);
  let registersProblem: string | undefined;
  const registers = await openRegisters({
    folder,
    database,
    notary,
    issuer: access.notaryIssuer,
    access,
    vault,
    earlierIssuers: vault.earlierIssuers,
    publicUrl,
    chosenTemplates: options.registers,
    ledgerRegisters: options.ledgerRegisters,
    // A notary that only serves changes no rules, so it ends no pending application.
    endPendingApplications: options.endPendingApplications === true || !notary.gate.mayRun({ activeCopy: true }),
    alertNetworks: options.alertNetworks,
    createFeedFacts: (deriveSecret) =>
      extensions.find(({ createFeedFacts }) => createFeedFacts)?.createFeedFacts?.({ notary, access }, deriveSecret),
    mail: notices.publicMail,
    strangerLimits: options.strangerLimits,
    onUpgradeProgress: (entryIndex) => startupProgress.reportProgress("registers", entryIndex),
    passphrase,
    sharedKeyrings: base.sharedKeys,
    now,
    logger,
  }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "USAGE") throw error;
    registersProblem = error.message; // the notary runs without registers
    logger.error({ err: error }, "the notary keeps no registers");
    return undefined;
  });
  if (registers !== undefined) cleanup.defer(registers.close);
  if (registers?.papers !== undefined) vault.papers.setOwner(registers.papers);
  const mayWrite = (): Promise<boolean> => notary.gate.confirmMayRun({ completeLog: true });
  const ownersUpgrade = await findOwnersUpgrade({
    vault: await vaultComponents.promise,
    registers: registers?.keeper.context,
    notices,
    mayWrite,
  });
  if (ownersUpgrade !== undefined) cleanup.defer(ownersUpgrade.close);
  async function upgradeVault(): Promise<void> {
    if (await mayWrite()) await vault.upgrade?.();
  }
  async function upgradeAll(): Promise<void> {
    await upgradeAccess?.();
    await upgradeVault().catch((err: unknown) => logger.error({ err }, "the vault's next sweep continues its upgrade"));
    await ownersUpgrade?.start();
  }
  const upgrade = (upgradeAccess ?? vault.upgrade ?? ownersUpgrade) && upgradeAll;
  for (const name of options.ledgerRegisters ?? []) registers?.titleOf(name); // throws if the register does not exist
  const wallets =
    registers &&
    createWallets({
      notary,
      registers,
      issuer: access.notaryIssuer,
      ownRoots: createSharedValues("wallet root", access),
      certificate: options.pdfCertificate,
      isCertificateMissing: options.pdfProblem !== undefined,
      issuerName: agency?.name ?? notary.origin,
      now,
    });
  const openExtensions: OpenExtension[] = [];
  for (const extension of extensions) {
    const opened = await extension.open({ options, folder, notary, access, notices, vault, registers, now, logger });
    if (opened === undefined) continue;
    cleanup.defer(opened.close);
    openExtensions.push(opened);
  }
  return {
    access,
    devices,
    extensions: openExtensions,
    pairings,
    apiClients,
    vault,
    disclosureService,
    registers,
    registersProblem,
    wallets,
    ownersUpgrade,
    signInMethods,
    upgrade,
  };
}

async function enrollLocalUser(
  notary: Notary,
  path: string,
  passphrase: string | undefined,
  logger: Logger,
): Promise<void> {
  const key = await openOrCreatePublicKey(path, { passphrase });
  const enrolledKey = notary.issuers.findKey(keyThumbprint(key));
  const name = enrolledKey?.issuer ?? localUserName(notary.origin);
  try {
    await notary.issuers.addKey(key, name);
  } catch (error) {
    if (!isAttestryError(error) || !["CONFLICT_EXISTS", "FATAL_CORRUPT"].includes(error.code)) throw error;
    logger.warn({ reason: error.message }, "the local user's key is not enrolled");
  }
}
