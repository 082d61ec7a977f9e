/** One pass of a monitor over a log. It needs no account, changes nothing, and trusts only data that it can check. */

import { AttestryError } from "../../errors.ts";
import type { Policy } from "../../tlog/tlog-policy.ts";
import { emptyTrust, type Trust } from "../../trust/trust-file.ts";
import { formatIsoTime } from "../../verify/run-check.ts";
import type { HttpOptions } from "../http.ts";
import { followPin } from "../known-logs.ts";
import type { LedgerNode } from "../ledger-nodes.ts";
import { checkAnchors, listAnchors } from "./check-anchors.ts";
import { checkKeys } from "./check-keys.ts";
import { checkWitnesses, collectCosignedHeads } from "./check-witnesses.ts";
import { createEntryReader } from "./entry-reader.ts";
import { explainOtherLog } from "./explain-other-log.ts";
import { extendMap, type MonitorMap } from "./monitor-map.ts";
import {
  expectedErrorMessage,
  formatEntryRange,
  MonitorAlarm,
  type MonitorFinding,
  type MonitorState,
  type Observations,
} from "./monitor-types.ts";
import {
  checkExtends,
  compareHeads,
  connectLogSource,
  fetchHead,
  type LogSource,
  loadServedLog,
  parseHead,
  readSignedHead,
  type SignedHead,
} from "./served-log.ts";

export interface MonitorOptions extends Omit<HttpOptions, "token"> {
  /** From the last pass; undefined for the first. */
  readonly state?: MonitorState | undefined;
  /** For the first pass: a signed checkpoint that the log must extend. Entries before it are not read. */
  readonly from?: string | undefined;
  readonly trust?: Trust | undefined;
  /** The policy's witnesses and quorum replace those of `trust`. Witnesses with an address are asked directly. */
  readonly policy?: Policy | undefined;
  readonly ledgers?: readonly LedgerNode[] | undefined;
  /** Names, or thumbprint URIs of keys, whose entries are listed. */
  readonly issuers?: readonly string[] | undefined;
  /**
   * If it is given, the roots of the map of current state are checked, unless monitoring began after the first entry.
   * Give the same map to every pass.
   */
  readonly map?: MonitorMap | undefined;
  /**
   * Once the pass has this many listed entries and findings, it ends after the current entry bundle. Default 10,000.
   */
  readonly mostListed?: number | undefined;
  /** Ends the pass after the current bundle. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((next: number, size: number) => void) | undefined;
}

export interface MonitorPass {
  readonly verdict: "consistent" | "alarm" | "incomplete";
  readonly observed: Readonly<Observations>;
  /** For the next pass. Its checkpoint always extends the last one. Undefined while the log was never read. */
  readonly state: MonitorState | undefined;
  /** Whether the pass ended at its limit, so that the next should follow at once. */
  readonly hasMore: boolean;
}

/** The most entries that one pass reads, so that a run that is killed loses at most a few minutes of work. */
const maxEntriesPerPass = 1_000_000;

const mirrorFaults: { readonly [kind in MonitorFinding["kind"]]?: string } = {
  rollback: "The mirror is older than a checkpoint that this monitor knows. Try again later, or ask the notary.",
  tile: "The mirror's tiles do not fit its checkpoint. Ask the notary, or another mirror.",
};

/** Runs one pass. A notary's bad answer gives a finding, not an error. @throws USAGE for a wrong address or `from` */
export async function monitorLog(options: MonitorOptions): Promise<MonitorPass> {
  let { state } = options;
  const observations: Observations = {
    origin: state?.keys.origin,
    cosigned: [],
    anchors: [],
    entries: [],
    findings: [],
    notCovered: [],
  };
  let hasMore = false;
  try {
    for await (const newState of auditLog(options, observations)) state = newState;
    const isBehind =
      Math.min(state?.next ?? 0, usableMapOf(options, state)?.covered.size ?? Infinity) < (observations.size ?? 0);
    hasMore = isBehind && !options.signal?.aborted;
    if (isBehind && !hasMore)
      observations.findings.push({
        level: "unknown",
        kind: "interrupted",
        message: "The monitor was stopped. The next run continues.",
      });
  } catch (error) {
    observations.findings.push(errorToFinding(error, observations));
    observations.notCovered.unshift("Everything that this report does not list as checked: the pass ended early.");
  }
  if (state !== undefined)
    observations.notCovered.push(...describeGaps(state, observations.size ?? 0, usableMapOf(options, state)));
  observations.notCovered.push(
    "The files themselves, whether signers are who their names say, and anchors that the notary does not list.",
  );
  const hasFinding = (level: MonitorFinding["level"]): boolean =>
    observations.findings.some((finding) => finding.level === level);
  if (hasFinding("alarm")) return { verdict: "alarm", observed: observations, state, hasMore };
  return { verdict: hasFinding("unknown") ? "incomplete" : "consistent", observed: observations, state, hasMore };
}

/** Yields the new state after each piece of progress. */
async function* auditLog(options: MonitorOptions, observations: Observations): AsyncGenerator<MonitorState> {
  const { state: previousState, trust = emptyTrust, policy, ledgers, mostListed: maxListed = 10_000 } = options;
  const source = await connectLogSource(options);
  const { status } = source;
  observations.origin ??= status.origin;
  observations.notaryVersion = String(status.version).slice(0, 64);
  if (source.mirror !== undefined) {
    observations.mirrorAsOf = formatIsoTime(source.mirror.asOf);
    observations.notCovered.push(
      `What was registered after ${observations.mirrorAsOf}: this is a mirror, copied then.`,
    );
  }
  if (previousState !== undefined) {
    if (previousState.keys.origin !== status.origin) throw await explainOtherLog(source, previousState);
    const updatedPin = followPin(previousState.keys, status);
    // save the theft, so that later passes refuse the stolen keys
    if (updatedPin.stolenSince !== undefined) yield { ...previousState, keys: updatedPin };
  }
  const keys = checkKeys(status, options, observations);
  const savedHead =
    previousState === undefined ? await readStartHead(options.from, source) : parseHead(previousState.checkpoint);

  // Cosignatures are gathered before the checkpoint is fetched, so that an honest, growing log covers all of them.
  const cosignedHeads = await collectCosignedHeads(source, policy, observations);
  const anchors = await listAnchors(source, previousState?.anchored ?? [], observations);
  const head = await fetchHead(
    source,
    Math.max(...[savedHead, ...cosignedHeads, ...anchors].map((item) => item?.size ?? 0)),
  );
  Object.assign(observations, { checkpoint: head.note, size: head.size });
  const savedLabel = "The saved checkpoint";
  if (savedHead !== undefined) compareHeads(head, savedHead, savedLabel);
  const log = await loadServedLog(source, head);
  if (savedHead === undefined)
    observations.notCovered.push("Changes to the log before this pass: there is no earlier checkpoint.");
  else await checkExtends(log, savedHead, savedLabel);
  observations.extends = savedHead?.size;

  const { first = savedHead?.size ?? 0, next = first, unchecked = 0, anchored = [] } = previousState ?? {};
  const watched = [...new Set(options.issuers)].map(
    (issuer) =>
      previousState?.watched.find((watchedIssuer) => watchedIssuer.issuer === issuer) ?? {
        issuer,
        since: next,
        keys: [],
      },
  );
  let state: MonitorState = { keys, checkpoint: head.note, first, next, unchecked, anchored, watched };
  yield state;

  await checkWitnesses(
    log,
    cosignedHeads,
    { rule: policy ?? trust, requiredSize: Math.max(savedHead?.size ?? 0, 1) },
    observations,
  );
  await checkAnchors(log, anchors, { trust, ledgers }, observations);
  const newestAnchors = new Map(
    [...anchored, ...observations.anchors].map(({ place, size }) => [place, { place, size }]),
  );
  state = { ...state, anchored: [...newestAnchors.values()] };
  yield state;

  const readBundle = createEntryReader(log, trust, observations);
  const map = usableMapOf(options, state);
  if (map !== undefined && !(await log.tree.extendsTree(map.covered))) map.reset();
  // The monitor's map may cover fewer entries than `state.next`: after an upgrade, or when its file was lost.
  const processedCount = (): number => Math.min(state.next, map?.covered.size ?? state.next);
  const end = Math.min(head.size, processedCount() + maxEntriesPerPass);
  while (processedCount() < end && !options.signal?.aborted) {
    if (processedCount() === state.next) {
      state = await readBundle(state);
      yield state;
    }
    if (map !== undefined && map.covered.size < state.next) await extendMap(log, map, observations);
    options.onProgress?.(processedCount(), head.size);
    if (map?.isFull || observations.entries.length + observations.findings.length >= maxListed) return;
  }
}

/** Returns the map only if monitoring began at the log's first entry, since the map is built from all entries. */
function usableMapOf({ map }: MonitorOptions, state: MonitorState | undefined): MonitorMap | undefined {
  return state?.first === 0 ? map : undefined;
}

async function readStartHead(note: string | undefined, { status }: LogSource): Promise<SignedHead | undefined> {
  try {
    return note === undefined ? undefined : await readSignedHead(note, status);
  } catch (cause) {
    throw new AttestryError(
      "USAGE",
      `The checkpoint to start from is not one of the log ${status.origin}. ${expectedErrorMessage(cause)}`,
      { cause },
    );
  }
}

function errorToFinding(error: unknown, { mirrorAsOf }: Observations): MonitorFinding {
  if (error instanceof MonitorAlarm) {
    // An old or damaged mirror is no evidence against the log. Two conflicting signed histories are evidence, wherever
    // they are found.
    const { kind } = error.finding;
    const fault = mirrorAsOf === undefined ? undefined : mirrorFaults[kind];
    return fault === undefined ? error.finding : { level: "unknown", kind, message: fault };
  }
  if (error instanceof AttestryError && error.code === "USAGE" && error.data["status"] === undefined) throw error;
  // Even an unexpected error from a malformed answer becomes a finding: a notary must not be able to crash its monitor.
  const message = error instanceof AttestryError ? error.message : `The notary's answer cannot be read (${error}).`;
  return { level: "unknown", kind: "unreachable", message };
}

function* describeGaps(
  { first, next, unchecked, watched }: MonitorState,
  size: number,
  map: MonitorMap | undefined,
): Generator<string> {
  if (first > 0) yield `${formatEntryRange(0, first)}: monitoring began after that.`;
  if (next < size) yield `${formatEntryRange(next, size)}: not read yet.`;
  if (map === undefined) yield "The roots of the map of current state: that needs a map built from the first entry.";
  else if (map.covered.size < next) yield `${formatEntryRange(map.covered.size, next)}: not in the monitor's map yet.`;
  if (unchecked > 0) yield `Signatures that could not be checked, in this pass or earlier ones: ${unchecked}.`;
  for (const { issuer, since, keys } of watched) {
    if (since > first) yield `${formatEntryRange(first, since)}: not searched for ${issuer}.`;
    if (keys.length === 0) yield `No entry of ${issuer} was seen so far. If there should be one, check the spelling.`;
  }
}
