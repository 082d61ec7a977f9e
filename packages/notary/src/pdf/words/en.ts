/** The texts of a certificate in English. */
import type { CertificateMessages } from "./certificate-messages.ts";

export const en: CertificateMessages = {
  title: "Certificate of Registration",
  entry: (index) => `Registration ${index}`,
  inForce: {
    heading: "In force",
    text: (time) =>
      `On ${time} its signer had not replaced or revoked it. The QR code shows whether that is still so. A file that was made from an earlier record falls with that record, which only checking the file shows.`,
  },
  unconfirmed: {
    heading: "May have been revoked or replaced",
    text: "This office may lack later registrations, so it cannot tell whether one replaces or revokes this one. Ask the signer.",
  },
  incomplete: {
    heading: "Cannot tell yet",
    text: "Nothing is wrong so far, but the proof of this registration is not complete. The QR code shows what is missing.",
  },
  ended: {
    headings: {
      revoked: "Revoked",
      replaced: "Replaced",
      outdated: "Out of date",
      expired: "Expired",
      void: "Void",
      released: "Released",
      vacated: "Vacated",
      suspended: "Suspended",
      closed: "Closed",
    },
    text: "This paper is genuine, but it is not in force. The QR code shows more.",
  },
  disputed: {
    heading: "Disputed",
    text: "The document is on record, but another signer has withdrawn it. The QR code shows more.",
  },
  notKnown: {
    heading: "Not known to be in force",
    text: "This paper is genuine, but this certificate cannot say whether it holds today. Ask the agency.",
  },
  stored: { heading: "Stored, not certified", text: "This shows only that the file is unchanged since it was stored." },
  sourceWithdrawn: {
    heading: "Its original is no longer in force",
    text: "This is a copy of a certified document that was revoked or replaced, or whose signer is no longer accepted. The QR code shows which.",
  },
  originalWithdrawn: {
    heading: "Its original is no longer in force",
    text: "This is a redacted copy of a record that was revoked or replaced, or whose signer is no longer accepted. Checking the file with its proof shows which.",
  },
  issuerRevoked: {
    heading: "Signer no longer accepted",
    text: (time, reason) =>
      `This office has not accepted this signer since ${time}, and the record was registered after that. Reason given: “${reason}”`,
  },
  revoked: {
    heading: "Revoked",
    text: (issuer, time, entry, reason) =>
      `${issuer} revoked it on ${time}, in registration ${entry}. Reason given: “${reason}”`,
  },
  superseded: {
    heading: "Replaced",
    text: (issuer, time, entry, reason) =>
      `${issuer} replaced it on ${time}, by registration ${entry}. Reason given: “${reason}”`,
  },
  revokes: { heading: "This registration revokes an earlier one", text: (reason) => `Reason given: “${reason}”` },
  supersedes: { heading: "This registration replaces an earlier one", text: (reason) => `Reason given: “${reason}”` },
  certifies: (agency) =>
    `${agency} certifies that its records hold this registration, as described above. The technical details at the end identify the file exactly.`,
  summary: {
    signedBy: "Signed by",
    ownSigner: "This office’s records system",
    storedSigner: "This office’s system, which only stored it",
    unnamedSigner: "A signer without a name on file",
    byOwnClock: "by this office’s own clock",
    confirmedBy: (names) => `confirmed by ${names}`,
  },
  record: {
    heading: "The record",
    file: "The file",
    target: "Leaf hash of the earlier registration",
    subject: "Record number",
    noSubject: "None was given",
    closedSubject: "Not shown, since the record is not public",
    hash: "SHA-256 hash",
    mediaType: "Media type",
    notStated: "Not stated",
    explanation: "A file with this hash is the record, bit for bit. A file with any other hash is not.",
  },
  signer: {
    heading: "Who signed",
    issuer: "Issuer",
    capacity: "Signed as",
    copy: (instrument) =>
      `The maker of a copy of ${instrument === undefined ? "a document that was filed with it" : `instrument ${instrument}. It did not write the content`}.`,
    key: "Signing key",
    algorithm: "Algorithm",
    certificate: "Certificate",
    certified: (subject, issuer, from, to) => `${subject}. Issued by ${issuer}. Valid from ${from} to ${to}.`,
    knownBy: "Known by",
    byCertificate: "The certificate, which leads to an authority that is enrolled at the log",
    byKey: "The key, which is enrolled at the log; only the log says whose it is",
  },
  time: {
    heading: "When",
    stated: "Stated by the issuer",
    statedNote: "by the issuer's own clock: a claim, not a proof",
    registered: "Registered",
    notAfter: "Existed no later than",
    byWitnesses: (names) => `cosigned by ${names}, which do not depend on the log`,
    byLog: "by the log's own clock; the proof has no witness's time",
    signedAfter: "Signed no earlier than",
    byQuotedCheckpoint: ({ origin, size }) =>
      `it quotes the hash of the log ${origin} at ${size} ${size === 1 ? "registration" : "registrations"}, which nobody could know before; by that log's clock`,
    noLowerBound: "Not proven: it may have been signed long before.",
  },
  log: {
    heading: "Position in the log",
    origin: "Log",
    index: "Registration",
    leafHash: "Leaf hash",
    treeSize: "Tree size",
    entries: (count) => (count === 1 ? "1 registration" : `${count.toLocaleString("en-US")} registrations`),
    rootHash: "Root hash",
    signedBy: "Checkpoint signed by",
    signedByLog: "The log, with Ed25519 and with ML-DSA-44",
    witnesses: "Cosigned by",
    witness: (name, time) => `${name}, ${time}`,
    noWitness: "No witness so far",
  },
  anchors: {
    heading: "Anchors and time stamps",
    explanation:
      "Each is evidence from outside the log that the log held this registration by then. It is listed as found; whether to trust a ledger or an authority is for the reader to decide.",
    none: "None covers this registration yet.",
    ledger: "Ledger",
    anchor: ({ chainId, contract, channel, chaincode, block, orderers, orderer, endorsers, notary }, time) => {
      if (notary !== undefined) return `Corda, notary ${notary}, no later than ${time}`;
      if (channel === undefined) return `Chain ${chainId}, contract ${contract}, block ${block} of ${time}`;
      const orderersText = orderers === undefined ? `one orderer, of ${orderer}` : `the orderers of ${orderers}`;
      const signersText = `Signed by ${orderersText}, and by the peers of ${endorsers}`;
      return `Channel ${channel}, chaincode ${chaincode}, block ${block} of ${time}. ${signersText}`;
    },
    blockHash: (hash) => `Block hash ${hash}`,
    transaction: (id) => `Transaction ${id}`,
    stampedBy: "Time stamp",
    timeStamp: (authority, time) => `${time}, by ${authority} (RFC 3161)`,
  },
  steps: {
    heading: "How to check it yourself",
    list: ({ proof, entry }) => [
      `Get the record's file, unchanged, and its proof file. The proof file comes from whoever keeps the record, or from ${proof}`,
      "Compute the file's SHA-256 hash with any program and compare it with the hash above.",
      `Open ${entry} and drop the file there. The browser checks the whole proof; the file does not leave your computer.`,
      "Or check offline: attestry verify FILE --offline. Other programs can check it too: the proof is a SCITT transparent statement (RFC 9943) with a COSE receipt (RFC 9942) and a C2SP checkpoint.",
      "Compare the log's keys below with those that the agency publishes elsewhere.",
    ],
    verifierKey: "Checkpoint key",
    receiptKey: "Receipt key",
  },
  limits: {
    heading: "What this certificate does not show",
    list: (time) => [
      "It does not show that the record's content is true, or that the signer had the right to make it.",
      "It does not show the file's content. Keep the file itself.",
      `It is as of ${time}. The record may be replaced or revoked later.`,
      "It describes a proof file. If the two ever differ, the proof file is right.",
      "It is not the certification by a qualified person that Federal Rules of Evidence 902(13) and 902(14) require; such a person may base one on the technical details.",
    ],
  },
};
