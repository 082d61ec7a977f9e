/** English words of the buttons that pass an address on. */
export const words = {
  label: "QR code with this address",
  show: "Show the address",
  copy: "Copy the address",
  send: "Send it",
  copied: "Copied.",
  copyByHand: "Your browser does not let pages copy. Select the address and copy it.",
};
