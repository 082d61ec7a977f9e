/** Audits heads: their signatures, their order, the checkpoint that is served, and those that witnesses cosigned. */
import { encodeHex, equalBytes } from "@attestry/core";
import type { Head, LogRows } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import { createCursor, reasonOf, scanPages } from "./scan-store.ts";

/** A head to compare the tree with. */
export interface UsableHead extends Head {
  readonly isSigned: boolean;
}

/**
 * The heads to compare the tree with, in order. A head without a valid signature and without its last entry is only
 * reported: it is unknown which entries it covers.
 */
export async function* checkHeads(context: AuditContext): AsyncGenerator<UsableHead[]> {
  const { newestHead } = context;
  if (newestHead === undefined) return;
  let previous: LogRows["heads"] | undefined;
  for await (const page of scanPages(context, "heads", 256)) {
    const heads = page.filter(({ size }) => size <= newestHead.size);
    const reasons = await Promise.all(heads.map((head) => findFailureReason(() => context.checkHead(head))));
    const usableHeads: UsableHead[] = [];
    for (const [index, head] of heads.entries()) {
      const reason = reasons[index];
      if (reason !== undefined) reportSignature(context, head, reason);
      await checkChain(context, head, previous);
      const isSigned = reason === undefined;
      if (isSigned || (await hasEntry(context, head.size - 1))) usableHeads.push({ ...head, isSigned });
      previous = head;
    }
    yield usableHeads;
    if (heads.length < page.length) break; // the remaining heads were added after the audit began
  }
  if ((previous?.size ?? -1) < newestHead.size && (await hasEntry(context, newestHead.size - 1))) {
    yield [{ ...newestHead, isSigned: false }];
  }
  await checkCheckpoint(context, newestHead);
}

function reportSignature({ findings }: AuditContext, { size }: Head, reason: string): void {
  const message = `A signature of the head of size ${size} is not valid: ${reason}`;
  findings.push({
    code: "checkpoint-signature",
    params: { size },
    record: "head",
    problem: "signature",
    at: { size },
    message,
  });
}

async function checkChain(
  context: AuditContext,
  head: LogRows["heads"],
  previous: LogRows["heads"] | undefined,
): Promise<void> {
  const { findings } = context;
  const { size, previousSize, time } = head;
  const sizeBefore = previous?.size ?? 0;
  if (previousSize > sizeBefore) {
    const message = `The head of size ${previousSize}, which precedes the head of size ${size}, is missing.`;
    findings.push({
      code: "checkpoint-missing",
      params: { size: previousSize },
      record: "head",
      problem: "missing",
      at: { size: previousSize },
      message,
    });
  } else if (previousSize < sizeBefore) {
    const message = `The head of size ${size} does not follow the one before it.`;
    const sizes = { expected: String(sizeBefore), found: String(previousSize) };
    findings.push({
      code: "checkpoint-order",
      params: { size },
      record: "head",
      problem: "changed",
      at: { size },
      ...sizes,
      message,
    });
  }
  if (previous !== undefined && time < previous.time && !(await isCorrected(context, head, previous))) {
    const message = `The head of size ${size} has an earlier time than the one before it.`;
    const times = { expected: `at least ${previous.time}`, found: String(time) };
    findings.push({
      code: "checkpoint-order",
      params: { size },
      record: "head",
      problem: "changed",
      at: { size },
      ...times,
      message,
    });
  }
}

/** Whether the batch's first entry is a clock correction, signed by the log's key. */
async function isCorrected({ store, isClockCorrection }: AuditContext, head: Head, previous: Head): Promise<boolean> {
  try {
    const [entry] = await store.readEntries(previous.size, previous.size + 1);
    return entry !== undefined && (await isClockCorrection?.(entry, previous, head)) === true;
  } catch {
    return false; // harmless: reported; a damaged entry is reported where entries are checked
  }
}

export interface RootChecker {
  /** Compares a head, and the cosigned checkpoints up to its size, with the root hash derived from the entries. */
  check(head: UsableHead, rootHash: Uint8Array): Promise<void>;
  /** Reports the cosigned checkpoints beyond the audited size. */
  finish(): Promise<void>;
}

export function createRootChecker(context: AuditContext): RootChecker {
  const cosignedChecker = createCosignedChecker(context);
  let lastGoodSize = 0; // the size of the last correct head
  let isBroken = false; // after the first signed head that does not match, no later one can
  return {
    async check(head: UsableHead, rootHash: Uint8Array): Promise<void> {
      if (equalBytes(head.rootHash, rootHash)) lastGoodSize = head.size;
      else if (head.isSigned && !isBroken) {
        isBroken = true;
        reportChangedEntries(context, head, lastGoodSize, rootHash);
      } else reportWrongRoot(context, head, rootHash);
      await cosignedChecker.checkAt(head.size, rootHash);
    },
    finish: () => cosignedChecker.finish(),
  };
}

/** Reports a head whose signature is valid but whose root hash differs from the derived one: an entry was changed. */
function reportChangedEntries(
  { findings }: AuditContext,
  { size, rootHash }: Head,
  from: number,
  derivedRoot: Uint8Array,
): void {
  const message = `The entries from ${from} to ${size - 1} do not lead to the root hash that the log signed; at least one was changed.`;
  const hashes = { expected: encodeHex(rootHash), found: encodeHex(derivedRoot) };
  findings.push({
    code: "entries-changed",
    params: { from, to: size - 1 },
    record: "entry",
    problem: "changed",
    at: { from, to: size - 1 },
    ...hashes,
    message,
  });
}

function reportWrongRoot({ findings }: AuditContext, { size, rootHash }: Head, derivedRoot: Uint8Array): void {
  const message = `The head of size ${size} has another root hash than the entries up to ${size - 1} derive.`;
  const hashes = { expected: encodeHex(derivedRoot), found: encodeHex(rootHash) };
  findings.push({
    code: "checkpoint-differs",
    params: { size },
    record: "head",
    problem: "changed",
    at: { size },
    ...hashes,
    message,
  });
}

async function checkCheckpoint(
  context: AuditContext,
  newestHead: NonNullable<AuditContext["newestHead"]>,
): Promise<void> {
  const { size } = newestHead;
  const displayName = "The checkpoint that is served";
  await checkNoteAgainst(context, { record: "checkpoint", at: { size }, displayName }, newestHead.note, newestHead);
}

interface CosignedChecker {
  /** Checks the cosigned checkpoints up to this size, with the derived root hash. */
  checkAt(size: number, rootHash: Uint8Array): Promise<void>;
  /** Reports the cosigned checkpoints beyond the audited size. */
  finish(): Promise<void>;
}

function createCosignedChecker(context: AuditContext): CosignedChecker {
  const cursor = createCursor(context, "cosigned");
  const reportExtra = (size: number) => {
    const message = `There is a cosigned checkpoint of size ${size}, but no head of that size.`;
    context.findings.push({
      code: "witness-confirmation-extra",
      params: { size },
      record: "cosigned",
      problem: "extra",
      at: { size },
      message,
    });
  };
  return {
    async checkAt(size: number, rootHash: Uint8Array): Promise<void> {
      for await (const row of cursor.takeWhile((row) => row.size <= size)) {
        const displayName = `The cosigned checkpoint of size ${size}`;
        if (row.size < size) reportExtra(row.size);
        else
          await checkNoteAgainst(context, { record: "cosigned", at: { size }, displayName }, row.note, {
            size,
            rootHash,
          });
      }
    },
    async finish(): Promise<void> {
      for await (const { size } of cursor.takeWhile(() => true)) {
        if (await context.hasGrownTo(size)) return; // the log has grown since the audit began
        reportExtra(size);
      }
    },
  };
}

interface NoteLocation {
  readonly record: "checkpoint" | "cosigned";
  readonly at: { readonly size: number };
  readonly displayName: string;
}

async function checkNoteAgainst(
  { findings, checkNote }: AuditContext,
  { record, at, displayName }: NoteLocation,
  note: Uint8Array,
  expected: Pick<Head, "size" | "rootHash">,
): Promise<void> {
  const formatHead = ({ size, rootHash }: Pick<Head, "size" | "rootHash">) => `${size} ${encodeHex(rootHash)}`;
  try {
    const checkpoint = await checkNote(note);
    if (formatHead(checkpoint) === formatHead(expected)) return;
    const message = `${displayName} does not match the log.`;
    findings.push({
      code: "checkpoint-differs",
      params: at,
      record,
      problem: "changed",
      at,
      expected: formatHead(expected),
      found: formatHead(checkpoint),
      message,
    });
  } catch (error) {
    findings.push({
      code: "checkpoint-signature",
      params: at,
      record,
      problem: "signature",
      at,
      message: `${displayName} is not valid: ${reasonOf(error)}`,
    });
  }
}

/** Why a check fails, or undefined when it passes. */
async function findFailureReason(check: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await check();
    return undefined;
  } catch (error) {
    return reasonOf(error);
  }
}

async function hasEntry({ store }: AuditContext, index: number): Promise<boolean> {
  try {
    const [row] = await store.scan("entries", { index: index - 1, entry: new Uint8Array() }, 1);
    return row?.index === index;
  } catch {
    return false; // harmless: reported
  }
}
