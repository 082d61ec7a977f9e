/** The part of a court's register that needs its documents: certified copies. */

import { AttestryError } from "@attestry/core";
import type { DocumentVault } from "../../applications/application-documents.ts";
import { createPdfWorker } from "../../counter/pdf-worker.ts";
import type { PaperNotary } from "../../counter/render-paper.ts";
import type { Shown, Viewer } from "../../model/viewer.ts";
import type { RegisterContext } from "../../store/state/register-context.ts";
import { createRegisterView } from "../../views/register-view.ts";
import { issueOrderCopy, type OrderCopyRequest } from "./issue-order-copy.ts";

export interface Court {
  /** @throws POLICY_FORBIDDEN unless the viewer may see whole records; as `issueOrderCopy` */
  issueCopy(request: OrderCopyRequest, viewer: Viewer): Promise<Shown<Uint8Array>>;
  close(): Promise<void>;
}

/** @param vault undefined if the notary stores no documents */
export function createCourt(context: RegisterContext, notary: PaperNotary, vault: DocumentVault | undefined): Court {
  const pdfWorker = createPdfWorker(32);
  return {
    issueCopy: async (request, viewer) =>
      createRegisterView(context, request.register, viewer).readWholeRecords(async () => {
        if (vault === undefined) throw new AttestryError("NOT_FOUND", "This notary stores no documents.");
        return issueOrderCopy({ context, notary, vault, pdfWorker }, request);
      }),
    close: () => pdfWorker.close(),
  };
}
