/** The API's form of a wait for a ledger's other members. */

import { defineResource } from "@attestry/platform/internal/http";
import { Type } from "typebox";

export const ledgerWaitSchema = defineResource(
  "LedgerWait",
  "The members of a register's ledger that have yet to approve its rules and officers",
  {
    members: Type.Array(Type.String({ description: "A name, or else an account" })),
    needed: Type.Integer({ description: "How many of them must approve" }),
    command: Type.String({ description: "What each of them runs" }),
    message: Type.String({ description: "All of that as a sentence, in English" }),
  },
);
