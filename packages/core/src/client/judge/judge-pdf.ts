/** `judgePdf()`: a short form of `judgeContent` for a PDF, without its attachments. */
import { conclude } from "./conclude.ts";
import { gatherPdf } from "./gather-pdf.ts";
import type { JudgeContext, JudgedContent, StatementQuery } from "./judge-types.ts";
import type { ReadPdf } from "./read-content.ts";

export type { ReadPdf };

/** As `judge`, for a file that may be a PDF. `query.digest` is that of the whole file. @throws as `readPdf` */
export async function judgePdf(query: StatementQuery, context: JudgeContext, readPdf: ReadPdf): Promise<JudgedContent> {
  return conclude(await gatherPdf(query, context, readPdf), context, { scanDigest: query.digest });
}
