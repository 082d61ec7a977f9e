/**
 * Builds status proofs (docs/format/map.md), which show that at a stated time no later statement existed, or a register
 * had no such record.
 */
import {
  AttestryError,
  encodeBase64Url,
  encodeNote,
  encodeProofFile,
  encodeReceipt,
  encodeUtf8,
  equalBytes,
  parseNote,
} from "@attestry/core";
import {
  encodeStatusProof,
  keysOfEntry,
  keysOfRecord,
  mapRootKind,
  type RecordName,
  type StatusProof,
} from "@attestry/core/map";
import type { FoundEntry } from "../find-entries.ts";
import type { Freshness } from "../freshness.ts";
import type { HeadSigner } from "../head-signer.ts";
import { createChainReader, isValidChain } from "../issuers/chains.ts";
import type { Issuers } from "../issuers/issuers.ts";
import type { LogReader } from "../log-reader.ts";
import type { LogState } from "../map/log-state.ts";
import type { ProvedEntries } from "../proved-entries.ts";
import type { MapRoots, RegisteredRoot } from "./map-roots.ts";

/**
 * Both kinds of proof register the map's root in the log if no recent root can be reused, so they can throw the errors of
 * `Notary.register`. They throw UNAVAILABLE_LOG when the notary is behind.
 */
export interface StatusProofs {
  /**
   * @param maxAgeSeconds the greatest age of a root that may be reused
   * @throws NOT_FOUND, POLICY_ISSUER_REVOKED
   */
  statusProof(index: number, maxAgeSeconds: number): Promise<Uint8Array>;
  /**
   * Lists the steps of a record, and so proves which is the newest, or that there is no such record.
   * @throws as the absence check
   */
  recordStatusProof(name: RecordName, maxAgeSeconds: number): Promise<Uint8Array>;
  /** Sets the check that throws if a proof that there is no such record would mislead. Default: none. */
  setAbsenceCheck(check: (name: RecordName) => Promise<void>): void;
}

export interface StatusProofsOptions {
  readonly roots: MapRoots;
  readonly entries: ProvedEntries;
  readonly logState: LogState;
  readonly reader: LogReader;
  readonly freshness: Freshness;
  readonly issuers: Pick<Issuers, "list" | "readChain">;
  readonly signer: Pick<HeadSigner, "origin" | "receiptHeader" | "receiptKey">;
}

export function createStatusProofs(options: StatusProofsOptions): StatusProofs {
  const { roots, entries, logState, reader, freshness, signer, issuers } = options;
  const readChain = createChainReader(issuers, logState.mismatches);
  let checkAbsence = async (_name: RecordName): Promise<void> => {};

  function refuseIfBehind(reason: string | undefined): void {
    if (reason !== undefined) throw new AttestryError("UNAVAILABLE_LOG", `${reason} It cannot tell what is current.`);
  }

  /**
   * An issuer can be revoked as of an earlier date. The map does not show that, so the issuer's entries from after that
   * date get no status proof.
   */
  async function checkIssuer({ statement, registeredAt }: FoundEntry): Promise<void> {
    const { kind, thumbprint } = statement.key;
    const chain = kind === "kid" ? [] : (statement.signedChain ?? (await readChain(statement)) ?? []);
    for (const issuer of issuers.list()) {
      if (issuer.revoked === undefined || registeredAt <= issuer.revoked.at) continue;
      const isEntryIssuer =
        issuer.kind === "key"
          ? issuer.id === encodeBase64Url(thumbprint)
          : await isValidChain(thumbprint, chain, [issuer]);
      const message = "The entry was registered after the time as of which its issuer is revoked.";
      if (isEntryIssuer) throw new AttestryError("POLICY_ISSUER_REVOKED", message);
    }
  }

  /** The root's receipt carries only what a verifier that already trusts the log needs. */
  async function encodeRoot({ index, statement, head }: RegisteredRoot): Promise<Uint8Array> {
    const receipt = encodeReceipt({
      protectedBytes: signer.receiptHeader(head),
      signature: head.receiptSignature,
      size: head.size,
      index,
      path: await reader.inclusionPath(index, head.size),
      checkpoint: shortenNote(head.note, signer.origin),
      receiptKey: signer.receiptKey,
    });
    return encodeProofFile({ statement, evidence: {}, receipts: [receipt] });
  }

  async function prove(
    keysOf: (root: RegisteredRoot) => Uint8Array[],
    maxAgeSeconds: number,
    index?: number,
  ): Promise<StatusProof> {
    // A recent root is reused only if it includes every relevant entry that the notary has now.
    const isUsable = async (root: RegisteredRoot): Promise<boolean> =>
      (index ?? -1) < root.index &&
      (await logState.read((map) => keysOf(root).every((key) => equalOptionalBytes(map.get(key), root.map.get(key)))));
    const { root, answers } = await roots.withRoot(maxAgeSeconds, isUsable, (root) => ({
      root,
      answers: keysOf(root).map((key) => ({ value: root.map.get(key), path: root.map.prove(key) })),
    }));
    const entry = index === undefined ? undefined : { index, path: await reader.inclusionPath(index, root.head.size) };
    return { root: await encodeRoot(root), entry, answers };
  }

  return {
    async statusProof(index, maxAgeSeconds) {
      refuseIfBehind(await freshness.checkBehind());
      const entry = await entries.read(index);
      const { statement } = entry;
      // A status proof of a root statement would need a newer root, so anybody could make the log grow without end.
      if (statement.contentType === mapRootKind.contentType)
        throw new AttestryError("NOT_FOUND", `Entry ${index} states a root of the map, and has no status itself.`);
      await checkIssuer(entry);
      refuseIfBehind(await freshness.ledgerChecks.checkEntry(statement));
      return encodeStatusProof(await prove(() => keysOfEntry(statement), maxAgeSeconds, index));
    },
    async recordStatusProof(name, maxAgeSeconds) {
      refuseIfBehind((await freshness.checkBehind()) ?? (await freshness.ledgerChecks.checkRecord(name)));
      const proof = await prove(({ statement }) => keysOfRecord(statement.mapRoot?.ownKeys ?? [], name), maxAgeSeconds);
      // The check comes second, so that it sees every record that the proof's root covers.
      if (proof.answers.every(({ value }) => value === undefined)) await checkAbsence(name);
      return encodeStatusProof(proof);
    },
    setAbsenceCheck(check) {
      checkAbsence = check;
    },
  };
}

function equalOptionalBytes(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : equalBytes(a, b);
}

/** Notes up to this many bytes are not shortened: enough for the log's two signatures and one ML-DSA-44 cosignature. */
const maxNoteBytes = 7200;

/**
 * Shortens a long note by keeping only each witness's shortest signature. A status proof is short-lived, so Ed25519 is
 * enough for it.
 */
function shortenNote(note: Uint8Array, origin: string): Uint8Array {
  if (note.length <= maxNoteBytes) return note;
  const { text, signatures } = parseNote(note);
  const shortestSignatures = signatures.filter(
    ({ name, signature }) =>
      name === origin || !signatures.some((other) => other.name === name && other.signature.length < signature.length),
  );
  return encodeUtf8(encodeNote({ text, signatures: shortestSignatures }));
}
