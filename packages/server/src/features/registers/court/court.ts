/** The parts of a court's register that need its documents: certified copies, and expunging. */
import { AttestryError } from "@attestry/core";
import type { Logger } from "pino";
import type { DocumentVault } from "../applications/application-documents.ts";
import { createPdfWorker } from "../counter/pdf-worker.ts";
import type { PaperNotary } from "../counter/render-paper.ts";
import type { RecordChanges } from "../counter/scan-memory.ts";
import type { Viewer } from "../records/audience/viewer.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { createRegisterView, type Shown } from "../views/register-view.ts";
import { type ErasingVault, startExpunger } from "./expunge.ts";
import { issueOrderCopy, type OrderCopyRequest } from "./issue-order-copy.ts";

export type CourtVault = DocumentVault & ErasingVault;

export interface Court {
  /** @throws POLICY_FORBIDDEN unless the viewer may see whole records; as `issueOrderCopy` */
  issueCopy(request: OrderCopyRequest, viewer: Viewer): Promise<Shown<Uint8Array>>;
  close(): Promise<void>;
}

interface CourtDeps {
  readonly notary: PaperNotary;
  /** Undefined if the notary stores no documents. */
  readonly vault: CourtVault | undefined;
  readonly subscribe: RecordChanges["subscribe"];
  readonly logger: Logger;
}

export function createCourt(context: RegisterContext, { notary, vault, subscribe, logger }: CourtDeps): Court {
  const pdfWorker = createPdfWorker(32);
  const expunger = startExpunger(context, vault, logger);
  subscribe(expunger.onRecordChanged);
  return {
    issueCopy: async (request, viewer) =>
      createRegisterView(context, request.register, viewer).readWholeRecords(async () => {
        if (vault === undefined) throw new AttestryError("NOT_FOUND", "This notary stores no documents.");
        return issueOrderCopy({ context, notary, vault, pdfWorker }, request);
      }),
    close: async () => void (await Promise.all([expunger.close(), pdfWorker.close()])),
  };
}
