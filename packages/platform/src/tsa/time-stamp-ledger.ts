/**
 * An RFC 3161 authority behind the `Ledger` port, with the same schedule, storage and retries as any ledger. Its token
 * is the proof, and final at once.
 */
import { decodeBase64, encodeBase64, encodeCheckpoint, encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { checkTimeStamp, type Imprint, type TimeStamp } from "@attestry/core/timestamp";
import type {
  AnchorPosition,
  AnchorTarget,
  BlockPosition,
  Ledger,
  LedgerHealth,
  ProvenAnchor,
  Submission,
} from "@attestry/ledger";
import { createRequestPace, type RequestPace } from "./request-pace.ts";
import { requestTimeStamp } from "./request-time-stamp.ts";

export interface TimeStampLedgerOptions {
  readonly name: string;
  readonly url: string;
  /** Root certificates in DER. The authority's certificate must chain to one of them. */
  readonly roots: readonly Uint8Array[];
  /** Default: no pause, unless the authority asks for one. */
  readonly pace?: RequestPace;
}

export function createTimeStampLedger({
  name,
  url,
  roots,
  pace = createRequestPace(0),
}: TimeStampLedgerOptions): Ledger {
  /** The parsed token of the journal; undefined when there is none, or it is not valid under these roots (any more). */
  async function readToken(target: AnchorTarget, journal: string | undefined): Promise<TimeStamp | undefined> {
    if (journal === undefined) return undefined;
    try {
      return await checkTimeStamp({ token: decodeToken(journal), imprint: imprintOf(target), roots });
    } catch (error) {
      if (isAttestryError(error)) return undefined;
      throw error;
    }
  }

  return {
    name,

    async submitAnchor(target: AnchorTarget, { journal, save }: Submission): Promise<void> {
      if ((await readToken(target, journal)) !== undefined) return;
      const { token } = await pace(() => requestTimeStamp({ url, imprint: imprintOf(target), roots }));
      await save(encodeBase64(token));
    },

    async readAnchor(target: AnchorTarget, journal?: string): Promise<AnchorPosition> {
      const stamp = await readToken(target, journal);
      if (stamp === undefined) return { state: "absent" };
      return { state: "final", place: { block: 0, id: stamp.serial, time: stamp.time } };
    },

    async collectProof(_target: AnchorTarget, place: BlockPosition, journal?: string): Promise<ProvenAnchor> {
      return { proof: decodeToken(journal ?? ""), place };
    },

    async health(): Promise<LedgerHealth> {
      return { network: "time stamp authority", account: "", block: 0, time: 0, problems: [] };
    },
  };
}

/** This ledger's journal is just the token, in base64. */
function decodeToken(journal: string): Uint8Array {
  return decodeBase64(journal, "FATAL_CORRUPT");
}

/** A token covers the text that the log signs. */
function imprintOf(target: AnchorTarget): Imprint {
  const text = encodeCheckpoint({ ...target, extensions: [] });
  return { algorithm: "SHA-256", digest: sha256(encodeUtf8(text)) };
}
