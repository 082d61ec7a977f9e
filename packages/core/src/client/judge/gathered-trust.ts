/** The trust with which one proof is judged. */
import type { Trust } from "../../trust/trust-file.ts";
import type { NotaryWarning } from "../check-notary.ts";
import type { JudgeResult } from "./judge-types.ts";

export interface GatheredTrust {
  readonly trust: Trust;
  /** If it is known which of the trusted logs are the named notary's: their names. */
  readonly namedOrigins?: readonly string[] | undefined;
  readonly warnings: NotaryWarning[];
  /** Adds a ledger's answer about an extract's record to the proof's result. */
  readonly addLedgerAnswer?: (result: JudgeResult) => JudgeResult;
}
