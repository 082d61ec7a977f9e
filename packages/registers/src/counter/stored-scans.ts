/** A counter's scan as the vault's readers meet it: which instrument it is, and what its pages show. */

import { AttestryError } from "@attestry/core";
import { choiceLabel } from "@attestry/core/internal/register";
import type { Paper } from "@attestry/vault/internal/papers";
import type { Actor } from "@attestry/vault/internal/vault";
import { type DocumentVault, readMimeWrapped } from "../applications/application-documents.ts";
import type { Viewer } from "../model/viewer.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { createRegisterView } from "../views/register-view.ts";
import type { PdfWorker } from "./pdf-worker.ts";
import type { ScanMemory } from "./scan-memory.ts";
import { scanHeadBytes } from "./scan-store.ts";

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

export function createStoredScans(
  context: RegisterContext,
  vault: DocumentVault,
  pdfWorker: PdfWorker,
  memory: ScanMemory,
): StoredScans {
  const { reader } = context;
  const cache = memory.createCache<Uint8Array>(1);

  async function readScan(ref: string): Promise<Paper> {
    const paper = await vault.papers.read(await vault.readObject(ref));
    if (paper?.kind === "scan" && paper.id === paper.originalId) return paper;
    throw new AttestryError("NOT_FOUND", "This object is not a scan from a recording desk.");
  }

  return {
    async findInstrument(ref, viewer, language) {
      for (const { register, number } of await vault.papers.requireOwner().listRecords(await readScan(ref))) {
        const profile = await context.profiles.readParsed(register);
        const view = createRegisterView(context, register, viewer);
        const record = await view.readRecord(number);
        const fields = record && (await view.showRecord(record))?.fields;
        if (fields === undefined) continue;
        const { kind, pages } = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
        // The vault's scan still has the pages that the clerk removed, and a replaced scan has a length of its own.
        const steps = await reader.readSteps(register, number);
        const isArranged =
          record?.fields.some(({ name }) => name === "counter-pages") ||
          steps.slice(1).some(({ setsScan }) => setsScan);
        const title = kind === undefined ? number : `${choiceLabel(profile, "kind", kind, language)} ${number}`;
        return { register, number, title, ...(pages !== undefined && !isArranged && { pages: Number(pages) }) };
      }
      return undefined;
    },
    async renderPage(ref, page, actor) {
      const { id: objectId } = await readScan(ref);
      // Read every time, since reading is what records the viewing and refuses an erased scan.
      const file = await readMimeWrapped(vault, objectId, actor, scanHeadBytes);
      const pdf = await cache(objectId, async () => (await pdfWorker.run("read", file)).pdf);
      const png = await pdfWorker.run("picture", pdf, page);
      if (png === undefined) throw new AttestryError("NOT_FOUND", `The scan has no page ${page}.`);
      return png;
    },
  };
}
