/** English words of the page on which somebody outside the agency receives evidence. */
import { words as checked } from "./package.ts";

export const words = {
  packageCheck: checked as typeof checked,
  title: "Evidence disclosed to you",
  loading: "Opening…",
  expired: "Your session on this page has expired. Confirm your identity again, and then resume your download.",
  errors: {
    NOT_FOUND: "This link is incomplete, has expired, or was revoked. Ask its sender for a new one.",
    POLICY_SIGN_IN: "That code or passkey does not open this link. A code works for ten minutes.",
    POLICY_RATE: "There were too many tries. Wait half an hour, and try again.",
    UNAVAILABLE_MISMATCH: "The package cannot be read. Ask its sender to disclose it again.",
    USAGE: "The passkey was not used. Try again.",
    USAGE_FILE: "The file did not download completely, or is too large for this browser. Download the package.",
    VERIFY_DIGEST: "The file arrived damaged, and was not saved. Try again.",
  },
  auth: {
    disclosedBy: (agency: string): string => `${agency} has disclosed evidence to you.`,
    byCode: (address: string): string => `To confirm your identity, we will send a code to ${address}.`,
    refused: "The mail server refuses to send a code to your address. Ask the sender for a new link.",
    sendCode: "Send me a code",
    sendAgain: "Send another code",
    code: "Code",
    codeHint: "The eight digits in the newest email",
    open: "Open",
    byPasskey: "The first time, create a passkey. From then on, only that passkey opens this link.",
    createPasskey: "Create a passkey",
    usePasskey: "Use my passkey",
  },
  privacyNote:
    "This site keeps no record of what you look at, or when. The sender sees only a receipt that you confirm.",
  facts: { recipient: "For", sender: "Sent by", purpose: "About", availableUntil: "Available until" },
  download: (size: string): string => `Download the package (${size})`,
  downloadHint:
    "If the download is interrupted, your browser can resume it. Unpack it, and open index.html, or verify.html to check it without a network.",
  verify: "Verify in this browser",
  basis:
    "The keys and this page came from the agency’s own server. For an independent check, download the package and use a trust file that you got separately.",
  exhibits: "Exhibits",
  save: "Save",
  receipt: {
    heading: "Receipt",
    text: "This enters your name and the time in the custody record of every exhibit in the list.",
    confirm: "Confirm receipt",
    confirmed: "You confirmed the receipt on",
  },
  passkey: { add: "Create a passkey for next time", added: "Next time, your passkey opens this link." },
};
