/** The pairings, and the witness's keys, as they follow from the log's administrative actions. */
import { AttestryError, createVerifierKey, encodeHex, sha256, signatureType } from "@attestry/core";
import type { AccessRow, ActionFacts, ActionName, Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { createDerivedStore, writesOf } from "@attestry/notary/internal/collections";
import {
  hashText,
  type Offer,
  parseOffer,
  type WitnessOptions,
  witnessNameOf,
} from "@attestry/notary/internal/witness";
import { createEd25519SignerFromSeed, createMlDsaSignerFromSeed } from "@attestry/platform/internal/keys";
import { deriveFormerRecords, type FormerPartnerRecord } from "./former-partner-records.ts";
import { pairingRows } from "./pairing-collections.ts";

/**
 * - `invited`: this office has made an invitation, which nobody has accepted yet.
 * - `comparing`: the offers are exchanged, and the administrator has yet to confirm the code.
 * - `confirmed`: this office cosigns, and waits for the other's first cosignature.
 * - `active`: receipts and the trust file rely on the other office, if this one has asked it to cosign.
 * - `ended`: the other office's earlier cosignatures still count.
 * - `withdrawn`: nothing of it counts.
 */
export const pairingStates = ["invited", "comparing", "confirmed", "active", "ended", "withdrawn"] as const;
export type PairingState = (typeof pairingStates)[number];

export interface Pairing {
  readonly id: string;
  readonly state: PairingState;
  /** When it got that state, in whole seconds of Unix time. */
  readonly since: number;
  /** Whether this office asks the other to cosign. */
  readonly asksToCosign: boolean;
  /** The id of the witness's keys that this office has offered. */
  readonly keysId: string;
  readonly partner?: Offer | undefined;
  readonly code?: string | undefined;
  /** Whether this office's administrator has ever confirmed the code. */
  readonly wasConfirmed?: boolean | undefined;
  /** `renewal`: a later pairing with the same office has taken its place. */
  readonly endedBy?: "us" | "them" | "renewal" | undefined;
  /** When this office found that the other had rewritten its log. */
  readonly rewrittenAt?: number | undefined;
}

export type PairingWithPartner = Pairing & { readonly partner: Offer };

export interface WitnessKeys extends Pick<WitnessOptions, "name" | "keys"> {
  readonly id: string;
  readonly verifierKeys: readonly string[];
}

export interface PairingsState {
  /** In the order of their invitations. */
  readonly pairings: readonly Pairing[];
  /** In the order in which this office confirmed them. */
  readonly confirmedIds: readonly string[];
  /** The pairings that are or were `active`. */
  readonly activatedIds: readonly string[];
  /** By the pairing's id. */
  readonly formerRecords: ReadonlyMap<string, FormerPartnerRecord>;
  /** False while the database lacks an action, which may have changed a pairing or the keys. */
  readonly isComplete: boolean;
  getKeys(): WitnessKeys;
}

export interface PairingStore {
  /** Includes what the other notaries of the database have done. */
  read(): Promise<PairingsState>;
  /** @throws CONFLICT_EXISTS if the stored pairing is no longer `previous`; as `ActionLog.perform` */
  put(actor: Principal, previous: Pairing | undefined, next: Pairing, details?: ActionFacts): Promise<void>;
  /** Adds to a former partner's record. @throws as `ActionLog.record` */
  recordFormer(actor: Principal, action: ActionName, pairing: PairingWithPartner, details?: ActionFacts): Promise<void>;
}

export const hasPartner = (pairing: Pairing): pairing is PairingWithPartner => pairing.partner !== undefined;
export const isInForce = (pairing: Pairing): pairing is PairingWithPartner =>
  hasPartner(pairing) && (pairing.state === "confirmed" || pairing.state === "active");

/**
 * After each of these actions the witness has new keys. A restored copy cannot know what it cosigned after its backup, so
 * it must never sign with the old keys again. Each event has a random salt, so two restores never get the same keys.
 */
const keyChangingActions: readonly string[] = ["restore-confirmed", "witness-keys-replaced"] satisfies ActionName[];

export function createPairingStore(
  { actions, sources, notaryIssuer }: Pick<AccessControl, "actions" | "sources" | "notaryIssuer">,
  origin: string,
): PairingStore {
  const rows = createDerivedStore(pairingRows, sources);
  let cached: { readonly version: string; readonly state: PairingsState } | undefined;

  function deriveKeys(generation: string): WitnessKeys {
    const name = witnessNameOf(origin);
    const ed25519 = createEd25519SignerFromSeed(notaryIssuer.deriveSecret(`witness Ed25519 ${generation}`));
    const mlDsa44 = createMlDsaSignerFromSeed(notaryIssuer.deriveSecret(`witness ML-DSA-44 ${generation}`));
    const verifierKeys = [
      createVerifierKey(name, ed25519.publicKey, signatureType.ed25519Cosignature).text,
      createVerifierKey(name, mlDsa44.publicKey, signatureType.mlDsaCosignature).text,
    ];
    return { name, keys: { ed25519, mlDsa44 }, verifierKeys, id: hashText(verifierKeys.join()).slice(0, 16) };
  }

  // The rows are taken from the events, so that an edit of the table cannot remove a witness from the trust file.
  async function read(): Promise<PairingsState> {
    const { actions: events, writtenRows, lostEntries } = await sources.readHistory();
    const version = `${events.length} ${lostEntries.length}`;
    if (cached?.version === version) return cached.state;
    const writes = [...(writtenRows.get(pairingRows.table)?.rows.values() ?? [])];
    const pairings = writes.flatMap(({ row }) => (row && fromRow(row as AccessRow<"pairings">)) ?? []);
    const keyChange = events.findLast(({ action }) => keyChangingActions.includes(action));
    let keys: WitnessKeys | undefined;
    const getKeys = (): WitnessKeys => (keys ??= deriveKeys(keyChange ? encodeHex(sha256(keyChange.event)) : "first"));
    const formerRecords = deriveFormerRecords(events);
    const confirmations = events
      .flatMap(writesOf)
      .filter(({ table, row }) => table === pairingRows.table && row?.["was_confirmed"] === 1);
    const confirmedIds = [...new Set(confirmations.map(({ key }) => String(key["id"])))];
    const activatedIds = confirmations
      .filter(({ row }) => row?.["state"] === "active")
      .map(({ key }) => String(key["id"]));
    cached = {
      version,
      state: { pairings, confirmedIds, activatedIds, formerRecords, isComplete: lostEntries.length === 0, getKeys },
    };
    return cached.state;
  }

  return {
    read,
    recordFormer: (actor, action, { id, partner }, details) =>
      actions.record(
        actor,
        action,
        { name: partner.organization, address: partner.url },
        { ...details, formerPairing: id },
      ),
    async put(actor, previous, next, details = {}) {
      const change = await rows.preparePut(toRow(next));
      // From here on, the log refuses the change if another notary has changed any pairing.
      const stored = (await read()).pairings.find(({ id }) => id === next.id);
      if (JSON.stringify(stored) !== JSON.stringify(previous))
        throw new AttestryError("CONFLICT_EXISTS", "This pairing has changed meanwhile. Look at it again.");
      const { state, partner, endedBy } = next;
      const isAlarm = next.rewrittenAt !== previous?.rewrittenAt;
      await actions.perform(actor, {
        action: isAlarm ? "partner-log-rewritten" : "pairing-changed",
        facts: {
          state,
          ...(partner && { name: partner.organization, address: partner.url }),
          ...(endedBy && { endedBy }),
        },
        ...change,
        details: { ...change.details, ...details },
      });
    },
  };
}

function toRow(pairing: Pairing): AccessRow<"pairings"> {
  return {
    id: pairing.id,
    state: pairing.state,
    since: pairing.since,
    asks: Number(pairing.asksToCosign),
    keys_id: pairing.keysId,
    partner: pairing.partner === undefined ? null : JSON.stringify(pairing.partner),
    code: pairing.code ?? null,
    was_confirmed: Number(pairing.wasConfirmed === true),
    ended_by: pairing.endedBy ?? null,
    rewritten_at: pairing.rewrittenAt ?? null,
  };
}

/** Undefined for a state that only a later version knows. */
function fromRow(row: AccessRow<"pairings">): Pairing | undefined {
  const state = pairingStates.find((known) => known === row.state);
  if (state === undefined) return undefined;
  return {
    id: row.id,
    state,
    since: row.since,
    asksToCosign: row.asks === 1,
    keysId: row.keys_id,
    partner: row.partner === null ? undefined : parseOffer(row.partner),
    code: row.code ?? undefined,
    wasConfirmed: row.was_confirmed === 1,
    endedBy: (row.ended_by ?? undefined) as Pairing["endedBy"],
    rewrittenAt: row.rewritten_at ?? undefined,
  };
}
