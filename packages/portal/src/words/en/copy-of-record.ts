/** English words for the record that a PDF seems to be a copy of. */
export const words = {
  heading: (record: string): string => `It seems to be a copy of the record ${record}, or to contain one`,
  statuses: {
    in_force: "The original is in force.",
    revoked: "The original was revoked.",
    superseded: "The original was replaced.",
    issuer_revoked: "The original’s signer is no longer accepted.",
    unknown: "The original may have been revoked since.",
  },
  entry: (index: number): string => `Registration ${index}`,
  unknown: "Nothing is known here about that record. The file gives this URL for it:",
  advice:
    "Nothing shows that this copy is true. Ask its sender or the agency for the certified file, as it was issued.",
};
