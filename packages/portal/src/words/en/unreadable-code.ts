/** English words for a QR code's address that can no longer be decrypted. */
export const words = {
  heading: "Scan the code again",
  text: "For privacy, this link does not bring back the contents of the QR code. Nothing was checked.",
};
