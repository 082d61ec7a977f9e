/** The statements that are signed about the recovery of a register's offices (docs/format/administration.md). */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import type { Hash, RegisterParty } from "./record-state.ts";

export const recoveryStatementKinds = ["address", "key", "approval", "objection", "acknowledgment"] as const;

export interface RecoveryStatement {
  readonly register: string;
  readonly kind: (typeof recoveryStatementKinds)[number];
  /**
   * By kind: the holder's mail address; the new recovery key's thumbprint; the id of the proposal that the recovery key
   * approves; or the id of the announcement that is objected to, or acknowledged.
   */
  readonly about: string;
  /**
   * For a new key: the newest earlier recovery key. Naming it keeps old signatures from bringing a replaced key back.
   */
  readonly previousKey?: RegisterParty | undefined;
}

/** What the statement's signer approves. No step, rule file or pass has this hash. */
export function recoveryStatementHash({ register, kind, about, previousKey = "" }: RecoveryStatement): Hash {
  return encodeHex(sha256(encodeUtf8(`attestry recovery\n${JSON.stringify([register, kind, about, previousKey])}\n`)));
}
