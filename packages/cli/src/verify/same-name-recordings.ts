/**
 * A device can sign several recordings under one file name, for example after its memory card was formatted. The report
 * on each of these recordings then mentions the previous and the next one.
 */
import { existsSync } from "node:fs";
import { equalBytes, isAttestryError, type Statement } from "@attestry/core";
import type { ConnectResult } from "@attestry/core/client/judge";
import { namesakesOf, parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import { isSidecar } from "@attestry/core/internal/sidecars";
import { readProof } from "../files/read-proof.ts";
import type { FileReport, VerifyContext } from "./judge-exhibit.ts";

/**
 * Returns the path of the proof for the content with this hash. Proofs of later recordings with the same file name are
 * stored as FIRST.1, FIRST.2, and so on. If none of them matches, returns `firstProof`.
 */
export function findVersionProof(firstProof: string, digest: Uint8Array): string {
  return (
    listLaterVersions(firstProof).find(({ statement }) => equalBytes(statement.digest, digest))?.path ?? firstProof
  );
}

/**
 * Adds to a recording's report that its device signed other recordings under the same file name, if it did.
 * @param firstProof the path of the proof that is named after the file
 */
export async function addSameNameNotes(
  report: FileReport,
  firstProof: string | undefined,
  { reach }: Pick<VerifyContext, "reach">,
): Promise<FileReport> {
  const { statement, segments } = report;
  const adjacentSubjects = (segments ?? statement?.isRecording) && statement && namesakesOf(statement.subject);
  if (statement === undefined || adjacentSubjects === undefined) return report;
  const localSubjects = firstProof === undefined ? [] : listSubjects(firstProof);
  const search = async (subject: string): ReturnType<typeof searchNotary> =>
    localSubjects.includes(subject)
      ? { isFound: true }
      : searchNotary(await reach?.(), { subject, issuer: statement.issuer });
  const { possiblyEarlier, later } = adjacentSubjects;
  const hasEarlier = possiblyEarlier !== undefined && (await search(possiblyEarlier)).isFound;
  const earlier = hasEarlier ? possiblyEarlier : adjacentSubjects.earlier;
  const laterResult = await search(later);
  const otherVersions = [
    ...(earlier === undefined ? [] : [`earlier, as ${earlier}`]),
    ...(laterResult.isFound ? [`later, as ${later}`] : []),
  ];
  const notes = [
    ...(otherVersions.length > 0
      ? [`The device also signed other content under this file name: ${otherVersions.join("; ")}.`]
      : []),
    ...(laterResult.uncertaintyReason === undefined
      ? []
      : [`It is not known whether the device used this file name again: ${laterResult.uncertaintyReason}`]),
  ];
  return { ...report, summary: [report.summary, ...notes].join(" ") };
}

/**
 * Searches the notary for an entry. `uncertaintyReason` says why the search may have missed one; it is undefined if the user wanted
 * no notary to be asked.
 */
async function searchNotary(
  connection: ConnectResult | undefined,
  query: { readonly subject: string; readonly issuer: string },
): Promise<{ readonly isFound: boolean; readonly uncertaintyReason?: string | undefined }> {
  if (connection === undefined) return { isFound: false };
  if ("error" in connection) return { isFound: false, uncertaintyReason: "the notary could not be reached." };
  try {
    if ((await connection.notary.find({ ...query, limit: 1 })).entries.length > 0) return { isFound: true };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return { isFound: false, uncertaintyReason: `the search at the notary failed. ${error.message}` };
  }
  const isBehind = connection.status.behind !== undefined;
  return { isFound: false, uncertaintyReason: isBehind ? "the notary's copy of the log may be old." : undefined };
}

/** The subjects of all proofs that are named after one file. */
function listSubjects(firstProof: string): string[] {
  const firstStatement = existsSync(firstProof) ? ifValid(() => readProof(firstProof).statement) : undefined;
  const statements = [firstStatement, ...listLaterVersions(firstProof).map(({ statement }) => statement)];
  return statements.flatMap((statement) => statement?.subject ?? []);
}

function listLaterVersions(firstProof: string): { readonly path: string; readonly statement: Statement }[] {
  const versions: ReturnType<typeof listLaterVersions> = [];
  for (let number = 1; existsSync(`${firstProof}.${number}`); number++) {
    const path = `${firstProof}.${number}`;
    try {
      const { statement } = readProof(path);
      const parsedSubject = parseFileSubject(statement.subject);
      if (
        statement.recording &&
        parsedSubject &&
        (parsedSubject.version === number + 1 || isSidecar(parsedSubject.file))
      )
        versions.push({ path, statement });
    } catch (error) {
      if (!isAttestryError(error)) throw error; // a damaged proof proves nothing
    }
  }
  return versions;
}
