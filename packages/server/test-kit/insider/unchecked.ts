import { type Edit, labelOf } from "./edits.ts";
import type { Scene } from "./scene.ts";

/**
 * The labels of edits that the audit cannot detect, because it has nothing to compare the rows with. Such edits still
 * must not change any answer or permit any action.
 */
const unchecked: readonly (readonly [label: RegExp, reason: string])[] = [
  [/ (turn|log\.fence)\b/, "a lock, which each writer takes anew"],
  [/ (part|vault_schema)\b/, "the version of the tables: a program that does not know it refuses to start"],
  [
    / deliveries\.(id|due|attempts)$|^(insert|set back) deliveries$/,
    "it can only reorder or repeat an alert, or delay it by an hour",
  ],
  [/ (pending|blinding)\b/, "a crash can leave such a row; the log decides whether it counts"],
  [/^set back actions$/, "the row is as a crash leaves it, without its entry's index; the next start completes it"],
  [/\.(last_used_at|seen_at|touched_at|lock_holder|lock_until)$/, "the time of last use, and an upload's lock"],
  [/ (actions\.sequence|credentials\.place|issuers\.place|news\.id)$/, "a number that only orders a list"],
  [
    /^change credentials\.(added|revoked)_at$/,
    "it may be a minute off; the time that counts and is shown is the log's",
  ],
  [/ vault_label\.part$/, "it only keeps a part from being set twice; the encrypted part has its own name"],
  [/^delete (sessions|invitations|vault_upload|vault_label|cosigned)$/, "nothing records that it was there"],
];

/** Whether the audit must report the edit. */
export const isChecked = (edit: Edit): boolean => !unchecked.some(([label]) => label.test(labelOf(edit)));

/**
 * Keeps the edit "delete secrets" away from the name stored under the imported owner's key. The log does not record
 * that this name exists, so its deletion could not be detected.
 */
export function sparingImportedKey({ registers }: Scene, edit: Edit): Edit {
  if (labelOf(edit) !== "delete secrets") return edit;
  const digest = Buffer.from(registers.owner.party, "hex");
  return { ...edit, ways: edit.ways.filter(({ removed }) => !digest.equals(removed[0]?.["digest"] as Buffer)) };
}
