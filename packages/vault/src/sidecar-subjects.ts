/**
 * Finds the subjects under which a recording may have sidecars (docs/format/vault.md, "Exhibits"). The map cannot be
 * searched by a stem, and a row can be deleted. So the catalogue only suggests sidecars, and each that is found is then
 * listed in the map under its stem.
 */
import { isSidecarOfStem, sidecarStemOf, withExtensions } from "@attestry/core/internal/sidecars";
import { createFactLists } from "./fact-lists.ts";
import type { NewFile } from "./sidecar-rules.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface SidecarSubjects {
  /**
   * Lists the subjects that the recording's sidecars may have; some of them may have no object. The list is empty if
   * the object is not a recording.
   * @throws UNAVAILABLE_MISMATCH
   */
  find(recording: NewFile): Promise<string[]>;
  /** Makes sure that `find` has the sidecar's subject, whatever happens to the catalogue. Safe to repeat. */
  add(recording: NewFile, sidecar: NewFile): Promise<void>;
}

/** Such a sidecar may be stored without being listed, so the map is always asked for these. */
const unlistedExtensions = ["srt", "vtt", "gpx", "nmea", "xml", "xmp", "json", "thm", "lrv", "lrf"];

export function createSidecarSubjects({ catalogue, issuer }: Pick<VaultDeps, "catalogue" | "issuer">): SidecarSubjects {
  // Each item is the index of a sidecar's statement. Subjects are public, so the lists need no secret.
  const entryLists = createFactLists(issuer, "vault sidecar", async () => new Uint8Array());

  /** The subjects that are found without the catalogue. */
  async function listKnownSubjects(stem: string): Promise<string[]> {
    const entries = await Array.fromAsync(await entryLists.list(stem), (index) =>
      issuer.notaryState.log.readEntry(Number(index)),
    );
    return [...withExtensions(stem, unlistedExtensions), ...entries.map(({ statement }) => statement.subject)];
  }

  return {
    async find({ subject }) {
      const stem = sidecarStemOf(subject);
      if (stem === undefined) return [];
      const subjects = new Set([...(await listKnownSubjects(stem)), ...(await catalogue.listSubjects(stem))]);
      return [...subjects].filter((candidate) => isSidecarOfStem(candidate, stem));
    },
    async add(recording, { subject, entryIndex }) {
      const stem = sidecarStemOf(recording.subject);
      if (stem !== undefined && !(await listKnownSubjects(stem)).includes(subject))
        await entryLists.add(stem, String(entryIndex));
    },
  };
}
