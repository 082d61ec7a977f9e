/** English words for a folder, mail or archive: its documents, its signature, and what was skipped. */

export const words = {
  trackView: {
    follows: "It exactly matches the signed positions in the file of the same name.",
    differs: "It does not match any signed positions. Do not rely on it.",
    lacksSource: "The signed file that it was generated from, or that file’s proof, is missing.",
    asSource: "It is no more reliable than the signed file of the same name.",
  },
  clipReport: {
    title: "Not checked: a summary for reading",
    text: "The custody report of a clip is never signed, so it proves nothing. The signed actions are in the folder “custody”.",
  },
  documents: {
    title: (good: number, all: number): string => `Documents verified: ${good} of ${all}`,
    notKnownInForce: (count: number): string => `Not known to be in force: ${count}`,
    text: (name: string): string => `${name} has no proof of its own, so each document in it was checked.`,
    inFolder: "Each document in the folder was checked.",
    noManifest: "Nothing shows who sent them, or that none is missing.",
    comparedWithManifest: "They were also compared with the signed list of the folder’s files.",
    folder: {
      verified: "Complete: the folder has exactly the files of its signed list",
      altered: "The folder differs from its signed list",
      missing: "The folder’s signed list is missing",
      incomplete: "Not a signed list: the folder was not compared with it",
    },
    signer: "See who signed it",
    missing: "Missing: only its proof is there",
    missingList: "Missing: documents may have been removed with this list. Ask the sender for the whole folder",
    open: "See the whole result",
  },
  signatures: {
    invalid: "The container’s signature is damaged or forged",
    altered: "The container does not have the files that were signed",
    unchecked: "The container has no signature that can be checked here",
    intact: "The container matches its own signature, which does not show who packed it",
  },
  askAgain: "Documents may have been removed, added or renamed. Ask its sender for it again.",
  useValidator: "Nothing here shows that it is complete. Check it with a signature validator.",
  signer: (subject: string, hash: string): string =>
    `Its certificate names “${subject}”. Anyone can make such a certificate, so compare its digital fingerprint with the agency’s: ${hash}`,
  differences: { missing: "Missing:", added: "Added:", changed: "Changed:" },
  skippedHeading: "Not checked",
  skipReasons: {
    system_file: "A system file or temporary file",
    unused_proof: "A proof that was not needed",
    under_manifest: "Only compared with the signed list",
    container_part: "A part of the signed container itself",
    mail_text: "The email’s text",
    mail_picture: "A picture in the email’s text",
    mail_signature: "The email’s signature",
    not_a_file: "A link or an embedded object. Save it as a file, and check that",
    outside_package: "Outside the package’s folder",
  },
};
