/** English words for what a verdict rests on, and who else confirms a record. */
import type { VouchedBy } from "@attestry/core";

export const confirmations = {
  /** What a good verdict rests on, as one sentence. `keeper` is the office that registered the document. */
  vouched: {
    unnamedKeeper: "the agency that registered it",
    keeperAlone: (keeper: string): string => `Only the records of ${keeper} confirm who signed it and when.`,
    sentence: (signer: string, time: string): string => `${signer}, and ${time}.`,
    signer: (keeper: string): Record<VouchedBy["signer"], string> => ({
      trust_file: "Your trust file confirms who signed it",
      authority: `The signer is certified by an authority that ${keeper} accepts`,
      log: `Only the records of ${keeper} confirm who signed it`,
      nobody: "No one confirms who signed it",
    }),
    time: (keeper: string): Record<VouchedBy["time"], string> => ({
      witnesses: "witnesses confirm the time",
      ledger: "a ledger proves the time",
      authority: "a time stamp authority confirms the time",
      log: `only the records of ${keeper} confirm the time`,
      nobody: "no one confirms the time",
    }),
  },
  notAuthor: "This verdict does not show that the agency wrote the document, or that what it says is true.",
  unknownCapacity: "It is either the agency’s own document or its copy of someone else’s. The file shows which.",
  history: (names: string): string => `Also confirmed by ${names}, since`,
  historyMeaning: ". This confirms the time, and that the agency shows everyone the same history.",
  recordMeaning: ". This confirms that the register’s ledger has this version of the record.",
  timeOnly: (names: string): string => `The time stamp from ${names} confirms only a time: it existed by`,
  late: "No one outside the agency confirms the earlier date. The document may be backdated. It may also have been registered late, or before the agency had outside confirmation. If the date matters, ask the agency for other evidence of it.",
  lateQuorum:
    "Fewer witnesses confirm the earlier date than your trust file asks for. The others may have joined later, or the document may be backdated. If the date matters, ask them when they joined.",
  named: (keeper: string): string =>
    `Your browser has checked these additional signatures, but only ${keeper} says who made them:`,
  kinds: {
    witness: "Witness",
    ledger: "Ledger, signed by",
    record: "The register’s ledger, signed by",
    authority: "Time stamp from",
  },
  meanings: {
    witness: "A witness confirms a time, and that the agency shows everyone the same history.",
    ledger: "A ledger confirms a time, and that the agency shows everyone the same history.",
    record: "It confirms that the ledger has this version of the record.",
    authority: "An authority confirms only a time.",
  },
  followLink: "Follow the link to see whether this one does.",
};
