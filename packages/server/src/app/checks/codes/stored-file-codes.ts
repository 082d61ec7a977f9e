/** The codes of the checks of erasures, and of stored files' owners. */
import { type CodeDefinition, fail, warn } from "@attestry/notary/internal/feature";

export type StoredFileCode =
  `erasure-${"held" | "in-case" | "copy-kept" | "part-kept" | "failed"}` | "files-unassigned";

const unfinished = (obstacle: string, advice: string): CodeDefinition =>
  fail("an erasure has not finished", ({ about, names = [], problem }) => [
    [
      `The erasure of ${about} has not finished: ${obstacle}.`,
      problem,
      names.length > 0 && `Stored files: ${names.join(", ")}.`,
    ]
      .filter(Boolean)
      .join(" "),
    `${advice} The server then finishes the erasure automatically.`,
  ]);

export const storedFileCodes: Readonly<Record<StoredFileCode, CodeDefinition>> = {
  "erasure-held": unfinished(
    "a legal hold or a disclosure protects its document",
    "If the erasure takes priority, a custodian who is also a registrar lifts the hold or revokes the disclosure in Stored files.",
  ),
  "erasure-in-case": unfinished(
    "an open case protects its document",
    "A custodian who is also a registrar takes the document out of the case, or closes the case.",
  ),
  "erasure-copy-kept": unfinished(
    "a redacted copy of its document is kept",
    "The copy's page in Stored files shows what prevents its erasure. Remove that obstacle.",
  ),
  "erasure-part-kept": fail("an erasure has not finished", ({ about, names = [] }) => [
    `The erasure of a recording has left its part ${about}, which may be needed now. Stored files: ${names.join(", ")}.`,
    "Someone has kept the part since, or a backup was restored. Once it is not needed, a custodian erases it in Stored files.",
  ]),
  "erasure-failed": unfinished("an error occurred", "Fix the storage, or run attestry audit."),
  "files-unassigned": warn("the upgrade of stored files has not finished", () => [
    "The upgrade has not found the owner of every stored file yet. Documents without one are kept, and closed in Stored files.",
    "It runs automatically. If this warning persists, see the server's log, and run attestry audit.",
  ]),
};
