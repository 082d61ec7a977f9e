/**
 * Which objects are one exhibit: a recording, its sidecars, and their proofs (docs/format/vault.md, "Exhibits"). They
 * are found by their signed subjects, and the map lists every object of a subject, so no part can be hidden.
 */

import { buffer } from "node:stream/consumers";
import { equalBytes, maxProofFileLength, parseProofFile } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import { readPaperKind } from "./papers/paper-kind.ts";
import type { SidecarLinks } from "./sidecar-links.ts";
import type { Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface ExhibitPart extends ObjectFacts {
  readonly role: "proof" | "sidecar";
}

/** Erased objects are returned too. @throws UNAVAILABLE_MISMATCH when an event is lost that may be of a part */
export interface ExhibitBinding extends Pick<SidecarLinks, "isMisjoined"> {
  partsOf(object: ObjectFacts): Promise<ExhibitPart[]>;
  /** The recordings that the object is a part of, newest first. There are several if one was stored twice. */
  recordingsOf(object: ObjectFacts): Promise<ObjectFacts[]>;
}

export interface ExhibitBindingDeps extends VaultDeps {
  readonly sidecarLinks: SidecarLinks;
  readonly contentReader: Pick<Vault, "readWithoutLogging">;
}

const proofSuffix = ".proof";

const isProof = ({ subject, contentType }: ObjectFacts): boolean =>
  subject.endsWith(proofSuffix) && contentType === "application/cose";

export function createExhibitBinding(deps: ExhibitBindingDeps): ExhibitBinding {
  const { reader, issuer, contentReader, sidecarLinks } = deps;
  const objectsOfSubject = async (subject: string): Promise<ObjectFacts[]> =>
    [...(await reader.histories.readComplete(subject)).values()].map(({ facts }) => facts);

  /** Where different contents have the same subject, the proof itself says whose it is. */
  async function findObjectsOfProof(proof: ObjectFacts): Promise<ObjectFacts[]> {
    const candidates: ObjectFacts[] = [];
    // A register's paper has no parts, since those would be a second way to it.
    for (const object of await objectsOfSubject(proof.subject.slice(0, -proofSuffix.length)))
      if ((await readPaperKind(issuer.notaryState, object)) === undefined) candidates.push(object);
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
    isMisjoined: sidecarLinks.isMisjoined,
    async partsOf(object) {
      const parts = await proofsOf(object);
      for (const sidecar of await sidecarLinks.sidecarsOf(object))
        parts.push({ ...sidecar, role: "sidecar" }, ...(await proofsOf(sidecar)));
      return [...new Map(parts.map((part) => [part.id, part])).values()];
    },
    async recordingsOf(object) {
      const recordings: ObjectFacts[] = [];
      for (const file of isProof(object) ? await findObjectsOfProof(object) : [object]) {
        const parents = await sidecarLinks.recordingsOf(file);
        const isAlone = file !== object && !parents.some(({ state }) => state === "whole");
        recordings.push(...parents, ...(isAlone ? [file] : []));
      }
      return recordings.sort((a, b) => b.storedIndex - a.storedIndex);
    },
  };
}
