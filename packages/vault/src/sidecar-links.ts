/**
 * Links sidecars to their recordings. A shared name only suggests a link, and only subtitles and positions get one. It is
 * decided once, when the later file is stored, and is a fact of that file's first event from then on (docs/format/vault.md, "Exhibits").
 */
import { equalBytes } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isSidecar, recordingNamesOf } from "@attestry/core/internal/sidecars";
import type { StatedFact } from "@attestry/core/map";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { LabelStore } from "./object-labels.ts";
import { hasSidecarContent } from "./sidecar-content.ts";
import {
  belongTogether,
  chooseRecordings,
  isPhoto,
  isSameTake,
  keepNearest,
  type NewFile,
  type TimedFile,
} from "./sidecar-rules.ts";
import { createSidecarSubjects } from "./sidecar-subjects.ts";
import { predatesContentRule, predatesOwners } from "./state/custody-facts.ts";
import { isStated, partFactOf, separatedFactOf, sidecarsCheckedFact, stateOnce } from "./state/owner-facts.ts";
import type { VaultDeps } from "./vault-deps.ts";

/** Erased objects are returned too. @throws UNAVAILABLE_MISMATCH when an event is lost that may be of a linked file */
export interface SidecarLinks {
  sidecarsOf(recording: ObjectFacts): Promise<ObjectFacts[]>;
  recordingsOf(sidecar: ObjectFacts): Promise<ObjectFacts[]>;
  /** Whether the file was joined by its name alone, is no sidecar, and waits for the upgrade to separate it. */
  isMisjoined(file: ObjectFacts): Promise<boolean>;
  /** Decides a new file's links. @param store logs its first event, with these facts */
  storeLinked<T>(file: NewFile, store: (facts: readonly StatedFact[]) => Promise<T>): Promise<T>;
}

/** Damage to a namesake is reported where it is found. It must not stop an upload, which then stays by itself. */
const isNamesakeUnreadable = hasCode("UNAVAILABLE_MISMATCH", "POLICY_ERASED", "FATAL_CORRUPT", "NOT_FOUND");

export function createSidecarLinks(deps: VaultDeps, labels: Pick<LabelStore, "readLabel">): SidecarLinks {
  const { reader, issuer } = deps;
  const sidecarSubjects = createSidecarSubjects(deps);
  const statementOf = async ({ entryIndex }: NewFile) => (await issuer.notaryState.log.readEntry(entryIndex)).statement;
  const withSigningTime = async <File extends NewFile>(file: File): Promise<File & TimedFile> => ({
    ...file,
    signedAt: (await statementOf(file)).issuedAt ?? file.storedAt,
  });

  async function withTimes(file: NewFile): Promise<TimedFile> {
    const { file: label } = await labels.readLabel(file.id);
    const modifiedMs = Date.parse(label?.modifiedAt ?? "");
    return {
      ...(await withSigningTime(file)),
      label,
      modifiedAt: Number.isNaN(modifiedMs) ? undefined : modifiedMs / 1000,
    };
  }

  /** The same signer's files with the same stem: for a sidecar the recordings, and for a recording the sidecars. */
  async function findNamesakes(file: NewFile): Promise<ObjectFacts[]> {
    if (parseFileSubject(file.subject) === undefined) return [];
    const namesakes: ObjectFacts[] = [];
    for (const subject of isSidecar(file.subject) ? recordingNamesOf(file.subject) : await sidecarSubjects.find(file))
      for (const { facts } of (await reader.histories.readComplete(subject)).values())
        if ((await statementOf(facts)).issuer === (await statementOf(file)).issuer) namesakes.push(facts);
    return namesakes;
  }

  async function recordingsOf(sidecar: ObjectFacts): Promise<ObjectFacts[]> {
    const { notaryState } = issuer;
    const linked: ObjectFacts[] = [];
    const undecided: (ObjectFacts & TimedFile)[] = [];
    for (const recording of isSidecar(sidecar.subject) ? await findNamesakes(sidecar) : [])
      if (await isStated(notaryState, partFactOf(sidecar.id, recording.id))) linked.push(recording);
      else if ((await predatesOwners(notaryState, sidecar)) && (await predatesOwners(notaryState, recording)))
        undecided.push(await withSigningTime(recording));
    if (linked.length + undecided.length === 0 || (await isStated(notaryState, separatedFactOf(sidecar.id)))) return [];
    if (undecided.length === 0) return linked;
    // Files without a noted owner are linked by their signing times. No later file can change the outcome.
    const nearest = keepNearest(await withSigningTime(sidecar), undecided);
    return [...linked, ...nearest.map(({ signedAt: _signedAt, ...recording }) => recording)];
  }

  /** A file with a hold or a case stays as it is, and so does the sidecar of another card's recording. */
  async function isFreeFor(sidecar: ObjectFacts, recording: TimedFile): Promise<boolean> {
    for (const other of await recordingsOf(sidecar)) {
      if (equalBytes(other.contentHash, recording.contentHash)) continue;
      if (other.state !== "whole" || other.holds.length > 0 || !isSameTake(await withTimes(other), recording))
        return false;
    }
    return sidecar.holds.length === 0;
  }

  async function decideLinks(newFile: NewFile, namesakes: readonly ObjectFacts[]): Promise<StatedFact[]> {
    const candidates = namesakes.filter(({ state }) => state === "whole");
    if (candidates.length === 0) return [];
    const file = await withTimes(newFile);
    const links: (readonly [sidecar: NewFile, recording: NewFile])[] = [];
    if (isSidecar(file.subject)) {
      const recordings = await Array.fromAsync(candidates, withTimes);
      for (const recording of chooseRecordings(file, recordings)) links.push([file, recording]);
    } else
      for (const sidecar of candidates)
        if (belongTogether(await withTimes(sidecar), file) && (await isFreeFor(sidecar, file)))
          links.push([sidecar, file]);

    const facts: StatedFact[] = [];
    for (const [sidecar, recording] of links) {
      if (!(await hasSidecarContent(deps, sidecar.id))) continue;
      await sidecarSubjects.add(recording, sidecar);
      facts.push(partFactOf(sidecar.id, recording.id));
    }
    return facts;
  }

  return {
    recordingsOf,
    async isMisjoined(file) {
      const { notaryState } = issuer;
      if (!isSidecar(file.subject) || !(await predatesContentRule(notaryState, file))) return false;
      if ((await isStated(notaryState, sidecarsCheckedFact)) || (await recordingsOf(file)).length === 0) return false;
      // Of an erased file, only the name and the type are left.
      if (file.state === "erased") return isPhoto(file);
      // A damaged file does not parse either. Separating it loses nothing.
      return !(await hasSidecarContent(deps, file.id).catch(fallbackIf(hasCode("FATAL_CORRUPT"), false)));
    },
    async sidecarsOf(recording) {
      const sidecars: ObjectFacts[] = [];
      for (const sidecar of isSidecar(recording.subject) ? [] : await findNamesakes(recording))
        if ((await recordingsOf(sidecar)).some(({ id }) => id === recording.id)) sidecars.push(sidecar);
      return sidecars;
    },
    async storeLinked(file, store) {
      const seenIds = new Set<string>();
      async function decideUnseen(): Promise<StatedFact[]> {
        const namesakes = (await findNamesakes(file)).filter(({ id }) => !seenIds.has(id));
        const facts = await decideLinks(file, namesakes);
        for (const { id } of namesakes) seenIds.add(id);
        return facts;
      }
      const stored = await store(await decideUnseen().catch(fallbackIf(isNamesakeUnreadable, [])));
      // Of two files that are stored at the same moment, at least one sees the other now.
      for (const fact of await decideUnseen().catch(fallbackIf(isNamesakeUnreadable, [])))
        await stateOnce(issuer, fact);
      return stored;
    },
  };
}
