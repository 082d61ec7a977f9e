/** English words for what the public gets of a register. */
export const publication = {
  now: "What the public gets now:",
  afterApproval: "What the public gets if you approve:",
  names: { nothing: "Nothing", proofs: "Proofs only", records: "The records", images: "The index and the images" },
  texts: {
    nothing: "Only those who may see a record can check its files.",
    proofs:
      "Anyone with a file can check it, and see its record number and whether it is still in force. Nothing can be searched or downloaded.",
    records: "Anyone can look the records up, and see the details that the register’s rules make public.",
    images: "Anyone can search the names, see the images and download certified copies, free of charge.",
  },
  question: "What does the public get?",
  hint: "This applies to the whole register, including existing records. With proofs only, alerts to the public stop. You can change it later, but cannot take back what someone has downloaded.",
  recommended: "(recommended)",
  needsChoice:
    "The feed’s records stay unpublished until an administrator says, under “Change the settings”, what the public gets and, for court orders, which rows are sealed.",
};
