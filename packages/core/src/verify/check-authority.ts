/**
 * Was the signer entitled to say this? Only the notary speaks for its registers and its own events, and a guard only
 * for itself (docs/format/authority.md).
 */
import { equalBytes } from "../bytes.ts";
import { thumbprintUri } from "../cose/cose-key.ts";
import { isInUse } from "../log-keys/pins.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { reservedSignerOf } from "../statement/reserved-claims.ts";
import type { Statement } from "../statement/statement.ts";
import type { Trust, TrustedLog, TrustedOperator } from "../trust/trust-file.ts";
import { hasReceiptKey, type TreeFinding } from "./check-tree.ts";
import { runCheck, trustMathematics } from "./run-check.ts";
import type { Check } from "./verify-report.ts";

/** A list of the notary's own keys, and who says so. */
export type NotaryKeyList = Omit<TrustedOperator, "origin">;

export interface OperatorKeys {
  /** The trust file's lists come first. */
  readonly keyLists: readonly NotaryKeyList[];
  /** The trusted keys of the entry's log, and of logs that it succeeds or that succeed it. */
  readonly logs: readonly TrustedLog[];
}

/**
 * Gathers what the trust settings and the proof say of who operates the entry's log. `formatChecks` has the check of
 * the operator statement that the proof carries, if any.
 */
export async function resolveOperators(
  { evidence: { operator } }: ProofFile,
  tree: TreeFinding | undefined,
  trust: Trust,
): Promise<{ readonly operators: OperatorKeys; readonly formatChecks: readonly Check[] }> {
  const isOfLog = ({ origin }: { origin: string }): boolean =>
    origin === tree?.origin || logsShareKeys(trust, origin, tree?.origin);
  const logs = trust.logs.filter(isOfLog);
  const keyLists: NotaryKeyList[] = (trust.operators ?? []).filter(isOfLog);
  if (operator === undefined) return { operators: { keyLists, logs }, formatChecks: [] };
  const check = await runCheck("format", trustMathematics, async () => {
    const { signer, ...operatorInfo } = await (
      await import("../statement/operator-statement.ts")
    ).checkOperatorStatement(operator);
    const signingLogs = logs.filter(({ receiptKeys }) => includesKey(receiptKeys, signer));
    // Somebody else may have a replaced key. So an operator statement that a replaced key signed counts only if the
    // same generation of keys signed the entry's receipt.
    const isAcceptable = (log: TrustedLog): boolean =>
      log.stolenSince === undefined && (isInUse(log) || hasReceiptKey(log, (tree as TreeFinding).receipt));
    if (signingLogs.length > 0 && signingLogs.every(isAcceptable)) keyLists.push({ ...operatorInfo, by: "log" });
    return { detail: "The operator statement is intact.", trust: trustMathematics };
  });
  return { operators: { keyLists, logs }, formatChecks: [check] };
}

/** Who says that the notary itself signed the statement; undefined if nobody does. */
export function findNotaryKeySource(
  { key }: Statement,
  { keyLists, logs }: OperatorKeys,
): NotaryKeyList["by"] | undefined {
  if (key.kind !== "kid") return undefined;
  const list = keyLists.find(({ keys }) => includesKey(keys, key.thumbprint));
  return list?.by ?? (logs.some(({ receiptKeys }) => includesKey(receiptKeys, key.thumbprint)) ? "log" : undefined);
}

/**
 * The notary is one party, whichever of its keys signs. So if one of the notary's keys signed the statement, all its
 * keys count as revokers. An extract is then superseded even if the notary's key was replaced in between.
 */
export function withNotaryKeysAsRevokers(
  trust: Trust,
  { key }: Statement,
  lists: readonly Pick<NotaryKeyList, "keys">[],
): Trust {
  const notaryKeys = lists.flatMap(({ keys }) => keys);
  return includesKey(notaryKeys, key.thumbprint)
    ? { ...trust, revokers: [...trust.revokers, ...notaryKeys.map(thumbprintUri)] }
    : trust;
}

export interface AuthorityContext {
  readonly tree: TreeFinding | undefined;
  readonly trust: Trust;
  readonly operators: OperatorKeys;
  /** Whether the statement is an extract whose history passed the check `register`. */
  readonly hasHistory: boolean;
}

/** The check `authority`; none for a statement that every issuer may sign. */
export async function checkAuthority(statement: Statement, context: AuthorityContext): Promise<Check[]> {
  const owner = reservedSignerOf(statement);
  if (owner === undefined) return [];
  const { tree, trust, operators, hasHistory } = context;
  const { checkReservedSigner } = await import("./check-reserved-signer.ts");
  const signer = {
    owner,
    isIncluded: tree?.isIncluded === true,
    keySource: findNotaryKeySource(statement, operators),
    hasKeyLists: operators.keyLists.length > 0,
    hasHistory,
  };
  return [await runCheck("authority", "the trust settings", () => checkReservedSigner(statement, signer, trust))];
}

function includesKey(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((candidate) => equalBytes(candidate, key));
}
