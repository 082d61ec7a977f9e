/** Decides what `watch` does with the files that have settled. A file's hash and its proof decide, and nothing else. */
import { statSync } from "node:fs";
import { AttestryError, equalBytes, type ProofFile } from "@attestry/core";
import { asAttestryError, withFileErrors } from "../file-errors.ts";
import { stampKey } from "../files/stability-tracker.ts";
import { createWriterCheck, isCutOffPdf } from "../files/unfinished-files.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { quotePath } from "../terminal/output.ts";
import { type FileOutcome, toRefusedOutcome } from "./file-outcome.ts";
import { hashFiles } from "./hash-pool.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import { notarizeFiles } from "./notarize-files.ts";
import { findOtherLog, readProofAt } from "./proof-status.ts";
import { readEarlierFile } from "./read-earlier-file.ts";
import { notarizeOneFile, registerFile } from "./register-file.ts";
import { isFatalForRun } from "./register-statements.ts";
import { proofPathFor, type StatementOptions } from "./sign-file.ts";
import type { SettledFile } from "./watched-folder.ts";

export interface RoundOptions extends Pick<StatementOptions, "out" | "refusesOtherNotaries"> {
  /** Whether a file that changed since its proof replaces its earlier version. Otherwise the change is an alarm. */
  readonly replacesChanged: boolean;
  /** Called only when a file has to be registered. */
  connect(): Promise<IssuerConnection>;
  /** As `listLogOrigins`. Called for each file that matches its proof. */
  fetchLogOrigins(): Promise<readonly string[] | undefined>;
  readonly signal: AbortSignal;
}

export interface RoundEvents {
  onOutcome(file: SettledFile, outcome: FileOutcome): void;
  /** Called for a file that is not signed yet. */
  onUnfinished(file: SettledFile, reason: string): void;
}

interface Round extends RoundOptions, RoundEvents {
  isOpenForWriting(stamp: SettledFile["stamp"]): boolean;
}

/** Everyone who verifies the earlier version sees this. */
const replacementReason = "the file was changed";

/** @throws an error that would affect every file */
export async function runWatchRound(
  files: readonly SettledFile[],
  options: RoundOptions,
  events: RoundEvents,
): Promise<void> {
  const round = { ...options, ...events, isOpenForWriting: createWriterCheck() };
  const hasProof = (file: SettledFile): boolean => readProofAt(proofPathFor(file, round.out)) !== undefined;
  const { proven = [], unproven = [] } = Object.groupBy(files, (file) => (hasProof(file) ? "proven" : "unproven"));

  await notarizeNewFiles(unproven, round);
  await notarizeNewFiles(await compareWithProofs(proven, round), round);
}

async function notarizeNewFiles(files: readonly SettledFile[], round: Round): Promise<void> {
  const completeFiles = files.filter((file) => isComplete(file, round));
  if (completeFiles.length === 0) return;

  const { out, refusesOtherNotaries = false, signal } = round;
  const connection = Promise.resolve(await round.connect());
  const stopError = await notarizeFiles(
    untilStopped(completeFiles, signal),
    { connection, refusesOtherNotaries, ...(out !== undefined && { out }) },
    {
      onBytes() {},
      onSigned: (file) => checkStillSettled(file as SettledFile),
      onOutcome: (file, outcome) => round.onOutcome(file as SettledFile, outcome),
    },
  );
  if (stopError !== undefined) throw stopError;
}

/** Returns the files that this does not settle. For a proof from another server, it matters whose key has signed it. */
async function compareWithProofs(files: readonly SettledFile[], round: Round): Promise<SettledFile[]> {
  const undecidedFiles: SettledFile[] = [];
  for await (const outcomes of hashFiles(untilStopped(files, round.signal), () => {})) {
    for (const { file: hashedFile, digest, error } of outcomes) {
      const file = hashedFile as SettledFile;
      const proofPath = proofPathFor(file, round.out);
      const proof = readProofAt(proofPath);

      if (digest === undefined) round.onOutcome(file, { status: "failed", error: asAttestryError(error) });
      else if (proof === undefined) undecidedFiles.push(file);
      else if (!equalBytes(proof.statement.digest, digest)) await handleChange(file, digest, round);
      else if (await isOfOtherLog(proof, round)) undecidedFiles.push(file);
      else round.onOutcome(file, { status: "already", proofPath, digest });
    }
  }
  return undecidedFiles;
}

async function isOfOtherLog(proof: ProofFile, round: Round): Promise<boolean> {
  const logOrigins = await round.fetchLogOrigins();
  return logOrigins !== undefined && findOtherLog(proof, { logOrigins }) !== undefined;
}

/** A change that cannot replace the earlier version is an alarm too, since the file no longer matches its proof. */
async function handleChange(file: SettledFile, digest: Uint8Array, round: Round): Promise<void> {
  const proofPath = proofPathFor(file, round.out);
  if (!round.replacesChanged) return round.onOutcome(file, toRefusedOutcome("changed", file, proofPath, {}));
  if (round.isOpenForWriting(file.stamp)) return round.onUnfinished(file, openReason);

  const connection = await round.connect();
  const replace = (_: Uint8Array, claims: object) => {
    checkStillSettled(file);
    const flaw = describeFlaw(file);
    if (flaw !== undefined) throw new AttestryError("USAGE_FILE", `Now ${flaw}.`);
    const replaces = { ...readEarlierFile(proofPath), reason: replacementReason };
    return registerFile(connection, digest, { ...claims, replaces });
  };
  const outcome = await notarizeOneFile(file, round, replace, digest);
  if (!("error" in outcome) || outcome.error.code === "CONFLICT_FILE_CHANGED") return round.onOutcome(file, outcome);
  if (isFatalForRun(outcome.error)) throw outcome.error;

  const message = `${file.path} changed since its proof, and did not replace it. ${outcome.error.message} To replace it yourself: attestry notarize ${quotePath(file.path)} --supersedes ${quotePath(proofPath)} --reason WHY`;
  const error = new AttestryError("VERIFY_DIGEST", message, { data: { path: file.path, proof: proofPath } });
  round.onOutcome(file, { status: "changed", proofPath, error });
}

const openReason = "a program has it open for writing";

/** Reports the file if it is not complete. */
function isComplete(file: SettledFile, round: Round): boolean {
  try {
    const reason = describeFlaw(file) ?? (round.isOpenForWriting(file.stamp) ? openReason : undefined);
    if (reason !== undefined) round.onUnfinished(file, reason);
    return reason === undefined;
  } catch (error) {
    round.onOutcome(file, { status: "failed", error: asAttestryError(error) });
    return false;
  }
}

function describeFlaw({ path, stamp: { size } }: SettledFile): string | undefined {
  if (size === 0) return "it is empty";
  return isCutOffPdf(path, size) ? "it is a PDF without its end" : undefined;
}

/** A file may wait long for its turn, and its writer may resume meanwhile. @throws CONFLICT_FILE_CHANGED, USAGE_FILE */
function checkStillSettled({ path, stamp }: SettledFile): void {
  const current = withFileErrors(path, "read", () => statSync(path, { throwIfNoEntry: false }));
  if (current === undefined || stampKey(current) !== stampKey(stamp)) throw new AttestryError("CONFLICT_FILE_CHANGED");
}

async function* untilStopped(files: readonly FoundFile[], stop: AbortSignal): AsyncGenerator<FoundFile> {
  for (const file of files) if (!stop.aborted) yield file;
}
