/** English words for what the public gets of a register. */
export const publication = {
  now: "What the public gets now:",
  afterApproval: "What the public gets if you approve:",
  names: { nothing: "Nothing", proofs: "Proofs only", records: "The records", images: "The index and the images" },
  texts: {
    nothing: "Only those who may see a record can check its files.",
    proofs:
      "Whoever has a file can check it, and learns its record’s number and whether it still holds. Nothing can be searched or downloaded.",
    records: "Anybody can look the records up, and see the details that the register’s rules make public.",
    images: "Anybody can search the names, see the images and download certified copies, free of charge.",
  },
  question: "What does the public get?",
  hint: "This holds for the whole register, also for the records that it has already. With proofs only, the public’s alerts stop. You can change it later, but cannot take back what somebody has downloaded.",
  recommended: "(recommended)",
  needsChoice:
    "An administrator has yet to choose what the public gets, under “Change the settings”. We recommend proofs only.",
};
