/** Builds the vault from its components. */
import { AttestryError } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import { pino } from "pino";
import { type CaseDeps, createCases } from "./case-actions.ts";
import { createCaseFiles } from "./case-files.ts";
import { createCaseMembers } from "./case-members.ts";
import { type CustodyActionDeps, createCustodyActions, createCustodyOperations } from "./custody-actions.ts";
import { readCustodyByCase } from "./custody-by-case.ts";
import { createCustodyEventLogger } from "./custody-event-logger.ts";
import { readDeviceClass } from "./device-class.ts";
import { createDisposal } from "./disposal.ts";
import { createExhibitBinding } from "./exhibit-parts.ts";
import { createExhibits } from "./exhibits.ts";
import { createFeedVehicles } from "./feed-vehicles.ts";
import { findCopies, hasRedactedCopy } from "./find-copies.ts";
import { finishPartErasures } from "./finish-part-erasures.ts";
import { createHousekeeping } from "./housekeeping.ts";
import { createKeyRotation } from "./key-rotation.ts";
import { createObjectListing } from "./list-all-objects.ts";
import { createLabelStore } from "./object-labels.ts";
import { createObjectLookup } from "./object-lookup.ts";
import { createVaultPapers } from "./papers/vault-papers.ts";
import { createContentReader } from "./read-content.ts";
import { createStoreOnce } from "./repeated-uploads.ts";
import { defaultRecordClasses, type RecordClasses } from "./retention.ts";
import { createObjectSearch } from "./search-objects.ts";
import { createSidecarLinks } from "./sidecar-links.ts";
import { caseEventKind } from "./state/custody-facts.ts";
import { guardObjectStore } from "./state/guard-object-store.ts";
import { createObjectReader } from "./state/object-reader.ts";
import { createUploadReader } from "./state/upload-reader.ts";
import { createPaperStore } from "./store-papers.ts";
import { createFileStore } from "./store-small-files.ts";
import { hasCaseLabels, upgradeCaseLabels } from "./upgrade/case-labels.ts";
import type { Vault } from "./vault.ts";
import type { VaultOptions } from "./vault-options.ts";
import { createUploads } from "./vault-uploads.ts";
import { findVersionClass } from "./version-class.ts";

export type VaultComponents = CaseDeps & Pick<CustodyActionDeps, "binding">;

const defaultUploadTtlMs = 7 * msPerDay;

/**
 * Builds the vault from its components and completes what a crash interrupted. The caller opens the components; the
 * vault closes the catalogue and the object store.
 * @param onOpened gets the vault's components, for work that must wait until other features are open
 * @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT
 */
export async function createVault(
  options: VaultOptions,
  onOpened?: (components: VaultComponents) => void,
): Promise<Vault> {
  const { catalogue, objects, issuer, saveRecordClass = async () => {} } = options;
  const configuredClasses = new Map(options.recordClasses ?? defaultRecordClasses);
  const recordClasses = (): RecordClasses => new Map([...configuredClasses, ...(options.loggedClasses?.() ?? [])]);
  const classChangeLock = createLock();
  const { clock = Date.now, uploadTtlMs = defaultUploadTtlMs, logger = pino({ level: "silent" }) } = options;
  const now = (): number => Math.floor(clock() / 1000);
  const reader = createObjectReader({ catalogue, issuer });
  const guardedObjects = guardObjectStore(objects, reader, options.checkStore);
  const eventLogger = createCustodyEventLogger({ catalogue, reader, objects: guardedObjects, issuer, now, logger });
  const uploadReader = createUploadReader(catalogue, issuer, reader);
  const lookup = createObjectLookup(reader, options.notary);
  const caseMembers = createCaseMembers(reader, issuer);
  const deps = {
    ...options,
    objects: guardedObjects,
    reader,
    uploadReader,
    eventLogger,
    lookup,
    papers: createVaultPapers(reader, issuer, caseMembers),
    recordClasses,
    clock,
    now,
    unconfirmedSeconds: options.unconfirmedSeconds ?? (() => 0),
    uploadTtlMs,
    logger,
  };
  const labels = createLabelStore(deps);
  const sidecarLinks = createSidecarLinks(deps, labels);
  const commitDeps = { ...deps, sidecarLinks, storeOnce: createStoreOnce(deps, labels) };
  const { abandonUpload, wipe, ...uploads } = createUploads(commitDeps);
  const storeFile = createFileStore(commitDeps);
  const housekeeping = createHousekeeping({ ...deps, abandon: abandonUpload });
  const rotation = createKeyRotation({ ...deps, rewrap: housekeeping.rewrap });
  const contentReader = createContentReader(deps);
  const feedVehicles = createFeedVehicles({ labels, contentReader, logger });
  const binding = createExhibitBinding({ ...deps, contentReader, sidecarLinks });
  const caseFiles = createCaseFiles({ ...deps, uploads, labels });
  const exhibits = createExhibits({ ...deps, binding, caseFiles, caseMembers });
  const awaitsUpgrade = (id?: string) => hasCaseLabels(catalogue, id);
  const erasureListeners: CustodyActionDeps["erasureListeners"][number][] = [];
  const custody = createCustodyOperations({ ...deps, binding, labels, exhibits, awaitsUpgrade, erasureListeners });
  const custodyActions = createCustodyActions(deps, custody);
  const caseDeps = { ...deps, ...custodyActions, custody, exhibits, caseFiles, caseMembers, labels };
  const { finishFiling, ...cases } = createCases(caseDeps);
  const { listFailingDisposals, ...disposal } = createDisposal(caseDeps);
  await eventLogger.recover();
  onOpened?.({ ...caseDeps, binding });
  const runUpgrade = () => upgradeCaseLabels(caseDeps);
  return {
    upgrade: (await awaitsUpgrade()) ? runUpgrade : undefined,
    recordClasses,
    setRecordClass(name, retention): Promise<void> {
      // Changes run one at a time, since each reads what the previous one wrote.
      return classChangeLock.run(async () => {
        await saveRecordClass(name, retention);
        configuredClasses.set(name, retention);
      });
    },
    chooseRecordClass: async ({ name, roles }, requestedClass) =>
      (roles.has("device") ? await readDeviceClass(issuer.notaryState, name, recordClasses()) : undefined) ??
      requestedClass,
    findVersionClass: (entry) => findVersionClass(deps, entry),
    ...uploads,
    async beginUpload(upload) {
      checkNotReserved(upload.contentType);
      return uploads.beginUpload(upload);
    },
    async beginTemporaryUpload(upload) {
      checkNotReserved(upload.contentType);
      return uploads.beginTemporaryUpload(upload);
    },
    async commitUpload(id, statement, actor) {
      const object = await uploads.commitUpload(id, statement, actor);
      await finishFiling(id);
      feedVehicles.prepare(object);
      return object;
    },
    async storeFile(file) {
      checkNotReserved(file.contentType);
      const object = await storeFile(file);
      feedVehicles.prepare(object);
      return object;
    },
    storePaper: createPaperStore(deps),
    ...contentReader,
    ...custodyActions,
    ...cases,
    ...disposal,
    ...createObjectListing(deps),
    readExhibit: exhibits.readExhibit,
    readExhibitToDisclose: exhibits.readExhibitToDisclose,
    findCopies: (id) => findCopies(caseDeps, id),
    hasRedactedCopy: (object) => hasRedactedCopy(caseDeps, object),
    listCaseExhibits: exhibits.listCaseExhibits,
    authorize: exhibits.authorize,
    skipHiddenPapers: exhibits.skipHiddenPapers,
    papers: deps.papers,
    async finishErasures() {
      const leftParts = await finishPartErasures({ ...caseDeps, binding });
      const failures = [...(await listFailingDisposals()), ...leftParts, ...(await eventLogger.finishErasures())];
      return [...new Map(failures.map((failure) => [failure.id, failure])).values()];
    },
    addLabel: labels.addLabel,
    readLabel: labels.readLabel,
    setNotes: labels.setNotes,
    readWork: labels.readWork,
    writeWork: labels.writeWork,
    deriveKey: labels.deriveKey,
    onErased: (listener) => void erasureListeners.push(listener),
    rewrap: housekeeping.rewrap,
    sweepTemporaryUploads: housekeeping.sweepTemporaryUploads,
    async sweep() {
      const sweepResult = await housekeeping.sweep();
      await runUpgrade();
      await disposal.disposeApproved();
      await finishFiling();
      await caseFiles.saveIndex();
      return sweepResult;
    },
    recover: eventLogger.recover,
    finishLoggedEvents: eventLogger.finishLoggedEvents,
    custodyIssuer: issuer.name,
    rotateKeys: rotation.rotate,
    readKeyState: rotation.readKeyState,
    readObject: lookup.readObject,
    listStoredFor: lookup.listStoredFor,
    find: createObjectSearch({ ...caseDeps, feedVehicles }),
    readCustodyEvents: lookup.readCustodyEvents,
    readCustodyByCase: (ref) => readCustodyByCase(caseDeps, ref),
    async close(): Promise<void> {
      await rotation.stop();
      await feedVehicles.stop();
      wipe();
      await Promise.all([catalogue.close(), objects.close()]);
    },
  };
}

function checkNotReserved(contentType: string | undefined): void {
  if (contentType === caseEventKind.contentType)
    throw new AttestryError("MALFORMED_REQUEST", "The vault uses this content type itself. Give another.");
}
