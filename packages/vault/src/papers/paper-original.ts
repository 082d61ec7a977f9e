/** Finds the paper behind a stored file. Signed statements decide it, so it holds from the file's first moment. */
import { equalBytes, leafHash } from "@attestry/core";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { ObjectFacts } from "../catalogue/catalogue.ts";
import type { ObjectReader } from "../state/object-reader.ts";
import { readPaperKind } from "./paper-kind.ts";

/** These only spare most exhibits the look at the log. */
const copySubject = /redacted-[0-9a-f]{8}/;
const sourceSubject = /^(scan|document) |redacted-/;

/** Oldest first. */
export async function listBySubject(reader: ObjectReader, subject: string): Promise<ObjectFacts[]> {
  return Array.from((await reader.histories.readComplete(subject)).values(), ({ facts }) => facts);
}

/** The paper of which the file is the notary's redacted copy, or that copy's proof. Otherwise undefined. */
export async function findCopiedPaper(
  reader: ObjectReader,
  notaryState: NotaryState,
  file: Pick<ObjectFacts, "subject" | "entryIndex">,
): Promise<ObjectFacts | undefined> {
  if (!copySubject.test(file.subject)) return undefined;
  if (file.subject.endsWith(".proof")) {
    for (const copy of await listBySubject(reader, file.subject.slice(0, -".proof".length))) {
      const paper = await findCopiedPaper(reader, notaryState, copy);
      if (paper !== undefined) return paper;
    }
    return undefined;
  }
  const { key, redaction } = (await notaryState.log.readEntry(file.entryIndex)).statement;
  if (redaction === undefined || !sourceSubject.test(redaction.subject) || !notaryState.isNotaryKey(key.thumbprint))
    return undefined;
  for (const source of (await listBySubject(reader, redaction.subject)).toReversed()) {
    const { entry } = (await notaryState.log.readEntry(source.entryIndex)).statement;
    if (source.storedIndex > file.entryIndex || !equalBytes(leafHash(entry), redaction.source)) continue;
    return (await readPaperKind(notaryState, source)) ? source : findCopiedPaper(reader, notaryState, source);
  }
  return undefined;
}
