/** What a run needs to sign and register files: the server and the issuer. */
import type { NotaryClient } from "@attestry/core/client";
import type { StatementContext } from "./sign-file.ts";

export interface IssuerConnection extends StatementContext {
  readonly notary: NotaryClient;
}
