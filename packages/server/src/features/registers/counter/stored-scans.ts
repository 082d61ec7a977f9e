/** A counter's scan as the vault's readers meet it: which instrument it is, and what its pages show. */

import { AttestryError } from "@attestry/core";
import { choiceLabel, hasCounter, isInRange } from "@attestry/core/internal/register";
import type { Actor, VaultObject } from "../../vault/vault.ts";
import { type DocumentVault, readMimeWrapped } from "../applications/application-documents.ts";
import type { Viewer } from "../records/audience/viewer.ts";
import { setsScan } from "../records/scan-hashes.ts";
import { readProfile } from "../store/state/profile-store.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { createRegisterView } from "../views/register-view.ts";
import { readInstrumentVersions } from "./instrument-versions.ts";
import type { PdfWorker } from "./pdf-worker.ts";
import type { ScanMemory } from "./scan-memory.ts";
import { scanHeadBytes, scanMessageType, scanSubjectOf } from "./scan-store.ts";

export interface ScanInstrument {
  readonly register: string;
  readonly number: string;
  /** Its kind and number, as far as the viewer may see them. */
  readonly title: string;
  readonly pages?: number;
}

/** `ref` names an object of the vault. Both throw NOT_FOUND for one that is no scan. */
export interface StoredScans {
  /** Undefined if the scan was not recorded, or the viewer may not see its record. */
  findInstrument(ref: string, viewer: Viewer, language: string): Promise<ScanInstrument | undefined>;
  /** A page as a PNG. The viewing goes into the custody record. @throws POLICY_ERASED */
  renderPage(ref: string, page: number, actor: Actor): Promise<Uint8Array>;
}

/**
 * Only the record names its scan, so the record is looked for among the applications that followed the scan. A clerk
 * records a scan within minutes; one that waited for more applications than this stays without a name.
 */
const maxLaterApplications = 300;
/** Allows for the clocks of several notaries. */
const clockSlackSeconds = 5;

export function createStoredScans(
  context: RegisterContext,
  vault: DocumentVault,
  pdfWorker: PdfWorker,
  memory: ScanMemory,
): StoredScans {
  const { reader } = context;
  const cache = memory.createCache<Uint8Array>(1);

  /** Any signer can give a file a scan's subject, so the notary must have registered it. */
  async function readScanObject(ref: string): Promise<VaultObject> {
    const object = await vault.readObject(ref);
    const indexes = await context.issuer.notaryState.listEventIndexes(scanMessageType, object.subject);
    if (indexes.includes(object.entryIndex)) return object;
    throw new AttestryError("NOT_FOUND", "This object is not a scan from a counter.");
  }

  /** The lowest number of an application that arrived at that time or later. */
  async function findFirstApplicationSince(register: string, seconds: number, last: number): Promise<number> {
    const gapBefore = (await context.gaps.list(register)).findLast(({ since }) => since < seconds);
    let low = (gapBefore?.applications.to ?? 0) + 1;
    let high = last + 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      // A number without an application counts as later, which only makes the search begin earlier.
      const time = (await reader.readApplication(register, middle))?.time ?? seconds;
      if (time < seconds) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  async function findRecordNumber(register: string, { subject, storedAt }: VaultObject): Promise<string | undefined> {
    const last = await reader.lastApplicationNumber(register);
    const first = await findFirstApplicationSince(register, storedAt - clockSlackSeconds, last);
    const gaps = await context.gaps.list(register);
    for (let number = first, count = 0; number <= last && count <= maxLaterApplications; number++, count++) {
      for (const { applications } of gaps) if (isInRange(applications, number)) number = applications.to + 1;
      const application = await reader.readApplication(register, number);
      const record = application && (await reader.readRecord(register, application.record));
      const versions = record === undefined ? [] : await readInstrumentVersions(context, record);
      if (versions.some(({ scan }) => scan && scanSubjectOf(register, scan) === subject)) return record?.number;
    }
    return undefined;
  }

  return {
    async findInstrument(ref, viewer, language) {
      const object = await readScanObject(ref);
      for (const register of context.ruleBook.registers) {
        const profile = await readProfile(context, register);
        const number = hasCounter(profile) ? await findRecordNumber(register, object) : undefined;
        if (number === undefined) continue;
        const view = createRegisterView(context, register, viewer);
        const record = await view.readRecord(number);
        const fields = record && (await view.showRecord(record))?.fields;
        if (fields === undefined) return undefined;
        const { kind, pages } = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
        // The vault's scan still has the pages that the clerk removed, and a replaced scan has a length of its own.
        const steps = await reader.readSteps(register, number);
        const isArranged =
          record?.fields.some(({ name }) => name === "counter-pages") ||
          steps.slice(1).some(({ parsedStep }) => setsScan(parsedStep));
        const title = kind === undefined ? number : `${choiceLabel(profile, "kind", kind, language)} ${number}`;
        return { register, number, title, ...(pages !== undefined && !isArranged && { pages: Number(pages) }) };
      }
      return undefined;
    },
    async renderPage(ref, page, actor) {
      const { id: objectId } = await readScanObject(ref);
      // Read every time, since reading is what records the viewing and refuses an erased scan.
      const file = await readMimeWrapped(vault, objectId, actor, scanHeadBytes);
      const pdf = await cache(objectId, async () => (await pdfWorker.run("read", file, { isRecorded: true })).pdf);
      const png = await pdfWorker.run("picture", pdf, page);
      if (png === undefined) throw new AttestryError("NOT_FOUND", `The scan has no page ${page}.`);
      return png;
    },
  };
}
