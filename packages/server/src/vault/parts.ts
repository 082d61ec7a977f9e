/**
 * Which objects are one exhibit: a recording, its sidecars, and their proofs (docs/format/vault.md, "Exhibits"). They
 * are bound by their signed subjects, and the map lists every object of a subject, so no part can be hidden.
 */
import { buffer } from "node:stream/consumers";
import { equalBytes, maxProofFileLength, parseProofFile } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import type { OwnState } from "../log/map/own-state.ts";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { Reader } from "./state/reader.ts";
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

export interface BindingParts {
  readonly reader: Reader;
  readonly issuer: { readonly state: OwnState };
  readonly reading: Pick<Vault, "readQuietly">;
}

const recordings = ["mp4", "mov", "m4v", "mts", "m2ts", "ts", "avi", "mkv", "wav", "mp3", "m4a"];
const sidecars = ["srt", "vtt", "gpx", "nmea", "xml", "xmp", "json", "thm", "lrv", "lrf"];
const suffix = ".proof";

const isProof = ({ subject, contentType }: ObjectFacts): boolean =>
  subject.endsWith(suffix) && contentType === "application/cose";

/** The subjects of the files beside a device's file. A camera writes all its extensions in the same case. */
function subjectsBeside(subject: string, own: readonly string[], others: readonly string[]): string[] {
  const [, stem, extension = ""] = /^(.+\.)(\w+)$/s.exec(subject) ?? [];
  if (!own.includes(extension.toLowerCase()) || parseFileSubject(subject) === undefined) return [];
  return others.map((other) => stem + (own.includes(extension) ? other : other.toUpperCase()));
}

export function createBinding({ reader, issuer, reading }: BindingParts): Binding {
  const named = async (subject: string): Promise<ObjectFacts[]> =>
    [...(await reader.histories.of(subject)).values()].map(({ facts }) => facts);
  const signerOf = async ({ entryIndex }: ObjectFacts) => (await issuer.state.log.entry(entryIndex)).statement.issuer;

  async function beside(object: ObjectFacts, own: string[], others: string[]): Promise<ObjectFacts[]> {
    const found: ObjectFacts[] = [];
    for (const subject of subjectsBeside(object.subject, own, others))
      for (const other of await named(subject))
        if ((await signerOf(other)) === (await signerOf(object))) found.push(other);
    return found;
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
      for (const sidecar of await beside(object, recordings, sidecars))
        parts.push({ ...sidecar, role: "sidecar" }, ...(await proofsOf(sidecar)));
      return [...new Map(parts.map((part) => [part.id, part])).values()];
    },
    async recordingsOf(object) {
      const found: ObjectFacts[] = [];
      for (const file of isProof(object) ? await provenBy(object) : [object]) {
        const above = await beside(file, sidecars, recordings);
        const isAlone = file !== object && !above.some(({ state }) => state === "whole");
        found.push(...above, ...(isAlone ? [file] : []));
      }
      return found.sort((a, b) => b.storedIndex - a.storedIndex);
    },
  };
}
