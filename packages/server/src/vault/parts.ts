/**
 * Which objects are one exhibit: a recording, its sidecars, and their proofs (docs/format/vault.md, "Exhibits"). They
 * are bound by their signed subjects, and the map lists every object of a subject, so no part can be hidden.
 */

import { buffer } from "node:stream/consumers";
import { equalBytes, maxProofFileLength, parseProofFile } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import { namesBeside } from "@attestry/core/internal/sidecars";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { Shared } from "./shared.ts";
import type { Vault } from "./vault.ts";

export interface Part extends ObjectFacts {
  readonly role: "proof" | "sidecar";
}

/** Both methods also return erased objects. @throws UNAVAILABLE_MISMATCH when an event is lost that may be of a part */
export interface Binding {
  partsOf(object: ObjectFacts): Promise<Part[]>;
  /** The recordings that the object is a part of, newest first. There are several if one was stored twice. */
  recordingsOf(object: ObjectFacts): Promise<ObjectFacts[]>;
}

export interface BindingParts extends Shared {
  readonly reading: Pick<Vault, "readQuietly">;
}

const suffix = ".proof";
/** Seconds by which a sidecar may be signed before its recording, if an earlier recording has that subject too. */
const mostLead = 3600;

const isProof = ({ subject, contentType }: ObjectFacts): boolean =>
  subject.endsWith(suffix) && contentType === "application/cose";

export function createBinding({ reader, issuer, reading }: BindingParts): Binding {
  const named = async (subject: string): Promise<ObjectFacts[]> =>
    [...(await reader.histories.of(subject)).values()].map(({ facts }) => facts);
  const signed = async ({ entryIndex }: ObjectFacts) => (await issuer.state.log.entry(entryIndex)).statement;

  async function beside(object: ObjectFacts, wanted: "recording" | "sidecar"): Promise<ObjectFacts[]> {
    const found: ObjectFacts[] = [];
    for (const subject of parseFileSubject(object.subject) ? namesBeside(object.subject, wanted) : [])
      for (const other of await named(subject))
        if ((await signed(other)).issuer === (await signed(object)).issuer) found.push(other);
    return found;
  }

  /** Of different recordings with one subject, as from two cards, a sidecar belongs to that signed nearest in time. */
  async function recordingsWith(sidecar: ObjectFacts): Promise<ObjectFacts[]> {
    const ranked = await Array.fromAsync(await beside(sidecar, "recording"), async (one) => {
      const lead =
        ((await signed(one)).issuedAt ?? one.storedAt) - ((await signed(sidecar)).issuedAt ?? sidecar.storedAt);
      const distance = Math.abs(one.entryIndex - sidecar.entryIndex) + Number(one.entryIndex > sidecar.entryIndex) / 2;
      return { one, isLate: Number(lead > mostLead), time: Math.abs(lead), distance };
    });
    ranked.sort((a, b) => a.isLate - b.isLate || a.time - b.time || a.distance - b.distance);
    const all = ranked.map(({ one }) => one);
    const nearest = (one: ObjectFacts): ObjectFacts => all.find(({ subject }) => subject === one.subject) ?? one;
    return all.filter((one) => equalBytes(one.contentHash, nearest(one).contentHash));
  }

  /** Where different contents have the same subject, the proof itself says whose it is. */
  async function provenBy(proof: ObjectFacts): Promise<ObjectFacts[]> {
    const all = await named(proof.subject.slice(0, -suffix.length));
    const isPlain = all.every(({ contentHash }) => equalBytes(contentHash, (all[0] as ObjectFacts).contentHash));
    if (isPlain || proof.state === "erased" || proof.size > maxProofFileLength) return all;
    const bytes = await buffer(reading.readQuietly(proof.id, 0, proof.size));
    const digest = ifValid(() => parseProofFile(bytes))?.statement.digest;
    return digest === undefined ? all : all.filter(({ contentHash }) => equalBytes(contentHash, digest));
  }

  async function proofsOf(object: ObjectFacts): Promise<Part[]> {
    const proofs: Part[] = [];
    for (const proof of (await named(object.subject + suffix)).filter(isProof))
      if ((await provenBy(proof)).some(({ id }) => id === object.id)) proofs.push({ ...proof, role: "proof" });
    return proofs;
  }

  return {
    async partsOf(object) {
      const parts = await proofsOf(object);
      for (const sidecar of await beside(object, "sidecar"))
        if ((await recordingsWith(sidecar)).some(({ id }) => id === object.id))
          parts.push({ ...sidecar, role: "sidecar" }, ...(await proofsOf(sidecar)));
      return [...new Map(parts.map((part) => [part.id, part])).values()];
    },
    async recordingsOf(object) {
      const found: ObjectFacts[] = [];
      for (const file of isProof(object) ? await provenBy(object) : [object]) {
        const above = await recordingsWith(file);
        const isAlone = file !== object && !above.some(({ state }) => state === "whole");
        found.push(...above, ...(isAlone ? [file] : []));
      }
      return found.sort((a, b) => b.storedIndex - a.storedIndex);
    },
  };
}
