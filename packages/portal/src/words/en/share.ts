/** English words of the buttons that pass an address on. */
export const words = {
  label: "QR code with this link",
  show: "Show the link",
  copy: "Copy the link",
  send: "Send it",
  copied: "Copied.",
  copyByHand: "Your browser does not let pages copy. Select the link and copy it.",
};
