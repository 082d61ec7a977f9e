/** Hands evidence over: as a package that staff download, or as a disclosure to a person outside the agency. */

import { setTimeout } from "node:timers/promises";
import { AttestryError, checkCustodyText } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { secondsPerDay } from "@attestry/core/internal/units";
import { hashSecret, labelOf, ownerKeyOf, type Principal } from "@attestry/notary/internal/access";
import { isMailAddress } from "@attestry/notary/internal/notices";
import { leaderDuty } from "@attestry/notary/internal/peers";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { checkWereShown, repeatedRequestSeconds } from "@attestry/vault/internal/vault";
import { createExportCheck } from "../check-may-export.ts";
import { createDisclosedPapers, type DisclosedPapers } from "./disclosed-papers.ts";
import type { Disclosure } from "./disclosure-collections.ts";
import { type DisclosureDeps, deriveDisclosureSecret, entriesAtOnce, notaryKeyIdOf } from "./disclosure-deps.ts";
import { createDisclosures, type Disclosures } from "./disclosures.ts";
import type { Archive } from "./package/archive.ts";
import { type ArchiveStore, createArchiveStore } from "./package/archive-store.ts";
import { assemblePackage, readVerifierPage } from "./package/assemble-package.ts";
import {
  type InspectedExhibit,
  inspectExhibits,
  type PackageRequest,
  type PackingProgress,
} from "./package/inspect-exhibits.ts";
import { requirePackageScope } from "./package/package-scope.ts";
import { createPackageJobs } from "./package-jobs.ts";

/** A request with the same `key` and content continues the earlier one. */
export interface ExportRequest extends PackageRequest {
  readonly key: string;
}

export interface DisclosureRequest extends ExportRequest {
  readonly recipient: string;
  /** Without one, the sender hands the link over, and its first passkey opens it. */
  readonly address?: string | undefined;
  readonly days: number;
}

export interface DisclosureService {
  readonly deps: DisclosureDeps;
  readonly archiveStore: ArchiveStore;
  readonly disclosures: Disclosures;
  readonly papers: DisclosedPapers;
  /** Both give the progress until they are done. The caller has checked that `principal` may export each exhibit. */
  export(principal: Principal, request: ExportRequest): Promise<Archive | PackingProgress>;
  disclose(principal: Principal, request: DisclosureRequest): Promise<Disclosure | PackingProgress>;
  /** Completes what was interrupted, and from then on ends what expires. Never rejects. */
  start(): Promise<void>;
  close(): Promise<void>;
}

export function createDisclosureService(deps: DisclosureDeps): DisclosureService {
  const { vault, notary, mail, now, logger } = deps;
  const archiveStore = createArchiveStore(deps);
  const jobs = createPackageJobs({ peers: notary.peers, secret: deriveDisclosureSecret(deps, "jobs") });
  const disclosures = createDisclosures(deps, archiveStore);
  const papers = createDisclosedPapers(deps, archiveStore);
  // The address at which the client has reached this notary may differ from one repetition to the next.
  const idOf = (principal: Principal, { page: _page, ...request }: ExportRequest): string =>
    hashSecret(JSON.stringify([ownerKeyOf(principal), request])).slice(0, 20);
  async function checkExhibitsShown(sender: Principal, { exhibits }: ExportRequest): Promise<void> {
    const objects = await Array.fromAsync(new Set(exhibits), async (id) => (await vault.readExhibit(id)).object);
    await checkWereShown(deps, objects, sender);
  }
  let isStarted = false;
  async function sweep(): Promise<void> {
    if (!isStarted || !notary.gate.mayRun({ activeCopy: true, duty: leaderDuty })) return;
    await disclosures.sweep(jobs.has);
    await archiveStore.removeExpired();
  }
  const sweeper = runEvery("ending disclosures", 60_000, sweep, { logger });

  return {
    deps,
    archiveStore,
    disclosures,
    papers,
    async export(principal, request) {
      checkCustodyText(request.purpose, "purpose");
      const id = idOf(principal, request);
      const archive = await archiveStore.get("export", id);
      if (archive !== undefined) return archive;
      const progress = await jobs.startOrPoll(id, async (progress, signal) => {
        if ((await archiveStore.get("export", id)) !== undefined) return; // another notary has just finished it
        const checkSender = createExportCheck(deps, principal, request.exhibits);
        const decision = await papers.decide(principal, request.exhibits);
        await readVerifierPage(deps);
        await checkExhibitsShown(principal, request);
        const exhibits = await inspectExhibits(deps, request, progress, signal);
        await checkSender();
        const objectIds = objectIdsOf(exhibits);
        const scope = await requirePackageScope(vault, principal, request, objectIds);
        const actor = { who: labelOf(principal), purpose: request.purpose, caseId: scope.caseFile?.id, requestId: id };
        await mapConcurrently(objectIds, entriesAtOnce, (object) =>
          vault.logDisclosure(object, actor, { action: "exported" }),
        );
        const assembled = await assemblePackage(deps, { ...request, id, by: labelOf(principal) }, exhibits, scope);
        await archiveStore.put(
          "export",
          { ...assembled, decision, owner: ownerKeyOf(principal) },
          now() + repeatedRequestSeconds,
        );
      });
      return progress ?? requireStored(await archiveStore.get("export", id));
    },
    async disclose(principal, request) {
      const { recipient, address = null, purpose, language, page } = request;
      checkCustodyText(purpose, "purpose");
      checkCustodyText(recipient.trim(), "recipient's name");
      if (address !== null) checkAddress(address, mail.isEnabled());
      const id = idOf(principal, request);
      const existingDisclosure = (await jobs.has(id)) ? undefined : await disclosures.read(id);
      // Its notary has died at it, and the next sweep ends it.
      if (existingDisclosure?.state === "packing") return setTimeout(1000, { read: 0, size: 0 });
      if (existingDisclosure !== undefined) return existingDisclosure;
      const progress = await jobs.startOrPoll(id, async (progress, signal) => {
        if ((await disclosures.read(id)) !== undefined) return; // another notary has just made it
        const checkSender = createExportCheck(deps, principal, request.exhibits);
        const decision = await papers.decide(principal, request.exhibits);
        await readVerifierPage(deps);
        await checkExhibitsShown(principal, request);
        const exhibits = await inspectExhibits(deps, request, progress, signal);
        await checkSender();
        const objectIds = objectIdsOf(exhibits);
        const scope = await requirePackageScope(vault, principal, request, objectIds);
        const row: Disclosure = {
          id,
          recipient: recipient.trim(),
          address,
          sender: labelOf(principal),
          purpose,
          language,
          page,
          own_key: notaryKeyIdOf(deps),
          exhibits: exhibits.map((exhibit) => exhibit.id).join(" "),
          objects: objectIds.join(" "),
          made_at: now(),
          expires_at: now() + request.days * secondsPerDay,
          state: "packing",
          received_at: null,
          ending: null,
          ended_by: null,
        };
        const pack = async (): Promise<void> =>
          archiveStore.put(
            "disclosure",
            { ...(await assemblePackage(deps, { ...request, id, by: labelOf(principal) }, exhibits, scope)), decision },
            row.expires_at,
          );
        await disclosures.create(principal, row, pack, { caseId: scope.caseFile?.id, checkSender });
      });
      if (progress !== undefined) return progress;
      // Another notary that was asked at the same moment may be the one that packs and mails it.
      const isUnfinished = await jobs.has(id);
      const disclosure = requireStored(await disclosures.read(id));
      return isUnfinished || disclosure.state === "packing" ? { read: 0, size: 0 } : disclosure;
    },
    start() {
      isStarted = true;
      return sweeper.run();
    },
    async close() {
      await Promise.all([sweeper.stop(), jobs.close()]);
    },
  };
}

function objectIdsOf(exhibits: readonly InspectedExhibit[]): string[] {
  return [...new Set(exhibits.flatMap((exhibit) => exhibit.objectIds))];
}

function requireStored<T>(value: T | undefined): T {
  if (value === undefined) throw new AttestryError("UNAVAILABLE_STORAGE", "The package was not kept.");
  return value;
}

function checkAddress(address: string, hasMail: boolean): void {
  if (!isMailAddress(address))
    throw new AttestryError("MALFORMED_REQUEST", "That is not a mail address such as name@example.org.");
  if (hasMail) return;
  const message =
    "The notary has no mail server (docs/operate/operate.md#send-notices-by-email-or-webhook). Leave the address out, and hand the link over.";
  throw new AttestryError("MALFORMED_REQUEST", message);
}
