/** The findings of every part of the audit. */
import type { AuditDifference, CodedAuditFinding } from "@attestry/core/client";

/** One inconsistency in stored data. Its `code` and `params` give its words for an auditor, in each language. */
export type AuditFinding = CodedAuditFinding & AuditFindingFacts;

/** Hashes are hexadecimal. */
export interface AuditFindingFacts {
  /**
   * The kind of data. Log: an `entry`; a hash of a `tile`; a row for duplicates (`seen`) or for searches (`lookUp`);
   * the `head` of a batch; the `checkpoint` that is served; a `cosigned` checkpoint; an `anchor` or time stamp. Vault:
   * a stored `segment`; a whole `object`; an object's `row`; a custody `event`; an `upload`; a `label`. Settings: an
   * administrative `act`, an `issuer`, a `token` or certificate, a `session`, an enrollment `code`, a record `class`.
   * Registers: a `step` or rule file; a `record`; `casework`, such as an application. A `mark` is a file that records
   * the log's progress. `storage`: whole files or tables.
   */
  readonly record:
    | "entry"
    | "tile"
    | "seen"
    | "lookUp"
    | "head"
    | "checkpoint"
    | "cosigned"
    | "anchor"
    | "segment"
    | "object"
    | "row"
    | "event"
    | "act"
    | "issuer"
    | "token"
    | "session"
    | "code"
    | "upload"
    | "label"
    | "class"
    | "step"
    | "record"
    | "casework"
    | "mark"
    | "storage";
  readonly problem: "changed" | "missing" | "extra" | "signature" | "moved" | "older" | "unreadable";
  /**
   * The item's location: `index` of an entry, `level` and `index` of a tile, `size` of a head, `object` and `segment`,
   * and so on.
   */
  readonly at: Readonly<Record<string, number | string>>;
  readonly expected?: string;
  readonly found?: string;
  /** The fields that differ. Those of a register's record have values only after a view has added them. */
  readonly differences?: readonly AuditDifference[];
  /** How many further fields differ. */
  readonly omittedDifferences?: number;
  /** One line in English, for whoever runs the server. */
  readonly message: string;
}

/** Joins names for use in a sentence. Of a long list, it gives the first names and the number of the others. */
export function formatNameList(names: readonly string[]): string {
  const maxListed = 20;
  return names.length <= maxListed
    ? names.join(", ")
    : `${names.slice(0, maxListed).join(", ")} and ${names.length - maxListed} more`;
}
