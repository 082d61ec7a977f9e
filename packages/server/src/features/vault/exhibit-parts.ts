/**
 * Which objects are one exhibit: a recording, its sidecars, and their proofs (docs/format/vault.md, "Exhibits"). They
 * are bound by their signed subjects, and the map lists every object of a subject, so no part can be hidden.
 */

import { buffer } from "node:stream/consumers";
import { equalBytes, maxProofFileLength, parseProofFile } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import { recordingNamesOf } from "@attestry/core/internal/sidecars";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import { createSidecarSubjects } from "./sidecar-subjects.ts";
import type { Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface ExhibitPart extends ObjectFacts {
  readonly role: "proof" | "sidecar";
}

/** Erased objects are returned too. @throws UNAVAILABLE_MISMATCH when an event is lost that may be of a part */
export interface ExhibitBinding {
  partsOf(object: ObjectFacts): Promise<ExhibitPart[]>;
  /** The recordings that the object is a part of, newest first. There are several if one was stored twice. */
  recordingsOf(object: ObjectFacts): Promise<ObjectFacts[]>;
  /** Notes in the map which sidecars and recordings share a new object's stem. Safe to repeat. */
  noteStored(object: ObjectFacts): Promise<void>;
}

export interface ExhibitBindingDeps extends VaultDeps {
  readonly contentReader: Pick<Vault, "readWithoutLogging">;
}

const proofSuffix = ".proof";
/** Seconds by which a sidecar may be signed before its recording, if an earlier recording has that subject too. */
const maxLeadSeconds = 3600;

const isProof = ({ subject, contentType }: ObjectFacts): boolean =>
  subject.endsWith(proofSuffix) && contentType === "application/cose";

export function createExhibitBinding(deps: ExhibitBindingDeps): ExhibitBinding {
  const { reader, issuer, contentReader } = deps;
  const sidecarSubjects = createSidecarSubjects(deps);
  const objectsOfSubject = async (subject: string): Promise<ObjectFacts[]> =>
    [...(await reader.histories.readComplete(subject)).values()].map(({ facts }) => facts);
  const statementOf = async ({ entryIndex }: ObjectFacts) =>
    (await issuer.notaryState.log.readEntry(entryIndex)).statement;

  async function findCompanions(object: ObjectFacts, role: "recording" | "sidecar"): Promise<ObjectFacts[]> {
    if (parseFileSubject(object.subject) === undefined) return [];
    const companions: ObjectFacts[] = [];
    for (const subject of role === "sidecar" ? await sidecarSubjects.find(object) : recordingNamesOf(object.subject))
      for (const candidate of await objectsOfSubject(subject))
        if ((await statementOf(candidate)).issuer === (await statementOf(object)).issuer) companions.push(candidate);
    return companions;
  }

  /** Of different recordings with one subject, as from two cards, a sidecar belongs to that signed nearest in time. */
  async function findRecordingsOfSidecar(sidecar: ObjectFacts): Promise<ObjectFacts[]> {
    const ranked = await Array.fromAsync(await findCompanions(sidecar, "recording"), async (recording) => {
      const leadSeconds =
        ((await statementOf(recording)).issuedAt ?? recording.storedAt) -
        ((await statementOf(sidecar)).issuedAt ?? sidecar.storedAt);
      const distance =
        Math.abs(recording.entryIndex - sidecar.entryIndex) + Number(recording.entryIndex > sidecar.entryIndex) / 2;
      return { recording, isLate: Number(leadSeconds > maxLeadSeconds), timeGap: Math.abs(leadSeconds), distance };
    });
    ranked.sort((a, b) => a.isLate - b.isLate || a.timeGap - b.timeGap || a.distance - b.distance);
    const recordings = ranked.map(({ recording }) => recording);
    const nearestOfSubject = (recording: ObjectFacts): ObjectFacts =>
      recordings.find(({ subject }) => subject === recording.subject) ?? recording;
    return recordings.filter((recording) => equalBytes(recording.contentHash, nearestOfSubject(recording).contentHash));
  }

  /** Where different contents have the same subject, the proof itself says whose it is. */
  async function findObjectsOfProof(proof: ObjectFacts): Promise<ObjectFacts[]> {
    const candidates = await objectsOfSubject(proof.subject.slice(0, -proofSuffix.length));
    const isUnambiguous = candidates.every(({ contentHash }) =>
      equalBytes(contentHash, (candidates[0] as ObjectFacts).contentHash),
    );
    if (isUnambiguous || proof.state === "erased" || proof.size > maxProofFileLength) return candidates;
    const bytes = await buffer(contentReader.readWithoutLogging(proof.id, 0, proof.size));
    const digest = ifValid(() => parseProofFile(bytes))?.statement.digest;
    return digest === undefined ? candidates : candidates.filter(({ contentHash }) => equalBytes(contentHash, digest));
  }

  async function proofsOf(object: ObjectFacts): Promise<ExhibitPart[]> {
    const proofs: ExhibitPart[] = [];
    for (const proof of (await objectsOfSubject(object.subject + proofSuffix)).filter(isProof))
      if ((await findObjectsOfProof(proof)).some(({ id }) => id === object.id))
        proofs.push({ ...proof, role: "proof" });
    return proofs;
  }

  return {
    async partsOf(object) {
      const parts = await proofsOf(object);
      for (const sidecar of await findCompanions(object, "sidecar"))
        if ((await findRecordingsOfSidecar(sidecar)).some(({ id }) => id === object.id))
          parts.push({ ...sidecar, role: "sidecar" }, ...(await proofsOf(sidecar)));
      return [...new Map(parts.map((part) => [part.id, part])).values()];
    },
    async noteStored(object) {
      for (const sidecar of await findCompanions(object, "sidecar")) await sidecarSubjects.add(object, sidecar);
      for (const recording of await findCompanions(object, "recording")) await sidecarSubjects.add(recording, object);
    },
    async recordingsOf(object) {
      const recordings: ObjectFacts[] = [];
      for (const file of isProof(object) ? await findObjectsOfProof(object) : [object]) {
        const parents = await findRecordingsOfSidecar(file);
        const isAlone = file !== object && !parents.some(({ state }) => state === "whole");
        recordings.push(...parents, ...(isAlone ? [file] : []));
      }
      return recordings.sort((a, b) => b.storedIndex - a.storedIndex);
    },
  };
}
