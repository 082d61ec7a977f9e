/** Warns the operator of a date or a volume that nothing confirms. */
import type { DataFolder } from "../folder/data-folder.ts";
import { confirmClock } from "../log/unconfirmed-time.ts";
import type { Notary } from "../notary/notary.ts";
import { findVolumeProblem } from "../vault/volume.ts";

export function unconfirmedWarnings(notary: Notary, folder: DataFolder): string[] {
  const days = Math.round(notary.unconfirmedSeconds() / 86_400);
  const time = `Nothing confirms that ${days} day${days === 1 ? " has" : "s have"} passed, so that time ends no application and no retention. ${confirmClock}`;
  return [days > 0 ? time : undefined, findVolumeProblem(folder)].flatMap((warning) => warning ?? []);
}
