/** The status of an item in the list: being processed, waiting for the user, or done. */
import type { NotarizeItem } from "./notarize-item.ts";

/**
 * "unfinished": the user must drop the file again, or sign in. "undecided": the user must say whether to register it.
 */
export type ItemStatus = "under way" | "unfinished" | "undecided" | "done" | "refused";

export function itemStatus(item: NotarizeItem): ItemStatus {
  switch (item.state) {
    case "waiting":
    case "reading":
      return "under way";
    case "signed":
      if (item.refusal !== undefined) return "undecided";
      return item.earlier !== undefined && item.decision === undefined ? "undecided" : "under way";
    case "dropped":
    case "unreadable":
    case "unsigned":
      return "unfinished";
    case "refused":
      return "refused";
    case "registered": {
      const { keep, uploadProgress } = item;
      if (keep === undefined || keep.object !== undefined) return "done";
      if (keep.refused !== undefined) return "refused";
      return typeof uploadProgress === "number" || uploadProgress === "away" ? "under way" : "unfinished";
    }
  }
}
