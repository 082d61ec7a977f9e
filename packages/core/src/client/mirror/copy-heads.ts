/**
 * Copies the signed heads, with their cosignatures, anchors and time stamps. The entries of one batch have the same
 * heads in their proofs, so one proof is fetched for each batch.
 */
import { encodeHex } from "../../bytes.ts";
import { AttestryError, isAttestryError } from "../../errors.ts";
import { fallbackIf } from "../../fallback.ts";
import { leafHash } from "../../merkle/hash.ts";
import { fullWidth } from "../../merkle/tile.ts";
import { parseNote } from "../../note/note.ts";
import { encodeReceipt, type Receipt, receiptRoot } from "../../statement/receipt.ts";
import { withinRate } from "../batched-notary.ts";
import { sameKeys } from "../known-logs.ts";
import {
  encodeNumbers,
  type HeadSpan,
  headsKeys,
  isReceiptSignedBy,
  parseSpans,
  type SignedRoot,
} from "../mirror-layout.ts";
import { MonitorAlarm } from "../monitor/monitor-types.ts";
import type { ServedLog } from "../monitor/served-log.ts";
import type { NotaryStatus } from "../notary-status.ts";
import type { CopyOptions } from "./copy-entries.ts";
import type { MirrorWriter, TreeChanges } from "./mirror-writer.ts";

/** By size: a head's bytes, and the first entry whose proof has it. */
type HeadsBySize = Map<number, { readonly from: number; readonly bytes: Uint8Array }>;

const maxHeadsPerSave = 2000;
/** After this many heads of the same second, the copy skips to that second's last head, which proves the same time. */
const maxHeadsPerSecond = 8;

/** @returns the changes that are still to be committed, with their progress */
export async function copyHeads(
  log: ServedLog,
  root: SignedRoot,
  writer: MirrorWriter,
  copyOptions: CopyOptions,
): Promise<Parameters<MirrorWriter["commit"]>> {
  const headsBySize: HeadsBySize = new Map();
  let { proved: provedCount } = writer.progress;
  const vouchedCounts = { ...writer.progress.vouched };

  /**
   * Adds the heads in the proof of entry `index` to `headsBySize`, to serve the entries from `from` on. Returns those
   * heads, smallest first.
   */
  async function collectHeads(index: number, from = index): Promise<[Receipt, ...Receipt[]]> {
    copyOptions.reportProgress(provedCount);
    if (headsBySize.size >= maxHeadsPerSave) {
      await writer.commit({ heads: buildHeadChanges(headsBySize) }, { proved: provedCount });
      headsBySize.clear();
    }
    const { statement, receipts } = await log.fetchProof(index);
    const usableReceipts = receipts
      .filter(({ size }) => size > index && size <= root.size)
      .sort((a, b) => a.size - b.size);
    const [firstReceipt = root.receipt, ...others] = usableReceipts;
    for (const receipt of [firstReceipt, ...others]) {
      const bytes = encodeHead(receipt);
      const knownHead = headsBySize.get(receipt.size);
      const isNew = knownHead === undefined || bytes.length > knownHead.bytes.length;
      if (isNew && receipt !== root.receipt) await checkHead(log, receipt, leafHash(statement.entry));
      headsBySize.set(receipt.size, {
        from: Math.min(from, knownHead?.from ?? from),
        bytes: isNew ? bytes : knownHead.bytes,
      });
    }
    return [firstReceipt, ...others];
  }

  // Cosignatures and anchors come later than their entries, so the proofs of earlier passes may have gained some.
  for (const { name, vouchedSize, hasVouchedFor } of listVouchingParties(log.status)) {
    const end = Math.min(vouchedSize, provedCount);
    let nextIndex = vouchedCounts[name] ?? 0;
    while (nextIndex < end) nextIndex = (await collectHeads(nextIndex)).find(hasVouchedFor)?.size ?? end;
    vouchedCounts[name] = Math.max(vouchedCounts[name] ?? 0, Math.min(vouchedSize, root.size)); // a restarted notary may report less
  }
  let currentSecond = { time: 0, headCount: 0 };
  while (provedCount < root.size) {
    const lastIndex =
      currentSecond.headCount === maxHeadsPerSecond ? await findLastEntryAt(log, currentSecond.time) : 0;
    const [{ size, claims }] = await collectHeads(
      Math.min(Math.max(lastIndex, provedCount), root.size - 1),
      provedCount,
    );
    currentSecond = {
      time: claims.iat ?? 0,
      headCount: claims.iat === currentSecond.time ? currentSecond.headCount + 1 : 1,
    };
    provedCount = size;
  }
  return [{ heads: buildHeadChanges(headsBySize) }, { proved: provedCount, vouched: vouchedCounts }];
}

interface VouchingParty {
  readonly name: string;
  /** The number of entries that this witness, ledger or authority had vouched for when the pass began. */
  readonly vouchedSize: number;
  hasVouchedFor(receipt: Receipt): boolean;
}

function listVouchingParties({ origin, witnesses = [], anchoring, gaps = [] }: NotaryStatus): VouchingParty[] {
  const isCosigned = ({ evidence }: Receipt): boolean =>
    parseNote(evidence.checkpoint ?? "").signatures.some(({ name }) => name !== origin);
  const isAnchored = ({ evidence }: Receipt): boolean => (evidence.anchors ?? evidence.timeStamps) !== undefined;
  return [
    ...witnesses.map(({ name, lastSize }) => ({
      name: `witness ${name}`,
      vouchedSize: lastSize,
      hasVouchedFor: isCosigned,
    })),
    ...(anchoring?.places ?? []).map(({ kind, name, finalSize }) => ({
      name: `${kind} ${name}`,
      vouchedSize: finalSize,
      hasVouchedFor: isAnchored,
    })),
    ...gaps.slice(-1).map(({ index }) => ({
      name: "predecessors",
      vouchedSize: index,
      hasVouchedFor: ({ evidence }: Receipt) => evidence.inherited !== undefined,
    })),
  ];
}

/** The newest entry that was registered in that second; 0 if the notary's search finds none. */
async function findLastEntryAt({ notary }: ServedLog, time: number): Promise<number> {
  const page = withinRate(() => notary.find({ to: new Date((time + 1) * 1000), limit: 1 }));
  const entry = (await page.catch(fallbackIf(isAttestryError, undefined)))?.entries[0];
  return entry !== undefined && Date.parse(entry.registeredAt) === time * 1000 ? entry.index : 0;
}

async function checkHead({ status, notary, tree }: ServedLog, receipt: Receipt, hash: Uint8Array): Promise<void> {
  const { size } = receipt;
  if (!(await isReceiptSignedBy(status, receipt, hash))) {
    if (sameKeys(status, await notary.status()))
      throw new MonitorAlarm("checkpoint", `The log's keys did not sign the notary's head of size ${size}.`);
    throw new AttestryError("UNAVAILABLE_SERVER", "The log's keys changed while it was being read.");
  }
  if (!(await tree.extendsTree({ size, rootHash: receiptRoot(receipt, hash) })))
    throw new MonitorAlarm("fork", `The notary's head of size ${size} is of another history than its checkpoint.`);
}

function encodeHead({ protectedBytes, signature, size, evidence }: Receipt): Uint8Array {
  const { receiptKey, verifierKeys, keyChanges, ...headEvidence } = evidence;
  return encodeReceipt({ protectedBytes, signature, size, index: 0, path: [], ...headEvidence });
}

function buildHeadChanges(headsBySize: HeadsBySize): TreeChanges {
  const changes: TreeChanges = new Map();
  const spans = new Map<number, HeadSpan[]>();
  for (const [size, { from, bytes }] of headsBySize) {
    // A head only ever gains evidence, so the longer one is kept.
    changes.set(encodeHex(headsKeys.head(size)), (old) => (old && old.length >= bytes.length ? old : bytes));
    for (let bundle = Math.floor(from / fullWidth); bundle * fullWidth < size; bundle++)
      spans.set(bundle, [...(spans.get(bundle) ?? []), [from, size]]);
  }
  for (const [bundle, addedSpans] of spans)
    changes.set(encodeHex(headsKeys.spans(bundle)), (old) => {
      const bySize = Map.groupBy([...parseSpans(old), ...addedSpans], ([, size]) => size);
      return encodeNumbers(
        [...bySize].flatMap(([size, sameSizeSpans]) => [Math.min(...sameSizeSpans.map(([from]) => from)), size]),
      );
    });
  return changes;
}
