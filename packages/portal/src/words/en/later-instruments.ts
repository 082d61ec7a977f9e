/** English words for the later documents that refer to a recorded one. */
export const words = {
  heading: "Later documents that refer to it:",
  changed: "Recorded or changed since this extract:",
  through: (number: string): string => `refers to ${number}`,
  review: "under review",
  grantor: "Grantor",
  grantee: "Grantee",
};
