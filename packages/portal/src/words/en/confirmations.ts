/** English words for what a verdict rests on, and who else confirms a record. */
import type { VouchedBy } from "@attestry/core";

export const confirmations = {
  /** What a good verdict rests on, as one sentence. `keeper` is the office that registered the document. */
  vouched: {
    unnamedKeeper: "the office that registered it",
    keeperAlone: (keeper: string): string => `Who signed it, and when, rests solely on the records of ${keeper}.`,
    sentence: (signer: string, time: string): string => `${signer}, and ${time}.`,
    signer: (keeper: string): Record<VouchedBy["signer"], string> => ({
      trust_file: "Your trust file confirms who signed it",
      authority: `The signer is certified by an authority that ${keeper} accepts`,
      log: `Who signed it rests solely on the records of ${keeper}`,
      nobody: "Nobody confirms who signed it",
    }),
    time: (keeper: string): Record<VouchedBy["time"], string> => ({
      witnesses: "witnesses confirm the time",
      ledger: "a ledger proves the time",
      authority: "a time stamp authority confirms the time",
      log: `the time rests solely on the records of ${keeper}`,
      nobody: "nobody confirms the time",
    }),
  },
  notAuthor: "This verdict does not show that the office wrote the document, or that what it says is true.",
  unknownCapacity: "It is either the office’s own document or its copy of somebody else’s. The file shows which.",
  history: (names: string): string => `Also confirmed by ${names}, since`,
  historyMeaning: ": the time, and that the office keeps one history.",
  recordMeaning: ": that the register’s ledger has this version of the record.",
  timeOnly: (names: string): string => `The time stamp of ${names} confirms only a time: it existed by`,
  late: "Nobody outside the office confirms the earlier date. The document may be backdated. It may also have been registered late, or before the office had outside confirmation. If the date matters, ask the office for other evidence of it.",
  lateQuorum:
    "Fewer witnesses confirm the earlier date than your trust file asks for. The others may have joined later, or the document may be backdated. If the date matters, ask them when they joined.",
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
