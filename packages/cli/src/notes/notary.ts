/** Notes of the commands for setting up a notary, and looking after it. */

export const notaryNotes: Readonly<Record<string, string>> = {
  demo: `
    * It empties its folder if its first start was interrupted, or if a new version has other chapters.
    * Starting it on another port cancels the pending applications in its registers.`,
  init: `
    * With --for azure, Azure shows a guided form only if it can read both files. Put them into a blob container that
      allows CORS, and run init again with that address as --files-url.
    * On Azure, the machine builds its image from Docker Hub and npm's registry. An image of your own needs the
      drivers azure and postgres. The notary there uses a ledger only if you name one to init.`,
  "service install": `
    * Under systemd, the service sees no home folders, and can write only to the folders that the settings name. To
      allow another path, add ReadWritePaths= or BindReadOnlyPaths= with "systemctl edit attestry".
    * It never overwrites a unit that you copied by hand from deploy/systemd. That folder is in the package: "npm root
      --global" shows where.
    * On Windows it needs npm's registry, the first time and after each upgrade.`,
  install: `
    * To use your own copy of a ledger's programs, set ATTESTRY_GETH, ATTESTRY_BESU_HOME (26.7.1 or later, with Java
      25), ATTESTRY_FABRIC_HOME (3.1.4 or later) or ATTESTRY_CORDA.
    * Downloads are compared with checksums. Those of Fabric and Java 25 come from third parties. geth has only an MD5
      checksum, which does not detect forgery.`,
  "key replace": `
    * If it is interrupted, run it again. For the log's keys, first start the notary, and check with "attestry key
      list" whether they have already changed.`,
  "key replace custody": `
    * Keep keys/custody.pub.
    * Sessions, unused enrollment codes and disclosure links stop working.
    * Vendors' programs get new signing keys and webhook secrets.
    * Give the new /wallet/root to those who verify wallets' credentials, unless the agency's certificate signs these.
    * Propose pending changes of a register's rules again. If a register is on a ledger, the ledger's members must
      approve its new rules.`,
  "key replace log": `
    * If you anchor on an Ethereum contract other than the built-in chain's, run "attestry ledger rotate-log-key"
      after each change. If you miss one, or after a theft, the contract's members must vote the new key in.
    * On Fabric and Corda, each change begins a new chain of anchors. A thief can still extend the old chain, with a
      member's help.
    * If a register is on a ledger, the notary proposes new rules for it. Its records cannot change until the ledger's
      members approve those rules.
    * A log allows 64 changes. Each adds 8 kB to every proof, and to every step in an extract.
    * --stolen-since declares all earlier keys stolen too. On a successor log it covers only the keys that the
      successor inherited. To cover the old log's earlier keys and verifiers' pins, publish a trust file that marks
      them with stolenSince (docs/format/key-changes.md).`,
  "key replace registers": `
    * Run it as the database's owner. It needs free space for a copy of the encrypted names.
    * Run it again after you restore an earlier snapshot.`,
  status: `
    * If a ledger "has seen this log with" more or other entries, the notary has stopped registering. Either the log
      was restored from an old copy (docs/lost-entries.md), or two notaries use the same log name.`,
  doctor: `
    * Checking a notary through its proxy leaves one refused request in the security log.`,
  audit: `
    * Without the passphrase, it skips what is encrypted: stored files, and the names in registers.
    * A line that begins with "!" names an entry that its signer was not allowed to make. That needs no repair, but
      consider revoking the signer's key.
    * You can audit a folder on a full disk, or a read-only snapshot that includes the -wal files. Do not start the
      notary during such an audit: that can cause false findings. If an earlier version wrote the files, the temporary
      folder needs room for a copy.
    * A removed checkpoint is noticed only once a later anchor, cosignature, administrative action or shutdown has
      recorded it.
    * It does not check the unused pages of a SQLite file over 32 MiB. SQLite's integrity_check does.
    * With the built-in database, an audit or a backup slows imports into registers.
    * The notary's own daily audit resumes after an interruption of up to a week.
    * A clean result ends only an alarm that an earlier run of this command raised. No audit ends an alarm about a
      record that differs from its ledger.`,
  backup: `
    * It deletes no snapshot during an alarm, or if it finds damage in the notary's data.
    * Once a week it acts as with --reread. After an interruption, run it again.
    * On a shared database, one notary's backup covers all, and needs only SELECT.`,
  restore: `
    * With --successor, links that were sent to hand over evidence stop working. Custodians must send new ones.
    * If the restore finds no missing entries, a successor gives no warning about lost revocations.
    * Verdicts also say "revocation not checked" while a verifier's trust file lacks the successor, and after a theft
      of keys.
    * To fetch proofs of the old log, restore the same backup without --successor, and run "attestry up --serve-only"
      on it.
    * If the log's keys were replaced after the backup, Fabric and Corda cannot show what was anchored under the new
      keys.
    * To tell a running notary of a loss, post a saved checkpoint to /log/checkpoint, as text/plain. Its answers then
      have the header x-attestry-behind.`,
  repair: `
    * Sessions, invitations and unfinished uploads that were tampered with must be made again.
    * --write-off abandons the whole application, even if only its objections or names were lost. The number of a
      record that it would have created stays blocked. So does a record whose change a ledger had already accepted.
    * Writing off land/subscriptions abandons lost subscriptions to alerts. Tell owners to subscribe again.
    * While a record is blocked, its freeze stays in force, its stored files are kept, and its extracts still verify.
    * If the registers' data is missing altogether, registers stay off until you restore it. Empty ones would give out
      the same numbers again.`,
};
