/** Builds the map of current state again in a temporary file, and compares it with each root that the log has stated. */
import { encodeHex } from "@attestry/core";
import { addAndCompare, createStateMap, mapRootKind } from "@attestry/core/map";
import type { HeadVerifier } from "../head-signer.ts";
import { subjectKey } from "../look-up-keys.ts";
import { openMapFile } from "../map/map-file.ts";
import { receiptKeysOf } from "../notary-keys.ts";
import type { Head, LogStore } from "../store/log-store.ts";
import type { AuditFinding } from "./finding.ts";

const batchSize = 2048;

/** Call it only after the entries and look-up rows up to `head` have passed their audit. */
export async function* auditMapRoots(
  store: Pick<LogStore, "lookUp" | "readEntries">,
  verifier: Pick<HeadVerifier, "receiptKeyThumbprint" | "keyChanges">,
  head: Head,
): AsyncGenerator<AuditFinding> {
  const range = { from: 0, to: head.size, limit: 1, order: "descending" } as const;
  const [newestRootIndex] = await store.lookUp(subjectKey(mapRootKind.subject), range);
  if (newestRootIndex === undefined) return;
  const logKeys = receiptKeysOf(verifier);
  const file = await openMapFile("", undefined);
  try {
    const map = createStateMap(file);
    for (let from = 0; from <= newestRootIndex; from += batchSize) {
      const entries = await store.readEntries(from, Math.min(newestRootIndex + 1, from + batchSize));
      for (const { index, stated, derived: derivedRoot, isSame } of addAndCompare(map, from, entries, logKeys)) {
        if (isSame) continue;
        const message = `Entry ${index} states a root of the map of current state that does not follow from the entries before it. The log's key signed that: the program is faulty, or the key is stolen.`;
        const expected = encodeHex(derivedRoot);
        const found = encodeHex(stated.root);
        yield {
          code: "summary-false",
          params: { entry: index },
          record: "entry",
          problem: "changed",
          at: { index },
          expected,
          found,
          message,
        };
      }
      if (file.isFull) await file.save(head); // only to free the memory
    }
  } finally {
    file.close();
  }
}
