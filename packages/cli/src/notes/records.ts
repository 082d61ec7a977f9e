/** Notes of the commands for the vault, registers and guards. */

export const recordsNotes: Readonly<Record<string, string>> = {
  "vault dispose": `
    * A record whose class has no retention period never becomes due. Nor does an original, while a hold, an open
      case, a disclosure or a longer retention keeps a redacted copy that was made at the portal.
    * Days on which the notary was off may not count toward the seven (docs/operate.md).
    * attestry restore cancels all approvals, since a backup lacks later decisions.`,
  "vault rotate": `
    * Only one notary may be running. If the keys are in the data folder, join the other notaries again afterwards.
    * With Key Vault, first create the new key there, and restart the notary. --forget does not delete keys in Key
      Vault: delete them there.`,
  "vault set-class": `
    * The class is saved in vault.json. If somebody edits it there afterwards, the audit reports the edit.`,
  "register erase": `
    * --all keeps the name of a party with a key who has a right in another record. While the notary looks for such
      rights, it registers no changes.
    * For a party with a key, --holder erases the name from their other records too.
    * A name leaves search results at once, and the index's files afterward. Erasing a court order's field
      Confidential hides the whole order.
    * If it fails with UNAVAILABLE_MISMATCH, nothing was erased.`,
  "register import": `
    * It reads a cell's stored value, not the rounded one that Excel shows. Hidden rows are read, and comments are
      not. A cell that is merged across rows applies to each.
    * NULL, N/A and a dash mean an empty cell, and so do the dates 0001-01-01, 1753-01-01 and 1899-12-30. A date with
      a UTC time other than midnight is rejected; any other time of day is dropped.
    * Areas are rounded to square meters. "C/O …" among holders' names becomes the field "care of". An entry that is
      repeated on each holder's row counts once.
    * A header of several rows is joined, as in "Child Surname". A column without a header is called "(column D)". If
      --parcels repeats a column NAME, that one is called "parcels: NAME".
    * A record's page draws up to 200 nearby parcels, from an index that the audit does not check. If a parcel from an
      earlier version is not drawn, set its outline again.`,
  "register order": `
    * To release a title that was split from a frozen one, use this command, also if the court's own register froze
      it.`,
  "register withdraw": `
    * On a ledger, a step cannot be withdrawn or refused for ten minutes after the last attempt to send it. To cancel
      a step that the ledger keeps rejecting, stop all notaries but one, and wait ten minutes.`,
  "guard add": `
    * The name is reserved for the guard's signer, until that signer's key is revoked.
    * --all includes no views: add each with --table.
    * In a table without a key, a changed row shows as removed and added. Name a key with --row-key, which fixed rules
      and vouchers need too.
    * --ignore "audit.*" matches a whole table or schema. Key columns are never ignored, and renaming a column to
      match a pattern does not hide it.
    * With --file, a column's rules apply to its files too.
    * With --stream, a table without a primary key is refused. With --all as well, such a table is only scanned.
    * For a new voucher token, run the command with --replace twice: without --vouch, then with it.`,
  "guard erase": `
    * To erase current values, first change them in the database, and scan.
    * A hold or a retention period prevents the erasure. It is logged only if the guard uses --vault.
    * It leaves the row's key, the list of changed columns, proofs that were given out, and old backups.
    * "guard add --restart" sets a guard's earlier data aside. If you ever used it, delete that data, and erase its
      records with "vault erase".
    * If an erased row comes back, a fixed rule raises an alarm.`,
  "guard prove": `
    * For a row without a key, give the name that the scan printed.
    * A renamed table keeps its original name, in proofs as in vouchers and --ignore.`,
  "guard run": `
    * While the vault is unreachable, earlier versions of rows stay on this machine.`,
  "guard scan": `
    * It needs temporary room for the tables' text.
    * Scans stop if the guard's folder was edited, or replaced by an older copy. An older copy can still prove the
      scans that it has: use "guard prove --scan".
    * The notary raises an alarm if a scan is late by half its interval plus ten minutes: 40 minutes for an hourly
      scan.
    * An alarm lists up to 100 findings. With --json, the lists groups, changes and alarms have up to 1,000 items
      each, and alarmCount counts all alarms. An item has table, key (null for a whole table), columns and reasons.`,
  "guard status": `
    * "attestry status --check" also warns of guards if the notary has lost the record of an administrative action,
      which may have been an alarm. Repair the notary then.`,
};
