import { type Edit, labelOf } from "./edits.ts";

/** Edits that nothing can be checked against, by their labels. They still must change no answer and allow no act. */
const unchecked: readonly (readonly [label: RegExp, reason: string])[] = [
  [/ (turn|log\.fence)\b/, "a lock, which each writer takes anew"],
  [/ (part|vault_schema)\b/, "the version of the tables: a program that does not know it refuses to start"],
  [/^(?!change deliveries\.follow).* deliveries\b/, "a queue of true events, each sent only to who subscribed to it"],
  [/ (pending|blinding)\b/, "a crash can leave such a row; the log decides whether it counts"],
  [/\.(last_used_at|seen_at|touched_at|lock_holder|lock_until)$/, "the time of last use, and an upload's lock"],
  [/ (actions\.sequence|credentials\.place|issuers\.place|news\.id)$/, "a number that only orders a list"],
  [/ vault_label\.part$/, "it only keeps a part from being set twice; the encrypted part has its own name"],
  [/^delete (sessions|invitations|vault_upload|vault_label|cosigned)$/, "nothing records that it was there"],
];

/** Whether the audit must report the edit. */
export const isChecked = (edit: Edit): boolean => !unchecked.some(([label]) => label.test(labelOf(edit)));
