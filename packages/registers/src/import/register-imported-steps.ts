/**
 * Registers the records of an import while later ones are still being decided, so that the threads that sign and store
 * run in parallel with the main thread.
 */
import { encodeHex, sha256 } from "@attestry/core";
import { encodeRegisteredStep, signApproval, writeApproval } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { NewStep } from "../store/state/draft-changes.ts";
import type { WriteLock } from "../store/state/register-context.ts";
import type { ImportedStep } from "./import-step.ts";

/** Announces the next `count` records, before any of them is committed. If it rejects, the import ends there. */
export type BeforeCommitHook = (count: number) => Promise<void>;

type ImportWriter = Pick<WriteLock, "issuer" | "now" | "registerSteps">;

/** How many records are announced together. Each announcement is a line among the administrative actions. */
const groupSize = 1000;
/**
 * How many records go into the log together. Larger commits are cheaper, since each rewrites whole index pages, but
 * requests wait while one is drafted, signed or added to the map.
 */
const commitSize = 125;
/** The most commits in progress: one is being signed, one is being stored as pending, and one is entering the log. */
const maxRunningCommits = 3;

/**
 * Commits start in the order of the records, and none starts after one has failed. Even after an error, the function
 * waits for all running commits, since the transaction's lock is released when it ends.
 * @throws the errors of `decidedBatches`, `onBeforeCommit` and `RegisterWriter.registerSteps`
 */
export async function registerImportedSteps(
  tx: ImportWriter,
  register: string,
  decidedBatches: AsyncIterable<readonly ImportedStep[]>,
  onBeforeCommit?: BeforeCommitHook,
): Promise<void> {
  const runningCommits: { readonly items: ReadonlySet<string>; readonly ended: Promise<unknown> }[] = [];
  const errors: unknown[] = [];

  async function startCommit(importedSteps: readonly ImportedStep[]): Promise<void> {
    await yieldToRequests();
    const steps = await Promise.all(importedSteps.map((step) => approveImportedStep(tx, register, step)));
    const items = new Set(importedSteps.flatMap(({ sharedItems }) => sharedItems));
    // Two running commits that change one item would both build on its present version, and the log takes only one.
    const isBlocked = (): boolean =>
      runningCommits.length === maxRunningCommits ||
      runningCommits.some((commit) => !commit.items.isDisjointFrom(items));
    while (isBlocked()) await runningCommits.shift()?.ended;
    await yieldToRequests();
    if (errors.length > 0) throw errors[0];
    const commit = tx.registerSteps(
      steps,
      importedSteps.flatMap(({ secrets }) => secrets),
    );
    runningCommits.push({ items, ended: commit.catch((error: unknown) => errors.push(error)) });
  }

  async function startCommits(group: ImportedStep[]): Promise<void> {
    await onBeforeCommit?.(group.length);
    while (group.length > 0) await startCommit(group.splice(0, commitSize));
  }

  let starting: Promise<unknown> | undefined;
  try {
    for await (const group of regroup(decidedBatches)) {
      await starting;
      if (errors.length > 0) break;
      starting = startCommits(group).catch((error: unknown) => errors.push(error));
    }
  } finally {
    await starting;
    await Promise.all(runningCommits.map(({ ended }) => ended));
  }
  if (errors.length > 0) throw errors[0];
}

async function* regroup(decidedBatches: AsyncIterable<readonly ImportedStep[]>): AsyncGenerator<ImportedStep[]> {
  const buffer: ImportedStep[] = [];
  for await (const batch of decidedBatches) {
    buffer.push(...batch);
    while (buffer.length >= groupSize) yield buffer.splice(0, groupSize);
  }
  if (buffer.length > 0) yield buffer;
}

async function approveImportedStep(
  { issuer, now }: ImportWriter,
  register: string,
  { stepBytes, number, updatedRecords, application }: ImportedStep,
): Promise<NewStep> {
  const approval = await signApproval(encodeHex(sha256(stepBytes)), issuer.signer);
  const body = encodeRegisteredStep({ step: stepBytes, approvals: [approval], orders: [], entered: now() });
  const approved = application && { ...application, approvals: [writeApproval(approval)] };
  return { register, number, body, recordsAfter: updatedRecords, application: approved, isImported: true };
}
