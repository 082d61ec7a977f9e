/** English words for a QR code's address that can no longer be decrypted. */
export const words = {
  heading: "Scan the code again",
  text: "For privacy, this link does not bring back what the paper’s code says. Nothing was checked.",
};
