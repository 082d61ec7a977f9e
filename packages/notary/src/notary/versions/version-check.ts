/** Applies the rules for versions to admitted statements. A file with a new hash and a new number costs no reading. */
import { encodeHex, equalBytes, parseStatement, type Statement } from "@attestry/core";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import type { Declaration } from "../../log/admission.ts";
import type { Freshness } from "../../log/freshness.ts";
import { indexKeysOf } from "../../log/map/digest-index.ts";
import type { Sequencer } from "../../log/sequencer.ts";
import type { CheckedStatement } from "../../log/signatures/check-statement.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { createIssuerHistory, type HistorySources } from "./issuer-history.ts";
import type { Assumptions, CheckedEntry } from "./preconditions.ts";
import { checkVersionRules, type RuleContext } from "./version-rules.ts";

export interface VersionCheckDeps extends HistorySources {
  readonly store: Pick<LogStore, "findDuplicates">;
  readonly sequencer: Pick<Sequencer, "head" | "refresh">;
  readonly freshness: Pick<Freshness, "readGaps">;
}

/** An admitted statement, with what its request declares. */
export interface Candidate extends Declaration {
  readonly admitted: CheckedStatement;
  readonly request: object;
  /** True if no rule applies. */
  readonly isExempt: boolean;
  readonly isSignedHere: boolean;
}

export type VersionCheckResult = CheckedEntry | { readonly error: unknown };

/**
 * Gives one result for each of `pending`.
 * @param all every candidate of the same requests
 */
export async function checkCandidates(
  deps: VersionCheckDeps,
  pending: readonly Candidate[],
  all: readonly Candidate[],
): Promise<VersionCheckResult[]> {
  // The notary's own events must not wait for the index.
  if (pending.every(({ isExempt }) => isExempt)) return pending.map(({ admitted }) => admitted);

  const { size } = deps.sequencer.head;
  const mayHave = await deps.digestIndex.openFilter(size);
  let checkFully: FullCheck | undefined;

  const results: VersionCheckResult[] = [];
  for (const candidate of pending) {
    const { admitted, revive, addPage, isExempt } = candidate;
    const [digestKey, subjectKey] = indexKeysOf(admitted.lookUpKeys);
    const unusedKeys = [...(revive ? [] : [digestKey]), ...(addPage ? [] : [subjectKey])];

    if (isExempt) results.push(admitted);
    else if (!admitted.namesOtherFile && !unusedKeys.some(mayHave))
      results.push(withPrecondition(candidate, { unusedKeys, unendedEntries: [] }, size));
    else {
      checkFully ??= await createFullCheck(deps, all);
      results.push(await checkFully(candidate).catch((error: unknown) => passIfLogged(deps, admitted, error)));
      await yieldToRequests(alwaysAwaited);
    }
  }
  return results;
}

type FullCheck = (candidate: Candidate) => Promise<CheckedEntry>;

async function createFullCheck(deps: VersionCheckDeps, all: readonly Candidate[]): Promise<FullCheck> {
  await deps.sequencer.refresh(); // a refusal must not overlook what another server has just registered
  const { size } = deps.sequencer.head;
  const history = createIssuerHistory(deps, size);
  const restoredAt = (await deps.freshness.readGaps()).at(-1)?.time ?? Number.NEGATIVE_INFINITY;
  const filesByRequest = new Map<object, Set<string>>();

  return async (candidate) => {
    const { admitted, request, revive, addPage, isSignedHere } = candidate;
    const statement = parseStatement(admitted.entry);

    const isInRequest: RuleContext["isInRequest"] = (subject, digest) =>
      filesByRequest.getOrInsertComputed(request, () => listFiles(all, request)).has(`${encodeHex(digest)} ${subject}`);
    // A statement that the notary signed for a program may have no time. From outside, it can only be an old one.
    const isReturning = statement.request !== undefined && !isSignedHere;
    const predatesRestore = ({ issuedAt }: Statement): boolean =>
      (issuedAt ?? (isReturning ? 0 : Number.POSITIVE_INFINITY)) < restoredAt;

    const assumptions = await checkVersionRules(statement, { history, revive, addPage, isInRequest, predatesRestore });
    return withPrecondition(candidate, assumptions, size);
  };
}

/** The hash and the subject of each file in the request, and of each sealed copy's original. */
function listFiles(all: readonly Candidate[], request: object): Set<string> {
  const statements = all
    .filter((other) => other.request === request)
    .map(({ admitted }) => parseStatement(admitted.entry));
  return new Set(
    statements.flatMap(({ digest, original = digest, subject }) =>
      [digest, original].map((hash) => `${encodeHex(hash)} ${subject}`),
    ),
  );
}

function withPrecondition({ admitted, request }: Candidate, assumptions: Assumptions, size: number): CheckedEntry {
  const { entry, leafHash, issuedAt, lookUpKeys, issuer } = admitted;
  return { entry, leafHash, issuedAt, lookUpKeys, precondition: { ...assumptions, issuer, size, request } };
}

/** A statement that the log already has always passes, so a request whose answer was lost can be repeated. */
async function passIfLogged(
  { store, entries }: VersionCheckDeps,
  admitted: CheckedStatement,
  error: unknown,
): Promise<VersionCheckResult> {
  const [index] = await store.findDuplicates([admitted]);
  const isLogged = index !== undefined && equalBytes((await entries.read(index)).leafHash, admitted.leafHash);
  return isLogged ? admitted : { error };
}
