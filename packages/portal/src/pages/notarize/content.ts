/** Finds duplicates in the list: the same content with the same record number needs no second entry. */
import { equalBytes, parseProofFile, parseStatement, type Statement } from "@attestry/core";
import type { Item } from "./item.ts";
import type { Registered, Signed } from "./journal.ts";

export type Entered = Signed | Registered;

/** @param subject the record number; undefined for any */
export function findContent(
  items: readonly Item[],
  digest: Uint8Array,
  subject: string | undefined,
): Entered | undefined {
  return items.find((item): item is Entered => {
    if (!isEntered(item)) return false;
    const content = contentOf(item);
    return equalBytes(content.digest, digest) && (subject === undefined || subject === content.subject);
  });
}

/** An item's signed statement, as in the log. */
export function statementOf(item: Entered): Uint8Array {
  return item.state === "signed" ? item.statement : parseProofFile(item.proof).statement.entry;
}

function isEntered(item: Item): item is Entered {
  return item.state === "signed" || item.state === "registered";
}

type Content = Pick<Statement, "digest" | "subject">;

/** Parsed statements, cached by the bytes that they came from: hundreds of items are searched for each new file. */
const known = new WeakMap<Uint8Array, Content>();

function contentOf(item: Entered): Content {
  const source = item.state === "signed" ? item.statement : item.proof;
  const content = known.get(source) ?? parseStatement(statementOf(item));
  known.set(source, content);
  return content;
}
