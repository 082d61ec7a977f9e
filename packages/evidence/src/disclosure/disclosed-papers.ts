/** Asks the registers whether a package or a disclosure may serve their papers, and the vault whether it may serve its sidecars. */
import { AttestryError } from "@attestry/core";
import type { Principal } from "@attestry/notary/internal/access";
import { createBoundedCache } from "@attestry/platform/internal/system";
import type { DisclosureDecision } from "@attestry/vault/internal/papers";
import { isUnerased } from "@attestry/vault/internal/vault";
import type { Disclosure } from "./disclosure-collections.ts";
import type { DisclosureDeps } from "./disclosure-deps.ts";
import type { Archive } from "./package/archive.ts";
import type { ArchiveStore } from "./package/archive-store.ts";

/** All methods throw POLICY_FORBIDDEN if a register does not release one of the papers, or a file is not the sidecar that it was taken for. */
export interface DisclosedPapers {
  /** Notes the state in which the sender hands these exhibits over. */
  decide(sender: Principal, ids: readonly string[]): Promise<DisclosureDecision>;
  checkPackage(archive: Archive): Promise<void>;
  checkDisclosure(disclosure: Disclosure): Promise<void>;
}

export function createDisclosedPapers({ vault, notary }: DisclosureDeps, archiveStore: ArchiveStore): DisclosedPapers {
  // A player asks for many ranges of a package, and an exhibit never becomes a paper.
  const knownExhibits = createBoundedCache<true>(20_000);

  const knownParts = createBoundedCache<true>(20_000);

  /** A package may be older than the upgrade that separated a file from its recording. Nobody chose that file. */
  async function checkParts(objectIds: readonly string[], chosenIds: readonly (string | undefined)[]): Promise<void> {
    const message = "This package has a file that nobody chose. Hand over the exhibits again.";
    for (const id of objectIds.filter((id) => !chosenIds.includes(id) && !knownParts.get(id))) {
      const { parts } = await vault.readExhibitToDisclose(id);
      if (parts.some((part) => part.id === id)) knownParts.set(id, true);
      else if (isUnerased(await vault.readObject(id))) throw new AttestryError("POLICY_FORBIDDEN", message);
    }
  }

  async function* readPapers(ids: readonly string[]) {
    for (const id of ids.filter((id) => !knownExhibits.get(id))) {
      const paper = await vault.papers.read(await vault.readObject(id));
      if (paper === undefined) knownExhibits.set(id, true);
      else yield paper;
    }
  }

  async function check(ids: readonly string[], readDecision: (id: string) => Promise<DisclosureDecision>) {
    for await (const paper of readPapers(ids))
      if (!(await vault.papers.requireOwner().mayStayDisclosed(paper, await readDecision(paper.id))))
        throw new AttestryError("POLICY_FORBIDDEN", "This package has a paper that its register no longer releases.");
  }

  /** If a disclosure has no noted decision, its custody event stands for it. */
  async function readEarlierDecision(disclosureId: string, objectId: string): Promise<DisclosureDecision> {
    const record = (await vault.readCustodyEvents(objectId)).find(
      ({ event }) => event.action === "disclosed" && event.order === `Disclosure ${disclosureId}`,
    );
    return { logSize: record?.entryIndex ?? 0 };
  }

  return {
    async decide(sender, ids) {
      const log = notary.state;
      await log.refresh();
      const closedIds: string[] = [];
      const decision = { logSize: await log.read(() => log.coveredSize()), closedIds };
      for await (const paper of readPapers(ids)) {
        if (await vault.papers.requireOwner().isClosed(paper)) closedIds.push(paper.originalId);
        // A seal may have come since the route asked.
        await vault.authorize(sender, "object:export", paper.id);
      }
      await check(ids, async () => decision);
      return decision;
    },
    async checkPackage({ files, list, decision = { logSize: 0 } }) {
      const objectIds = files.flatMap(({ object }) => object ?? []);
      const chosenIds = list.exhibits.map(
        (exhibit) => files.find(({ path }) => path === exhibit.files[0]?.path)?.object,
      );
      await checkParts(objectIds, chosenIds);
      await check(objectIds, async () => decision);
    },
    async checkDisclosure({ id, objects, exhibits }) {
      await checkParts(objects.split(" "), exhibits.split(" "));
      await check(
        objects.split(" "),
        async (objectId) => (await archiveStore.get("disclosure", id))?.decision ?? readEarlierDecision(id, objectId),
      );
    },
  };
}
