/** Finds the entry of an extract or certificate. Whoever does not hold a hidden one must not learn its record. */
import { AttestryError, decodeHex, decodeUtf8, defaultSubject, type Statement } from "@attestry/core";
import { extractKind } from "@attestry/core/map";
import { type RecordState, recordSubject } from "@attestry/core/register";
import { findNewestEntry } from "@attestry/notary/internal/log";
import { toIsoTime } from "@attestry/platform/internal/system";
import { codeFactName, findOpening, openPaper } from "../../store/state/hidden-papers.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

export interface ExtractByHash {
  readonly extract: NonNullable<Statement["extract"]>;
  readonly entryIndex: number;
  readonly issuedAt: string;
  /** Whether its entry hides the record. The file's hash is public, so it entitles nobody to know the record. */
  readonly isHidden: boolean;
}

/**
 * @param fileHash SHA-256 of the extract
 * @throws NOT_FOUND
 */
export async function findExtractByHash(context: ReadContext, fileHash: string): Promise<ExtractByHash> {
  const { entryFinder, issuer, earlierIssuers } = context;
  for (const name of [issuer.name, ...earlierIssuers.map((earlierIssuer) => earlierIssuer.issuer)]) {
    const entry = await findNewestEntry(entryFinder, { digest: decodeHex(fileHash), issuer: name });
    const extract = entry && (await openPaper(context, entry.statement)).extract;
    if (entry === undefined || extract === undefined) continue;
    const issuedAt = toIsoTime(entry.statement.issuedAt ?? entry.registeredAt);
    return { extract, entryIndex: entry.index, issuedAt, isHidden: entry.statement.hidden !== undefined };
  }
  throw unknownExtractError();
}

export const unknownExtractError = (): AttestryError =>
  new AttestryError("NOT_FOUND", "This notary has issued no extract with that thumbprint.");

/**
 * The newest extract of that version of the record, with its opening if it is hidden. A hidden extract is found only
 * by its `factsHash`.
 * @param factsHash only the extract whose QR code has signed facts with this SHA-256, or with these first six bytes of it
 */
export async function findExtractOfVersion(
  context: ReadContext,
  { register, number, version }: Pick<RecordState, "register" | "number" | "version">,
  factsHash?: string,
): Promise<{ readonly entryIndex: number; readonly opening: Uint8Array | undefined } | undefined> {
  const { notaryState } = context.issuer;
  const subject = recordSubject(register, number);
  const factsSubject = factsHash === undefined ? undefined : defaultSubject(decodeHex(factsHash));
  const isWanted = (paper: Statement): boolean =>
    paper.subject === subject &&
    paper.extract?.version === version &&
    (factsSubject === undefined || (paper.also ?? []).some((other) => other.startsWith(factsSubject)));

  const indexes = [
    ...(await notaryState.listEventIndexes(extractKind, subject)),
    ...(factsHash === undefined ? [] : await listHiddenEntries(context, factsHash)),
  ];
  for (const entryIndex of indexes.reverse()) {
    const { statement } = await notaryState.log.readEntry(entryIndex);
    if (isWanted(await openPaper(context, statement)))
      return { entryIndex, opening: await findOpening(context, statement) };
  }
  return undefined;
}

async function listHiddenEntries({ issuer, readBlindingSecret }: ReadContext, factsHash: string): Promise<number[]> {
  const secret = await readBlindingSecret();
  if (secret === undefined) return [];
  const fact = { name: codeFactName(factsHash), version: 0 };
  const versions = await issuer.notaryState.factStore(secret).listVersionsAfter(fact);
  return versions.map(({ value }) => Number(decodeUtf8(value)));
}
