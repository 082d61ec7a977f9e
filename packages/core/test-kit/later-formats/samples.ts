/** For tests and vectors: a sample of each signed format, as a later version may write it. */
import type { SignedFormat } from "../../src/unknown-feature.ts";
import type { Additions, Outcome, Sample } from "./addition.ts";
import { checkCustodySample } from "./custody-sample.ts";
import * as proofs from "./proof-samples.ts";
import { credentialSample, extractSample, historySample, paperSample } from "./register-samples.ts";
import { rowProofSample, rowSample } from "./row-samples.ts";

/** A format that is added to `signedFormats` or to the specification fails the tests until it has a sample here. */
export const samples: Readonly<Record<SignedFormat, (additions: Additions) => Promise<Sample | Outcome>>> = {
  statement: proofs.statementSample,
  "later statement": proofs.laterStatementSample,
  receipt: proofs.receiptSample,
  "operator statement": proofs.operatorSample,
  "map root": proofs.mapRootSample,
  "key change": proofs.keyChangeSample,
  history: historySample,
  "rule file": (rules) => extractSample({ rules }),
  step: (step) => extractSample({ step }),
  erasure: (erasure) => extractSample({ erasure }),
  "QR code": paperSample,
  credential: credentialSample,
  "recording mark": proofs.markSample,
  "hardware evidence": proofs.evidenceSample,
  "row proof": rowProofSample,
  scan: (scan) => rowSample({ scan }),
  "table description": (table) => rowSample({ table }),
  "custody event": checkCustodySample,
  seal: proofs.sealSample,
};

/** The content types and JSON formats that `core` names. One that is added fails a test until it is listed here. */
export const formatsByIdentifier: Readonly<Record<string, SignedFormat | `none: ${string}`>> = {
  "application/vnd.attestry-map-root": "map root",
  "application/vnd.attestry.custody+cbor": "custody event",
  "application/vnd.attestry.guard-scan+json": "scan",
  "application/vnd.attestry.key-change+cbor": "key change",
  "application/vnd.attestry.mark+cbor": "recording mark",
  "application/vnd.attestry.operator+cbor": "operator statement",
  "application/vnd.attestry.register-erasure+cbor": "erasure",
  "application/vnd.attestry.register-rules+json": "rule file",
  "application/vnd.attestry.register-step+cbor": "step",
  "attestry-guard-scan/1": "scan",
  "attestry-guard-table/1": "table description",
  "attestry-row/1": "row proof",
  "application/vnd.attestry.paper": "QR code",
  "attestry-track/1": "none: nobody signs it, and another number is incomplete (track.md)",
  "attestry-track/2": "none: as for version 1",
  "attestry-track/3": "none: as for version 1",
  "attestry-guard-report/1": "none: a verdict rests only on its hash",
  "application/vnd.attestry.succession+json": "none: a verifier does not read its content",
  "application/vnd.attestry.register-outdated": "none: a verifier reads only its statement (standing.md)",
  "application/vnd.attestry": "none: the prefix of the notary's types",
  "text/vnd.attestry.manifest": "none: a manifest of another form is incomplete (manifest.md)",
};
