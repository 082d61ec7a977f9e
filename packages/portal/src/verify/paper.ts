/** Runs core's `judgePaper()` for the page behind an extract's QR code. */
import { parseTrustFile } from "@attestry/core";
import { judgePaper, type PaperAnswer } from "@attestry/core/client";
import type { PaperRequest } from "./question.ts";

/** @throws MALFORMED_TRUST_FILE */
export function checkPaper({ trust: { file, pins }, ...question }: PaperRequest): Promise<PaperAnswer> {
  const trust = file === undefined ? undefined : parseTrustFile(file);
  return judgePaper(question, { trust, pins: { list: () => pins, add() {} } });
}
