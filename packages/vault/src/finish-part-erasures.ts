/**
 * Erases the parts that an interrupted erasure of their recording has left (docs/format/vault.md, "Exhibits"). A note in
 * a part's label says that the erasure covered it, and the log says whether the recording was erased.
 */
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { CustodyOperations } from "./custody-actions.ts";
import { disposalOrder } from "./disposal.ts";
import type { ExhibitBinding } from "./exhibit-parts.ts";
import { isUnerased } from "./exhibits.ts";
import { erasingPartName } from "./label-parts.ts";
import type { LabelSearch } from "./object-labels.ts";
import type { UnfinishedEvent } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

interface PartErasureDeps extends VaultDeps {
  readonly binding: ExhibitBinding;
  readonly custody: CustodyOperations;
  readonly labels: Pick<LabelSearch, "readParts">;
}

/** Filing in a case is `held`, and taking back the approval of a disposal is `released`. */
const keepingActions: readonly string[] = ["held", "released", "disclosed", "reclassified"];

/** Returns the parts that are still left. If a custodian must decide on one, its error has `data.part`. */
export async function finishPartErasures(deps: PartErasureDeps): Promise<UnfinishedEvent[]> {
  const failures: UnfinishedEvent[] = [];
  for (const id of await deps.catalogue.findLabels(erasingPartName))
    await eraseIfLeft(deps, id)
      .catch(fallbackIf(hasCode("POLICY_ERASED"), undefined))
      .catch((error: unknown) => failures.push({ id, error }));
  return failures;
}

async function eraseIfLeft(deps: PartErasureDeps, id: string): Promise<void> {
  const { reader, lookup, binding, custody, labels, restoredEntryCount = 0 } = deps;
  const part = await reader.readObject(id);
  if (part === undefined || !(erasingPartName in (await labels.readParts(id)))) return;
  const recordings = await binding.recordingsOf(part);
  if (recordings.some(isUnerased)) return;
  const histories = await Array.fromAsync(recordings, async (recording) =>
    reader.readEvents(await lookup.findLatest(recording.id)),
  );
  const [erasure] = histories
    .flat()
    .flatMap(({ event, entryIndex }) => (event.action === "erased" ? { ...event, entryIndex } : []))
    .sort((a, b) => b.entryIndex - a.entryIndex);
  if (erasure === undefined) return;
  const { order, who, purpose } = erasure;
  const wasKept = (await reader.readEvents(part)).some(
    ({ event, entryIndex }) => entryIndex > erasure.entryIndex && keepingActions.includes(event.action),
  );
  // Whatever keeps a file ends the approval of its disposal. An order still stands.
  if (wasKept && order === disposalOrder) return deps.catalogue.removeLabel(id, erasingPartName);
  // A backup may lack what has kept the part.
  if (wasKept || erasure.entryIndex < restoredEntryCount)
    throw new AttestryError("POLICY_RETAINED", "A custodian must decide on this part.", { data: { part: id } });
  await custody.eraseWithParts(part, order, { who, purpose }, ({ events }) => {
    if (events !== part.events) throw new AttestryError("CONFLICT_EXISTS", "The file was used meanwhile.");
  });
}
