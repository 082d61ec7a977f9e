/**
 * Lets a notary start although a file that its settings name has gone missing. To go on without the witnesses' policy or
 * an authority's roots would weaken its proofs, so the data folder keeps copies of those. Secrets are not copied: PDFs
 * and anchors wait until their files are back.
 */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { hasCode, isMissing } from "@attestry/core/internal/fallback";
import { tryParseJson } from "@attestry/core/internal/schema";
import { makeFolder, writeAtomically } from "@attestry/files";
import type { LedgerConfig, ServerOptions } from "@attestry/server";
import { readBytes } from "../settings/cli-settings.ts";
import { loadPdfCertificate, type PdfCertificateOptions } from "../settings/pdf-certificate.ts";
import { createDeferredLedger, ledgerSummarySchema, summarizeLedger } from "./deferred-ledger.ts";

interface FileOptions {
  readonly witnessPolicy?: string;
  readonly tsa?: readonly string[];
}

export interface FileCopies {
  /** The options, with a copy's path in place of each missing file's. */
  readonly options: FileOptions;
  readonly missingFiles: NonNullable<ServerOptions["missingFiles"]>;
  /** Defers a ledger that an earlier start has loaded, and whose files or nodes are missing now. @throws as `load` */
  loadLedger(setting: string, load: () => Promise<LedgerConfig>): Promise<LedgerConfig>;
  /** Call it when the start has succeeded, so that a file with a mistake replaces no copy. */
  save(): Promise<void>;
}

const isUnavailable = hasCode("USAGE_FILE", "NOT_FOUND", "UNAVAILABLE_KEYS");
const isLedgerUnavailable = hasCode("NOT_FOUND", "UNAVAILABLE_LEDGER");

/** A missing file without a copy stays in the options, and is refused where it is read. */
export function useFileCopies({ witnessPolicy, tsa }: FileOptions, dataDir: string): FileCopies {
  const folder = join(dataDir, "copies");
  const contentByCopy = new Map<string, Buffer>();
  const missingFiles: { path: string; problem: string }[] = [];
  const copyPathOf = (name: string): string => join(folder, encodeHex(sha256(encodeUtf8(name))).slice(0, 16));

  function choosePath(path: string): string {
    const copy = copyPathOf(resolve(path));
    try {
      contentByCopy.set(copy, readBytes(path));
      return path;
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      if (!existsSync(copy)) return path;
      contentByCopy.set(copy, readBytes(copy));
      missingFiles.push({ path, problem: (error as Error).message });
      return copy;
    }
  }

  return {
    options: {
      ...(witnessPolicy !== undefined && { witnessPolicy: choosePath(witnessPolicy) }),
      ...(tsa && { tsa: tsa.map((text) => text.replace(/(?<==)[^=]+$/, choosePath)) }),
    },
    missingFiles,
    async loadLedger(setting, load) {
      const copy = copyPathOf(setting);
      const ledger = await load().catch((error: unknown) => {
        if (!(isLedgerUnavailable(error) || isMissing(error)) || !existsSync(copy)) throw error;
        const summary = tryParseJson(readFileSync(copy, "utf8"), ledgerSummarySchema);
        if (summary === undefined) throw error;
        return createDeferredLedger(summary, load);
      });
      contentByCopy.set(copy, Buffer.from(JSON.stringify(summarizeLedger(ledger))));
      return ledger;
    },
    async save() {
      for (const name of existsSync(folder) ? readdirSync(folder) : [])
        if (!contentByCopy.has(join(folder, name))) rmSync(join(folder, name));
      for (const [copy, content] of contentByCopy) {
        if (existsSync(copy) && readFileSync(copy).equals(content)) continue;
        makeFolder(folder, 0o700);
        await writeAtomically(copy, content);
      }
    },
  };
}

/**
 * The agency's certificate, or why its files or its key cannot be had. At a first start that is a mistyped name.
 * @throws as `loadPdfCertificate`
 */
export async function loadPdfSettings(
  options: PdfCertificateOptions,
  isFirstStart: boolean,
): Promise<Pick<ServerOptions, "pdfCertificate" | "pdfProblem">> {
  try {
    return { pdfCertificate: await loadPdfCertificate(options) };
  } catch (error) {
    if (isFirstStart || !isUnavailable(error)) throw error;
    return { pdfProblem: (error as Error).message };
  }
}
