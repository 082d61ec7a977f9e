/** The trust with which one proof is judged. */
import type { Trust } from "../../trust/trust-file.ts";
import type { NotaryWarning } from "../check-notary.ts";
import type { LogKeys } from "../known-logs.ts";
import type { JudgeResult } from "./judge-types.ts";

export interface GatheredTrust {
  readonly trust: Trust;
  /** Keys of logs that only the proof names. They are pinned if the proof is valid under them. */
  readonly newKeys: readonly LogKeys[];
  readonly warnings: NotaryWarning[];
  /** Adds a ledger's answer about an extract's record to the proof's result. */
  readonly addLedgerAnswer?: (result: JudgeResult) => JudgeResult;
}
