/** The redacted copies that ffmpeg has no part in: a paper with black areas, and a file that was redacted elsewhere. */
import { AttestryError, equalBytes, type RecipeEdit } from "@attestry/core";
import type { PageChanges } from "@attestry/core/internal/redaction";
import { downloadFileName, formatHeadBytes } from "@attestry/core/internal/saved-name";
import type { PicturePage } from "@attestry/notary/internal/scans";
import type { Vault, VaultObject } from "@attestry/vault/internal/vault";
import { createRecipeMismatchError } from "../media/render-job.ts";
import type { EditedCopyPlan } from "./create-redacted-copy.ts";
import type { StoredPapers } from "./stored-papers.ts";

/** One edit for each reason, with its pages in order. */
function groupByReason(
  kind: RecipeEdit["kind"],
  changes: readonly { readonly page: number; readonly reason: string }[],
): RecipeEdit[] {
  return [...Map.groupBy(changes, ({ reason }) => reason.trim())].map(([reason, group]) => ({
    kind,
    reason,
    pages: [...new Set(group.map(({ page }) => page))].sort((a, b) => a - b),
  }));
}

/**
 * Every page becomes a picture, also one without a black area. So no text, layer, attachment, earlier revision or
 * metadata of the original is in the copy.
 * @throws MALFORMED_REQUEST
 */
export function planPaperCopy(papers: StoredPapers, changes: PageChanges): EditedCopyPlan {
  const { areas, removed = [], turned = [] } = changes;
  if (areas.length + removed.length === 0)
    throw new AttestryError("MALFORMED_REQUEST", "Nothing is hidden yet. Black out an area, or remove a page.");
  if (
    areas.some(
      ({ left, top, width, height }) => Math.max(left, top) >= 1 || Math.max(left + width, top + height) > 1.001,
    )
  )
    throw new AttestryError("MALFORMED_REQUEST", "Each area lies within its page.");
  const removedPages = new Set(removed.map(({ page }) => page));
  const keptAreas = areas.filter(({ page }) => !removedPages.has(page));
  return {
    edits: [...groupByReason("covered", keptAreas), ...groupByReason("removed", removed)],
    async produce({ source, actor, signal, checkMayRedact, onProgress }) {
      const { pdf, pages } = await papers.open(source, actor);
      const missingPage = [...areas, ...removed, ...turned].find(({ page }) => page > pages)?.page;
      if (missingPage !== undefined) throw createRecipeMismatchError(`The file has no page ${missingPage}.`);
      if (removedPages.size === pages) throw createRecipeMismatchError("A copy keeps at least one page.");
      const pictures: PicturePage[] = [];
      for (let page = 1; page <= pages; page++) {
        signal.throwIfAborted();
        await checkMayRedact();
        const turns = turned.find((turnedPage) => turnedPage.page === page)?.turns;
        if (!removedPages.has(page)) pictures.push(await papers.pdfWorker.run("redrawPage", pdf, page, areas, turns));
        onProgress((0.9 * page) / pages);
      }
      const copy = await papers.pdfWorker.run("replacePages", new Uint8Array(), pictures);
      return { contentType: "application/pdf", extension: ".pdf", bytes: [copy] };
    },
  };
}

/**
 * The copy is a new object with the edited file's bytes. That file's own statement does not name the original, and its
 * record number and custody events may have the very name that was taken out.
 * @throws MALFORMED_REQUEST
 */
export function planCopyFromFile(
  vault: Vault,
  source: VaultObject,
  edited: VaultObject,
  reason: string,
): EditedCopyPlan {
  if (equalBytes(edited.contentHash, source.contentHash))
    throw new AttestryError("MALFORMED_REQUEST", "That file is the original, unchanged. Name the redacted file.", {
      data: { fault: "unchanged" },
    });
  return {
    edits: [{ kind: "elsewhere", reason: reason.trim(), pages: [] }],
    file: edited,
    async produce({ actor: { who, purpose }, signal, onProgress }) {
      const { id, size, subject, contentType = "application/octet-stream" } = edited;
      const headParts = vault.readWithoutLogging(id, 0, Math.min(size, formatHeadBytes));
      const clues = {
        originalName: (await vault.readLabel(id)).file?.name,
        head: Buffer.concat(await Array.fromAsync(headParts)),
      };
      const savedName = downloadFileName(subject, "", contentType.toLowerCase().split(";")[0]?.trim() ?? "", clues);
      async function* bytes(): AsyncGenerator<Uint8Array> {
        let readBytes = 0;
        for await (const part of (await vault.read(id, { who, purpose })).content) {
          signal.throwIfAborted();
          readBytes += part.length;
          onProgress((0.9 * readBytes) / size);
          yield new Uint8Array(part); // the vault may reuse its memory
        }
      }
      return { contentType, extension: savedName.slice(savedName.lastIndexOf(".")), bytes: bytes() };
    },
  };
}
