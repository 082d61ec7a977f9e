/** What the pairing's functions know of the office Birch, without a notary or a network. */
import { encodeCheckpoint, encodeNote, leafHash, parseCheckpoint, signNote, signStatement } from "@attestry/core";
import { encodeEntryBundle } from "../../core/src/merkle/tile.ts";
import { testSigner } from "../../core/test-kit/log.ts";
import { naiveTree } from "../../core/test-kit/naive-tree.ts";
import { logSigner, witnessSigner } from "../../core/test-kit/note.ts";
import { successionKind } from "../../notary/src/log/log-succession.ts";
import { hashText, type Offer, witnessNameOf } from "../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import type { WitnessFetch } from "../../notary/src/notary/witness/witness-requests.ts";
import type { WitnessedHead } from "../../notary/src/notary/witness/witness-state.ts";
import type { Pairing, PairingsState, PairingWithPartner, WitnessKeys } from "../src/features/pairing/pairing-store.ts";
import type { WitnessMemory } from "../src/features/pairing/witness-memory.ts";
import { stub } from "./cases.ts";

export const offerOf = (name: string, keySeed: number): Offer => ({
  url: `https://${name}.example`,
  organization: name,
  origin: name,
  logKeys: [logSigner(name, keySeed).verifierKey.text],
  witnessKeys: [witnessSigner(witnessNameOf(name), keySeed, 0).verifierKey.text],
  asksToCosign: true,
  endHash: hashText("secret"),
  nonce: hashText(name),
});

export const birch: Offer = offerOf("birch", 1);
export const cedar: Offer = offerOf("cedar", 2);
export const active: PairingWithPartner = {
  id: "old",
  state: "active",
  since: 0,
  asksToCosign: true,
  keysId: "keys",
  partner: birch,
  wasConfirmed: true,
};
export const ended: PairingWithPartner = { ...active, state: "ended", endedBy: "us" };

export const stateOf = (pairings: readonly Pairing[], changes: Partial<PairingsState> = {}): PairingsState => ({
  pairings,
  confirmedIds: pairings.filter(({ wasConfirmed }) => wasConfirmed).map(({ id }) => id),
  activatedIds: [],
  formerRecords: new Map(),
  isComplete: true,
  getKeys: () => stub<WitnessKeys>({ id: "keys", verifierKeys: [] }),
  ...changes,
});

/** By default, the five entries that this office has cosigned. A log of another name has the entry of a successor after them. */
export interface ServedLog {
  readonly origin?: string;
  readonly size?: number;
  readonly isRewritten?: boolean;
  readonly isSilent?: boolean;
  /** What its status says that it took over, if not `size`. */
  readonly claimedSize?: number;
  /** The entries that follow those. */
  readonly laterCount?: number;
}

let successionEntry: Promise<Uint8Array> | undefined;

async function entriesOf({ origin = birch.origin, size = 5, isRewritten, laterCount = 0 }: ServedLog) {
  const fill = (length: number, mark: number) => Array.from({ length }, (_, index) => Uint8Array.of(mark, index));
  const digest = new Uint8Array(32);
  const after = { origin: birch.origin, size: 5, rootHash: digest };
  successionEntry ??= signStatement({ ...successionKind, issuer: "notary", issuedAt: 1, digest, after }, testSigner());
  const succession = origin === birch.origin ? [] : [await successionEntry];
  return [...fill(size, isRewritten ? 1 : 0), ...succession, ...fill(laterCount, 2)];
}

export async function signHead(log: ServedLog = {}): Promise<WitnessedHead> {
  const { origin = birch.origin } = log;
  const leaves = (await entriesOf(log)).map((entry) => leafHash(entry));
  const size = leaves.length;
  const text = encodeCheckpoint({ origin, size, rootHash: naiveTree(leaves).root(0, size), extensions: [] });
  return { ...parseCheckpoint(text), note: encodeNote(await signNote(text, [logSigner(origin, 1)])) };
}

export const serve =
  (log: ServedLog = {}): WitnessFetch =>
  async (url) => {
    if (log.isSilent) return new Response(null, { status: 503 });
    if (url.endsWith("/checkpoint")) return new Response((await signHead(log)).note);
    if (url.endsWith("/status"))
      return Response.json({ gaps: [{ index: log.claimedSize ?? log.size ?? 5, predecessor: birch.origin }] });
    const entries = await entriesOf(log);
    if (url.includes("/entries/")) return new Response(Buffer.from(encodeEntryBundle(entries)));
    return new Response(Buffer.concat(entries.map((entry) => leafHash(entry))));
  };

let cosigned: Promise<WitnessedHead> | undefined;
export const memory: WitnessMemory = stub({
  readEarlier: async () => undefined,
  async read(origin) {
    cosigned ??= signHead();
    return origin === birch.origin ? { head: await cosigned, cosignedAt: 0 } : undefined;
  },
});
export const lostMemory: WitnessMemory = { ...memory, read: async () => undefined };
