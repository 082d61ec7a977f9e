/**
 * Verifies the proof of a row in a guarded database. That proof is one JSON file with the row's values and the proof
 * file of the scan that read them.
 */
import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { decodeSavedText, isAttestryError } from "@attestry/core";
import type { ReadRowProof } from "@attestry/core/row";
import { type FileReport, type VerifyContext, verifyWithProof } from "./verification.ts";

function beginsLikeRow(path: string): boolean {
  const [file, beginning] = [openSync(path, "r"), Buffer.alloc(64)];
  try {
    readSync(file, beginning);
    return beginning.includes('"attestry-row/');
  } finally {
    closeSync(file);
  }
}

/** Verifies the file if it is the proof of a row; returns undefined for every other file. */
export async function verifyIfRow(path: string | undefined, context: VerifyContext): Promise<FileReport | undefined> {
  if (path === undefined || !statSync(path).isFile() || !(/\.json$/i.test(path) || beginsLikeRow(path)))
    return undefined;
  const { isRowProof, maxRowProofLength, readRowProof } = await import("@attestry/core/row");
  const text = statSync(path).size <= maxRowProofLength ? decodeSavedText(readFileSync(path), "replace") : "";
  if (!isRowProof(text)) return undefined;
  let read: ReadRowProof;
  try {
    read = readRowProof(text);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const summary = `This is not a valid proof of a row. ${error.message}`;
    const check = {
      name: "format",
      status: "fail",
      detail: error.message,
      trust: "mathematics",
      code: error.code,
    } as const;
    return { verdict: "invalid", summary, checks: [check], later: [], warnings: [] };
  }
  const { row, proof, digest } = read;
  const report = await verifyWithProof(proof, "the file itself", digest, context);
  if (report.verdict === "altered")
    return {
      ...report,
      summary: "The scan is proven, but it did not have the row as this file shows it. Do not rely on it.",
    };
  if (report.verdict !== "verified") return report;
  const values = Object.entries(row.values).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const hidden =
    row.hidden === 0 ? "" : row.hidden === 1 ? " 1 column is hidden." : ` ${row.hidden} columns are hidden.`;
  const said = `At scan ${row.scan} of the guard ${row.guard}, the table ${row.table} had this row: ${values.join("; ")}.`;
  return { ...report, summary: `${report.summary} ${said}${hidden}`, row };
}
