/** What the pairing's functions know of the office Birch, without a notary or a network. */
import { encodeCheckpoint, encodeNote, parseCheckpoint, signNote } from "@attestry/core";
import { naiveLeaves, naiveTree } from "../../core/test-kit/naive-tree.ts";
import { logSigner, witnessSigner } from "../../core/test-kit/note.ts";
import type { Pairing, PairingsState, PairingWithPartner, WitnessKeys } from "../src/features/pairing/pairing-store.ts";
import type { WitnessMemory } from "../src/features/pairing/witness-memory.ts";
import { hashText, type Offer, witnessNameOf } from "../src/notary/witness/pairing/pairing-protocol.ts";
import type { WitnessFetch } from "../src/notary/witness/witness-requests.ts";
import type { WitnessedHead } from "../src/notary/witness/witness-state.ts";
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

/** By default, the five entries that this office has cosigned. */
export interface ServedLog {
  readonly origin?: string;
  readonly size?: number;
  readonly isRewritten?: boolean;
  readonly isSilent?: boolean;
}

const leavesOf = ({ size = 5, isRewritten }: ServedLog): Uint8Array[] =>
  isRewritten ? naiveLeaves(size + 1).slice(1) : naiveLeaves(size);

export async function signHead(log: ServedLog = {}): Promise<WitnessedHead> {
  const { origin = birch.origin, size = 5 } = log;
  const text = encodeCheckpoint({ origin, size, rootHash: naiveTree(leavesOf(log)).root(0, size), extensions: [] });
  return { ...parseCheckpoint(text), note: encodeNote(await signNote(text, [logSigner(origin, 1)])) };
}

export const serve =
  (log: ServedLog = {}): WitnessFetch =>
  async (url) => {
    if (log.isSilent) return new Response(null, { status: 503 });
    if (url.endsWith("/checkpoint")) return new Response((await signHead(log)).note);
    if (url.endsWith("/status")) return Response.json({ gaps: [{ index: log.size ?? 5, predecessor: birch.origin }] });
    return new Response(Buffer.concat(leavesOf(log)));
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
