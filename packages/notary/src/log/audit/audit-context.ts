/** Shared by the parts of the log's audit. */
import type { AdmittedEntry, CurrentHead, Head, LogStore, SignedHead } from "../store/log-store.ts";
import type { AuditFinding } from "./finding.ts";

export interface AuditOptions {
  readonly store: LogStore;
  /**
   * Derives the rows that an entry requires, as admission does.
   * @param index Given once for each entry, in the log's order.
   * @throws If the entry cannot be parsed.
   */
  deriveEntry(entry: Uint8Array, index?: number): Pick<AdmittedEntry, "issuedAt" | "lookUpKeys">;
  /** Checks both signatures of a head. @throws when one is not valid */
  checkHead(head: SignedHead): Promise<void>;
  /** Checks the log's signatures on a checkpoint and parses it. @throws when one is not valid */
  checkNote(note: Uint8Array): Promise<{ readonly size: number; readonly rootHash: Uint8Array }>;
  /** Whether the entry corrects the clock, which lets time go back between two heads. Default: none does. */
  isClockCorrection?(entry: Uint8Array, previousHead: Head, head: Head): Promise<boolean>;
  /** Called now and then with the progress: the number of entries checked, and their total. */
  onProgress?(checkedCount: number, total: number): void;
}

/** Shared by the parts of the audit. They add to `findings`, which is passed on to the caller as they go. */
export interface AuditContext extends AuditOptions {
  readonly findings: AuditFinding[];
  /** The newest head at the start of the audit. */
  readonly newestHead: CurrentHead | undefined;
  /**
   * Whether the log has grown to `size` since the audit began. If so, rows beyond the audited range are not a finding.
   */
  hasGrownTo(size: number): Promise<boolean>;
}
