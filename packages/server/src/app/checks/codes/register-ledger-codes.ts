/** The codes of the check of registers' ledgers. */

import { afterHalfAnHour, type CodeDefinition, fail, pass, unknown, warn } from "@attestry/notary/internal/feature";
import type { LedgerCondition } from "@attestry/registers/internal/registers";

export type RegisterLedgerCode = `register-ledger-${LedgerCondition["code"]}`;

export const registerLedgerCodes: Readonly<Record<RegisterLedgerCode, CodeDefinition>> = {
  "register-ledger-working": pass(({ about }) => `The ledger of the register "${about}" answers, and has its rules.`),
  "register-ledger-degraded": warn(
    "a node of a register's ledger cannot be used",
    ({ about, problem }) => [
      `The ledger of the register "${about}" answers, but not all of its nodes are working. ${problem}`,
      "Start the node, or tell the member that runs it.",
    ],
    afterHalfAnHour, // a node's daily backup stops it for up to 20 minutes
  ),
  "register-ledger-unconnected": fail("a register is not connected to its ledger", ({ about }) => [
    `The register "${about}" has not been connected to its ledger since the server started. Changes to the register wait, and no extracts are issued.`,
    "Check the ledger's nodes, and the setting ledger or network. The server's log has the reason.",
  ]),
  "register-ledger-unreachable": fail("a register's ledger does not answer", ({ about, problem }) => [
    `The ledger of the register "${about}" does not answer. Changes to the register wait, and no extracts are issued. ${problem}`,
    "Start a node. See docs/trust/networks.md#when-a-node-is-down.",
  ]),
  "register-ledger-stalled": fail(
    "a register's ledger makes no blocks",
    ({ about, problem }) => [
      `The ledger of the register "${about}" answers, but has stopped. Changes to the register wait, even a court's freeze. ${problem}`,
      "Ask the members to start their nodes. See docs/trust/networks.md#when-a-node-is-down.",
    ],
    afterHalfAnHour, // a small network pauses for a node's daily backup
  ),
  "register-ledger-unapproved": unknown(({ about }) => [
    `The ledger of the register "${about}" answers, but its members have yet to approve the rules.`,
  ]),
  "register-ledger-other-rules": fail("a register's ledger has other rules", ({ about, problem }) => [
    `The ledger of the register "${about}" has other rules or officers than the server. ${problem}`,
    "Ask the ledger's members what they have approved, and whether the server or the ledger was restored. See docs/reference/ledgers-reference.md#change-rules-or-officers.",
  ]),
};
