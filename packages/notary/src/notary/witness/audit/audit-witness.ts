/**
 * Audits a witness's folder: checks each stored checkpoint against the witness's own signatures, and the database
 * against `witness.mark`.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  checkNote,
  createVerifierKey,
  equalBytes,
  isAttestryError,
  type PublicKey,
  parseCheckpoint,
  parseNote,
  signatureType,
} from "@attestry/core";
import { type DataFolder, witnessKeyFiles } from "@attestry/platform/internal/data-folder";
import { readPublicKey } from "@attestry/platform/internal/keys";
import { checkDatabaseFile } from "../../../log/audit/check-database-files.ts";
import type { AuditFinding } from "../../../log/audit/finding.ts";
import { reasonOf } from "../../../log/audit/scan-store.ts";
import { openWitnessState, type WitnessedHead, type WitnessState } from "../witness-state.ts";
import {
  describeRollback,
  emptyWatermark,
  fingerprintOf,
  type LogWatermark,
  readWitnessWatermark,
  watermarkFileName,
} from "../witness-watermark.ts";
import { copyDatabase } from "./copy-database.ts";

export interface WitnessAuditSummary {
  /** The last cosigned size of each log. */
  readonly logs: readonly { readonly origin: string; readonly treeSize: number }[];
}

export interface WitnessAudit extends WitnessAuditSummary {
  readonly findings: readonly AuditFinding[];
  readonly unknown: readonly string[];
  readonly limits: readonly string[];
}

const databaseFileName = "witness.db";
const restoreHint = "Restore the newest copy, or start in another folder, with new keys.";
const olderCopyLimit = `An older copy of ${databaseFileName} with its ${watermarkFileName} is consistent. Compare with the logs' cosigned checkpoints.`;
const noWatermarkLimit = `Whether ${databaseFileName} has lost checkpoints, and the logs' keys in it: there is no ${watermarkFileName}. Earlier versions wrote none.`;

type Watermarks = ReadonlyMap<string, LogWatermark> | undefined;
type WitnessPublicKeys = readonly [ed25519: PublicKey, mlDsa44: PublicKey];

/** Needs no passphrase; the witness may be running. @throws NOT_FOUND for a missing key, UNAVAILABLE_STORAGE */
export async function auditWitness({ folder, keys, witness }: DataFolder): Promise<WitnessAudit> {
  const readKey = (name: string): Promise<PublicKey> => readPublicKey(join(keys, name));
  const ownKeys: WitnessPublicKeys = [await readKey(witnessKeyFiles.ed25519), await readKey(witnessKeyFiles.mlDsa44)];
  const findings: AuditFinding[] = [];
  // The watermark is read before the database, which is never behind it.
  const watermarks = await readWitnessWatermark(folder, ownKeys[0]).catch((error: unknown) => {
    findings.push({
      code: "file-changed",
      params: { file: watermarkFileName },
      record: "mark",
      problem: "signature",
      at: { file: watermarkFileName },
      message: reasonOf(error),
    });
    return undefined;
  });
  const unchecked = existsSync(join(folder, watermarkFileName)) ? [] : [noWatermarkLimit];
  const result = { findings, unknown: unchecked, limits: [...unchecked, olderCopyLimit], logs: [] };
  if (!existsSync(witness)) {
    findings.push({
      code: "file-missing",
      params: { file: databaseFileName },
      record: "storage",
      problem: "missing",
      at: { file: databaseFileName },
      message: `${databaseFileName} is missing. ${restoreHint}`,
    });
    return result;
  }
  await using resources = new AsyncDisposableStack();
  const copyFolder = resources.adopt(mkdtempSync(join(tmpdir(), "attestry-audit-")), (path) =>
    rmSync(path, { recursive: true }),
  );
  copyDatabase(witness, join(copyFolder, databaseFileName));
  const watermarksAfterCopy = watermarks && (await readWitnessWatermark(folder, ownKeys[0]));
  const fileFindings = await checkDatabaseFile(copyFolder, { file: databaseFileName, tables: ["heads"] });
  findings.push(...fileFindings);
  if (fileFindings.some(({ problem }) => problem !== "extra")) return result;
  try {
    const state = resources.adopt(await openWitnessState(join(copyFolder, databaseFileName)), (witnessState) =>
      witnessState.close(),
    );
    const origins = [...new Set([...state.listOrigins(), ...(watermarks?.keys() ?? [])])].sort();
    for (const origin of origins)
      findings.push(...(await checkLog(origin, state, ownKeys, [watermarks, watermarksAfterCopy])));
    return { ...result, logs: origins.map((origin) => ({ origin, treeSize: state.getHead(origin)?.size ?? 0 })) };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const message = `${databaseFileName} is damaged: its tables are not those that a witness creates. ${restoreHint}`;
    findings.push({
      code: "file-damaged",
      params: { file: databaseFileName },
      record: "storage",
      problem: "unreadable",
      at: { file: databaseFileName },
      message,
    });
    return result;
  }
}

/** @param watermarks As read before and after the copy, since a log's keys may have changed in between. */
async function checkLog(
  origin: string,
  state: WitnessState,
  ownKeys: WitnessPublicKeys,
  watermarks: readonly Watermarks[],
): Promise<AuditFinding[]> {
  const findings: AuditFinding[] = [];
  const head = state.getHead(origin);
  const location = { origin };
  const problem = head && (await findHeadProblem(origin, head, ownKeys).catch(reasonOf));
  if (problem !== undefined) {
    const message = `The checkpoint of ${origin} in ${databaseFileName} is not one that the witness cosigned: ${problem} ${restoreHint}`;
    findings.push({
      code: "witness-data-changed",
      params: { origin },
      record: "cosigned",
      problem: "changed",
      at: location,
      message,
    });
  }
  const logWatermarks = watermarks.flatMap((watermarkMap) =>
    watermarkMap === undefined ? [] : [watermarkMap.get(origin) ?? emptyWatermark],
  );
  if (logWatermarks[0] === undefined) return findings;
  const size = head?.size ?? 0;
  if (size < logWatermarks[0].size)
    findings.push({
      code: "witness-data-older",
      params: { origin },
      record: "cosigned",
      problem: "older",
      at: location,
      message: describeRollback(origin, logWatermarks[0].size, size),
    });
  const storedFingerprint = readKeysFingerprint(origin, state);
  if (!logWatermarks.some(({ keys }) => keys.some((fingerprint) => fingerprint === storedFingerprint))) {
    const message = `The keys of ${origin} in ${databaseFileName} are not those that the witness took from its key changes. ${restoreHint}`;
    findings.push({
      code: "witness-data-changed",
      params: { origin },
      record: "storage",
      problem: "changed",
      at: { file: databaseFileName, origin },
      message,
    });
  }
  return findings;
}

async function findHeadProblem(
  origin: string,
  head: WitnessedHead,
  ownKeys: WitnessPublicKeys,
): Promise<string | undefined> {
  const note = parseNote(head.note);
  const checkpoint = parseCheckpoint(note.text);
  if (checkpoint.origin !== origin) return `It is of ${checkpoint.origin}.`;
  if (checkpoint.size !== head.size) return `It has size ${checkpoint.size}, and is stored with ${head.size}.`;
  if (!equalBytes(checkpoint.rootHash, head.rootHash)) return "It is stored with another root hash.";
  // The witness's name is a start-up option, so it is read from the witness's own signature, which comes last.
  const name = note.signatures.at(-1)?.name ?? "";
  await checkNote(note, [createVerifierKey(name, ownKeys[0], signatureType.ed25519Cosignature)]);
  await checkNote(note, [createVerifierKey(name, ownKeys[1], signatureType.mlDsaCosignature)]);
  return undefined;
}

/** The fingerprint of a log's stored keys; undefined if they cannot be read. */
function readKeysFingerprint(origin: string, state: WitnessState): string | undefined {
  try {
    return fingerprintOf(state.readKeys(origin));
  } catch {
    return undefined; // harmless: reported
  }
}
