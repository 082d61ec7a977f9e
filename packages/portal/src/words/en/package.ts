/** English words of the verdict on a package for a court, and of the page that comes in it. */
import { words as container } from "./container.ts";
import { recording } from "./recording.ts";
import { words as verify } from "./verify.ts";

export const words = {
  verify: verify as typeof verify,
  recording: recording as typeof recording,
  container: container as typeof container,
  checking: "Checking",
  outcomes: {
    whole: {
      title: "Complete and unchanged",
      sentence: "The package has exactly the files of its signed list, and each is verified.",
    },
    noted: {
      title: "Complete and unchanged. Read the notes on its exhibits.",
      sentence: "The package has exactly the files of its signed list, but some exhibits have warnings.",
    },
    unconfirmed: {
      title: "Not confirmed yet",
      sentence:
        "The package has exactly the files of its signed list. So far only the agency vouches for that: a required outside confirmation is missing.",
    },
    differs: {
      title: "The package differs from the original",
      sentence: "Unpack it again into an empty folder. If it still differs, ask the agency for it again.",
    },
    unproven: {
      title: "Not verified. Do not rely on it.",
      sentence: "The list of its files was changed, or was not signed by the agency that the trust file names.",
    },
    none: {
      title: "This is not the folder of one package",
      sentence: "Unpack the ZIP file, and choose the folder that has verify.html in it.",
    },
  },
  madeBy: (agency: string, id: string): string => `Package ${id}, signed in the name of ${agency}.`,
  notChecked: "Not checked: the file or its proof is missing.",
  unconfirmed: {
    names: (names: string): string => `When the package was created, the confirmation of ${names} was missing.`,
    contacts: {
      reached:
        "The agency has no confirmation yet that this trust file accepts. Check again later. If this lasts, ask the agency for its current trust file, and choose it in the downloaded package’s verify.html.",
      unreachable: "The agency’s system did not provide the confirmation. Check your connection, and try again later.",
    },
  },
  standings: {
    unconfirmed: "Unchanged, but its outside confirmation is still missing.",
    revoked: "Unchanged, but its registration was revoked.",
    superseded: "Unchanged, but a later registration has replaced it.",
    revocation: "Unchanged, but its registration revokes another registration.",
    issuer_revoked: "Unchanged, but the agency does not accept its signer for that time.",
    unknown: "Unchanged, but the agency’s system could not tell whether its registration is in force.",
  },
  basisHeading: "What this is based on",
  limitations:
    "This check cannot show what was revoked after the package was created, that a recording is truthful, or that the agency has disclosed everything that it has.",
  trustHash: "Digital fingerprint of the trust file, to compare with the one that the agency has published:",
  offline: {
    title: "Verify this package",
    otherLanguage: "Español",
    intro:
      "This page checks every file of the package on your device. It uses no network, even if your browser mentions uploading.",
    folder: "Choose the unpacked folder",
    trust: "The agency’s trust file, if you got it separately (optional)",
    pageTrustNote:
      "If this page came in the package, it is only as reliable as the package. For an independent check, use a copy from a source that you trust.",
    enclosedKeys:
      "The keys came inside the package. They reveal damage, and a file that was lost, added or edited, but not a forgery of the whole package. To rule that out, choose a trust file that you got from the agency separately.",
    externalKeys: "The keys come from the trust file that you chose, not from the package.",
    ask: "Get the confirmation",
    askHint: (address: string): string =>
      `This button uses the network. It asks ${address} for newer proofs, and sends none of the files.`,
    cannotAsk:
      "This copy of the page cannot contact the agency. Open the verify.html that came in the package, or ask the agency for a new package.",
    failures: {
      trust: "The trust file cannot be read, so nothing was checked.",
      reading: "A file cannot be read, so the package was not checked. Choose the folder again.",
    },
  },
};
