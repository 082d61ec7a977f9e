/**
 * Lets the rows of a list share a record number, but only in the run that first uses the number. A row that is added later
 * may be another document. The server would accept it in one request with the earlier rows, so each number's first row is
 * sent ahead of the others, and its entry shows whether the number is new.
 */
import { existsSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { type AttestryError, encodeHex, encodeUtf8, leafHash, sha256 } from "@attestry/core";
import { createStateBatcher } from "@attestry/core/client/judge";
import { ifValid } from "@attestry/core/internal/fallback";
import { createSend } from "@attestry/core/internal/http";
import { asAttestryError } from "../file-errors.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { readText } from "../settings/cli-settings.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { NotarizeEvents, NotarizeFilesOptions } from "./notarize-files.ts";
import { listFilesInForce, type RunFiles, yieldEach } from "./pages.ts";
import { readProofAt } from "./proof-status.ts";
import { retryWhileUnavailable } from "./register-statements.ts";

interface ListOptions extends NotarizeFilesOptions {
  readonly server: string;
  readonly data: string;
}

/** The rows that have one record number. */
type Rows = readonly FoundFile[];

interface ListRun {
  readonly connection: IssuerConnection;
  readonly fetchState: ReturnType<typeof createStateBatcher>;
  /** The entries from this index on were made since the run began. */
  readonly firstIndex: number;
}

/** `open`: the first row is not known to be in force, so the next row takes its place. */
type NumberState = "new" | "taken" | "open";

/** An interrupted run leaves at most this many documents without their later pages. */
const maxNumbersPerRound = 4096;

/** As `notarizePages`, for files that each have their own record number. */
export async function notarizeRows<Options extends ListOptions>(
  run: RunFiles<Options>,
  files: AsyncGenerator<FoundFile>,
  options: Options,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  const [connection, allRows] = await Promise.all([options.connection, Array.fromAsync(files)]);
  const pending: Rows[] = [...Map.groupBy(allRows, ({ subject }) => subject).values()];
  if (options.addPage || pending.length === allRows.length) return run(yieldEach(allRows), options, events);

  const notePath = notePathOf(allRows, options);
  const fetchState = createStateBatcher(createSend({ url: options.server }));
  const listRun = { connection, fetchState, firstIndex: await noteFirstIndex(notePath, connection) };
  let stopError: AttestryError | undefined;

  async function send(rows: Rows, addPage: boolean, onOutcome = events.onOutcome): Promise<void> {
    if (stopError !== undefined) for (const row of rows) onOutcome(row, { status: "left", error: stopError });
    else if (rows.length > 0) stopError = await run(yieldEach(rows), { ...options, addPage }, { ...events, onOutcome });
  }

  while (pending.length > 0) {
    const round = pending.splice(0, maxNumbersPerRound);
    const firstRows = round.flatMap((rows) => rows.slice(0, 1));
    const proofPaths = new Map<string | undefined, string>();
    await send(firstRows, false, (row, outcome) => {
      if (!("error" in outcome)) proofPaths.set(row.subject, outcome.proofPath);
      events.onOutcome(row, outcome);
    });

    const laterRows = round.map((rows) => rows.slice(1)).filter((rows) => rows.length > 0);
    const states = await judgeNumbers(
      laterRows.map(([row]) => proofPaths.get(row?.subject)),
      listRun,
    ).catch((error: unknown) => {
      stopError ??= asAttestryError(error);
    });
    const groups = Object.groupBy(laterRows, (_, position) => states?.[position] ?? "taken");
    await send(groups.new?.flat() ?? [], true);
    await send(groups.taken?.flat() ?? [], false);
    pending.push(...(groups.open ?? []));
  }

  if (stopError === undefined) rmSync(notePath, { force: true });
  return stopError;
}

/** Only a run of the very same rows finds the note. */
function notePathOf(rows: Rows, { server, data }: ListOptions): string {
  const key = JSON.stringify([server, rows.map(({ path, subject }) => [resolve(path), subject])]);
  return join(data, "interrupted-lists", encodeHex(sha256(encodeUtf8(key))));
}

/** The log's size when the run began. It is noted on disk, so that a repeated run continues an interrupted one. */
async function noteFirstIndex(notePath: string, { notary }: IssuerConnection): Promise<number> {
  if (existsSync(notePath)) return Number.parseInt(readText(notePath), 10);

  const { treeSize } = await retryWhileUnavailable(notary.status);
  // Without the note, the worst case is that a repeated run asks for --add-page.
  ifValid(() => writeFileAtomic(notePath, encodeUtf8(`${treeSize}\n`), { durable: true }));
  return treeSize;
}

/** Searches have a low rate limit, so they are made one at a time. @param proofPaths of each number's first row */
async function judgeNumbers(proofPaths: readonly (string | undefined)[], listRun: ListRun): Promise<NumberState[]> {
  const { connection, firstIndex } = listRun;
  const entries = await Promise.all(proofPaths.map((path) => findEntryInForce(path, listRun)));

  return Array.fromAsync(entries, async (entry): Promise<NumberState> => {
    if (entry === undefined) return "open";
    // Content that is new to the log was accepted by itself, so its number was free.
    const needsSearch = entry.hasEarlier && entry.index >= firstIndex;
    const files = needsSearch ? await listFilesInForce(connection, entry.subject) : [entry];
    return files.every(({ index }) => index >= firstIndex) ? "new" : "taken";
  });
}

/** The proof's entry, if it is the issuer's own, is in this log, and no later statement is about it. */
async function findEntryInForce(proofPath: string | undefined, { connection, fetchState }: ListRun) {
  const proof = proofPath === undefined ? undefined : readProofAt(proofPath);
  const index = proof?.receipts[0]?.index;
  if (index === undefined || proof?.statement.issuer !== connection.identity.issuer) return undefined;

  const { subject, entry } = proof.statement;
  const entryHash = encodeHex(leafHash(entry));
  const state = await fetchState(index);
  return state?.leafHash === entryHash && !state.hasLater ? { ...state, subject } : undefined;
}
