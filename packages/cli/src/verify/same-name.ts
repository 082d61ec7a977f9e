/** Recordings that one device signed under one file name, as after a card was formatted. The verdict on each names the other. */
import { existsSync } from "node:fs";
import { equalBytes, isAttestryError, type Statement } from "@attestry/core";
import { encodeFileSubject, parseFileSubject } from "@attestry/core/file-subject";
import { readProof } from "../files/proof.ts";
import type { FileReport, VerifyContext } from "./verification.ts";

/** The proof of the later recording that has this content, if there is one beside the first proof; otherwise the first. */
export function proofOfVersion(first: string, digest: Uint8Array): string {
  return laterVersions(first).find(({ statement }) => equalBytes(statement.digest, digest))?.path ?? first;
}

/** @param first the path of the proof that is named after the file */
export async function withSameName(
  report: FileReport,
  first: string | undefined,
  { reach }: VerifyContext,
): Promise<FileReport> {
  const { statement, segments } = report;
  const own = segments && statement && parseFileSubject(statement.subject);
  if (statement === undefined || own === undefined) return report;
  const subjectOf = (version: number): string => encodeFileSubject({ ...own, version });
  const next = { subject: subjectOf(own.version + 1), issuer: statement.issuer };
  const isRegistered = async (): Promise<boolean> => {
    const reached = await reach?.();
    if (reached === undefined || "error" in reached) return false;
    return (await reached.notary.find({ ...next, limit: 1 }).catch(() => ({ entries: [] }))).entries.length > 0;
  };
  const isBeside = first !== undefined && laterVersions(first).some((one) => one.statement.subject === next.subject);
  const others = [
    ...(own.version > 1 ? [`earlier, as ${subjectOf(own.version - 1)}`] : []),
    ...(isBeside || (await isRegistered()) ? [`later, as ${next.subject}`] : []),
  ];
  if (others.length === 0) return report;
  const note = `The device also signed other content under this file name: ${others.join("; ")}.`;
  return { ...report, summary: `${report.summary} ${note}` };
}

function laterVersions(first: string): { readonly path: string; readonly statement: Statement }[] {
  const found: ReturnType<typeof laterVersions> = [];
  for (let number = 1; existsSync(`${first}.${number}`); number++) {
    const path = `${first}.${number}`;
    try {
      const { statement } = readProof(path);
      if (statement.recording && parseFileSubject(statement.subject)?.version === number + 1)
        found.push({ path, statement });
    } catch (error) {
      if (!isAttestryError(error)) throw error; // a damaged proof proves nothing
    }
  }
  return found;
}
