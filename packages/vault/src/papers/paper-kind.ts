/** Tells a register's paper from an exhibit, by the statement that it was stored with. */
import type { NotaryState } from "@attestry/notary/internal/map";
import type { ObjectFacts } from "../catalogue/catalogue.ts";

/** The content types of the notary's statements about papers. */
export const paperContentTypes = {
  scan: "application/vnd.attestry.register-scan",
  document: "application/vnd.attestry.register-document",
} as const;

export type PaperKind = keyof typeof paperContentTypes;

/** Undefined for an exhibit. Any signer can use a paper's subject and type, so the statement must be the notary's. */
export async function readPaperKind(
  notaryState: NotaryState,
  { subject, entryIndex }: Pick<ObjectFacts, "subject" | "entryIndex">,
): Promise<PaperKind | undefined> {
  const [kind] = subject.split(" ");
  if (kind !== "scan" && kind !== "document") return undefined;
  return (await notaryState.listEventIndexes(paperContentTypes[kind], subject)).includes(entryIndex) ? kind : undefined;
}
