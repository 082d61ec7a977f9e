/** English words for who else confirms a record. */
export const confirmations = {
  history: (names: string): string => `Also confirmed by ${names}, since`,
  historyMeaning: ": the time, and that the office keeps one history.",
  recordMeaning: ": that the register’s ledger has this version of the record.",
  timeOnly: (names: string): string => `The time stamp of ${names} confirms only a time: it existed by`,
  late: {
    claimed: "It is dated",
    confirmed: "but the first outside time is",
    meaning: "Nobody outside the office confirms the earlier date.",
  },
  named: (keeper: string): string =>
    `Your browser has checked these further signatures. For whose they are, it has only the word of ${keeper}:`,
  kinds: {
    witness: "Witness",
    ledger: "Ledger, signed by",
    record: "The register’s ledger, signed by",
    authority: "Time stamp of",
  },
  meanings: {
    witness: "A witness confirms a time, and that an office keeps one history.",
    ledger: "A ledger confirms a time, and that an office keeps one history.",
    record: "It confirms that the ledger has this version of the record.",
    authority: "An authority confirms only a time.",
  },
  followLink: "Follow the link to see whether this one does.",
};
