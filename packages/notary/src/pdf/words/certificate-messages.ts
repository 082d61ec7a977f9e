/** The texts that a certificate needs in each language. A missing translation does not compile. */
import type { EndReason } from "@attestry/core/client/judge";

export type CertificateLanguage = "en" | "es";

export interface CertificateMessages {
  readonly title: string;
  readonly entry: (index: number) => string;
  readonly inForce: { readonly heading: string; readonly text: (time: string) => string };
  readonly unconfirmed: { readonly heading: string; readonly text: string };
  readonly incomplete: { readonly heading: string; readonly text: string };
  readonly ended: { readonly headings: Readonly<Record<EndReason | "outdated", string>>; readonly text: string };
  readonly disputed: { readonly heading: string; readonly text: string };
  readonly notKnown: { readonly heading: string; readonly text: string };
  readonly stored: { readonly heading: string; readonly text: string };
  readonly sourceWithdrawn: { readonly heading: string; readonly text: string };
  readonly originalWithdrawn: { readonly heading: string; readonly text: string };
  readonly issuerRevoked: { readonly heading: string; readonly text: (time: string, reason: string) => string };
  readonly revoked: { readonly heading: string; readonly text: LaterStatementText };
  readonly superseded: { readonly heading: string; readonly text: LaterStatementText };
  readonly revokes: { readonly heading: string; readonly text: (reason: string) => string };
  readonly supersedes: { readonly heading: string; readonly text: (reason: string) => string };
  readonly certifies: (agency: string) => string;
  readonly summary: {
    readonly signedBy: string;
    readonly ownSigner: string;
    readonly storedSigner: string;
    readonly unnamedSigner: string;
    readonly byOwnClock: string;
    readonly confirmedBy: (names: string) => string;
  };
  readonly record: {
    readonly heading: string;
    readonly file: string;
    readonly target: string;
    readonly subject: string;
    readonly noSubject: string;
    readonly closedSubject: string;
    readonly hash: string;
    readonly mediaType: string;
    readonly notStated: string;
    readonly explanation: string;
  };
  readonly signer: {
    readonly heading: string;
    readonly issuer: string;
    readonly capacity: string;
    readonly copy: (instrument: string | undefined) => string;
    readonly key: string;
    readonly algorithm: string;
    readonly certificate: string;
    readonly certified: (subject: string, issuer: string, from: string, to: string) => string;
    readonly knownBy: string;
    readonly byCertificate: string;
    readonly byKey: string;
  };
  readonly time: {
    readonly heading: string;
    readonly stated: string;
    readonly statedNote: string;
    readonly registered: string;
    readonly notAfter: string;
    readonly byWitnesses: (names: string) => string;
    readonly byLog: string;
    readonly signedAfter: string;
    readonly byQuotedCheckpoint: (checkpoint: { readonly origin: string; readonly size: number }) => string;
    readonly noLowerBound: string;
  };
  readonly log: {
    readonly heading: string;
    readonly origin: string;
    readonly index: string;
    readonly leafHash: string;
    readonly treeSize: string;
    readonly entries: (count: number) => string;
    readonly rootHash: string;
    readonly signedBy: string;
    readonly signedByLog: string;
    readonly witnesses: string;
    readonly witness: (name: string, time: string) => string;
    readonly noWitness: string;
  };
  readonly anchors: {
    readonly heading: string;
    readonly explanation: string;
    readonly none: string;
    readonly ledger: string;
    /**
     * @param facts What identifies the ledger, with core's field names: a chain and contract, a channel and chaincode,
     * and so on.
     */
    readonly anchor: (facts: Readonly<Record<string, string | number>>, time: string) => string;
    readonly blockHash: (hash: string) => string;
    readonly transaction: (id: string) => string;
    readonly stampedBy: string;
    readonly timeStamp: (authority: string, time: string) => string;
  };
  readonly steps: {
    readonly heading: string;
    readonly list: (links: { readonly proof: string; readonly entry: string }) => readonly string[];
    readonly verifierKey: string;
    readonly receiptKey: string;
  };
  readonly limits: { readonly heading: string; readonly list: (time: string) => readonly string[] };
}

type LaterStatementText = (issuer: string, time: string, entry: number, reason: string) => string;
