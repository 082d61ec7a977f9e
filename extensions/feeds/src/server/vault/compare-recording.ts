/** Compares a row and its files with what the feed has written before. What staff have changed since is no difference. */
import { hash } from "node:crypto";
import { encodeHex } from "@attestry/core";
import type { FeedDifference } from "@attestry/core/client";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import { includesCase, type Vault } from "@attestry/vault/internal/vault";
import type { Comparison, FeedItem } from "../model/feed-target.ts";
import type { FollowedRecording } from "./followed-recordings.ts";
import { listChangedFields, parseRecordingValues, type TimeFormat } from "./recording-values.ts";
import { hasErasedContent } from "./store-recordings.ts";

export interface ComparisonDeps {
  readonly vault: Vault;
  readonly timeFormat: TimeFormat;
  /** Whether somebody's role is limited to the case with this normalized number. */
  hasOwnStaff(caseNumber: string): Promise<boolean>;
}

export const hashFileList = ({ files }: FeedItem): string => hash("sha256", files.map(({ sha256 }) => sha256).join());

/** Whether moving the exhibit would change who sees it, weaken what keeps it, or undo the work of staff. */
async function isGuardedMove(deps: ComparisonDeps, id: string, before?: string, after?: string): Promise<boolean> {
  const { object, cases, redactedCopyIds } = await deps.vault.readExhibit(id);
  if (after === undefined || object.holds.length > 0 || redactedCopyIds.length > 0) return true;
  const numbers = [after, before ?? []].flat().map(normalizeCaseNumber);
  if (before !== undefined && !includesCase(cases, [normalizeCaseNumber(before)])) return true;
  const isClosed = (await Array.fromAsync(numbers, deps.vault.findCase)).some((found) => found?.isOpen === false);
  return isClosed || (await Array.fromAsync(numbers, deps.hasOwnStaff)).includes(true);
}

async function compareNew({ vault, timeFormat }: ComparisonDeps, item: FeedItem): Promise<Comparison> {
  if (item.isRemoved) return { kind: "absent" };
  if (item.files.length === 0) return { kind: "refused", refusal: { code: "file_missing" } };
  if (await hasErasedContent(vault, item.files)) return { kind: "refused", refusal: { code: "erased" } };
  const { refusal } = parseRecordingValues(item, timeFormat);
  return refusal === undefined ? { kind: "absent" } : { kind: "refused", refusal };
}

/** Whether the files would bring back an earlier version or a sidecar that was erased. */
async function hasErasedPart(vault: Vault, { state }: FollowedRecording, { files }: FeedItem): Promise<boolean> {
  const objects = await Array.fromAsync(state?.objectIds ?? [], (id) => vault.readObject(id));
  const erasedHashes = objects.flatMap((object) => (object.state === "erased" ? encodeHex(object.contentHash) : []));
  return files.some(({ sha256 }) => erasedHashes.includes(sha256)) || hasErasedContent(vault, files);
}

export async function compareRecording(
  deps: ComparisonDeps,
  item: FeedItem,
  followed: FollowedRecording | undefined,
): Promise<Comparison> {
  if (followed === undefined) return compareNew(deps, item);
  const { object, state, entryIndex } = followed;
  const different = { kind: "different", version: String(followed.version), isEarlierVersion: false } as const;
  const hasSameRecording = item.files.some(({ sha256 }) => sha256 === encodeHex(object.contentHash));
  const files = item.files.length === 0 ? undefined : hashFileList(item);
  if (object.state === "erased")
    return files === undefined || hasSameRecording
      ? { kind: "same", isFollowed: false, isErased: true }
      : { ...different, differences: [{ part: "file" }], obstacle: "erased" };

  const { values, refusal } = parseRecordingValues(item, deps.timeFormat);
  const changedFields = state === undefined || item.isRemoved ? [] : listChangedFields(state.values, values);
  const differences = changedFields.map((name): FeedDifference => {
    const [before, after] = [state?.values[name], values[name]];
    return { part: "field", name, ...(before && { before }), ...(after && { after }) };
  });
  if (state?.isRemoved !== item.isRemoved) differences.push({ part: "record" });
  const hasOtherFiles = files !== undefined && (state ? files !== state.versions.at(-1)?.files : !hasSameRecording);
  if (hasOtherFiles) differences.push({ part: "file" });
  const lacksImage = files === undefined && !item.isRemoved && !state?.isFileLost;
  if (lacksImage && item.isImageWithheld) differences.push({ part: "file", name: "withheld" });
  if (differences.length === 0)
    return {
      kind: "same",
      isFollowed: !item.isRemoved,
      lacksImage,
      written: state?.writtenAs && { entryIndex, as: state.writtenAs },
    };
  return {
    ...different,
    differences,
    refusal,
    lacksImage,
    obstacle: hasOtherFiles && (await hasErasedPart(deps.vault, followed, item)) ? "erased" : undefined,
    mayDisclose:
      changedFields.includes("case") && (await isGuardedMove(deps, object.id, state?.values.case, values.case)),
    isEarlierVersion:
      state?.versions.some(
        (earlier) => earlier.row === item.fingerprint && earlier.files === (files ?? earlier.files),
      ) ?? false,
  };
}
