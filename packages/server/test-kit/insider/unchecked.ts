import { type Edit, labelOf } from "./edits.ts";

/**
 * The labels of edits that the audit cannot detect, because it has nothing to compare the rows with. Such edits still
 * must not change any answer or permit any action.
 */
const unchecked: readonly (readonly [label: RegExp, reason: string])[] = [
  [/ (turn|log\.fence)\b/, "a lock, which each writer takes anew"],
  [/ peer\b/, "the leader removes each row that no running notary has just sealed"],
  [/^(delete|set back) note$/, "each notary that knows better writes the note again"],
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
  [/^delete (sessions|invitations)$/, "that is a sign-out, or a code that has expired"],
  [/^delete feed_details$/, "the night's lists or the alarm's details are then shown as lost; the alarm itself stays"],
  [/^delete packages$/, "the package is then refused, and is made again"],
  [/^delete witnessed_logs$/, "the notary then cosigns no more for that log, and its checks say so"],
  [/^(delete|set back) shared_values$/, "the value then ends early, or an earlier one counts until it expires"],
  [/^delete request_keys$/, "the key is then forgotten, as when it expires"],
  [/^delete (vault_upload|cosigned)$/, "the client uploads again, and the witness cosigns again"],
];

/** Whether the audit must report the edit. */
export const isChecked = (edit: Edit): boolean => !unchecked.some(([label]) => label.test(labelOf(edit)));
