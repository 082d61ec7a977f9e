/**
 * The orders under which the vault itself holds objects (docs/format/custody.md, "The vault's own orders"). Filing and
 * the approval of a disposal are holds, so they are proved like any hold, and every verifier can read them.
 */
import { AttestryError } from "../errors.ts";
import { type CustodyAct, checkCustodyText } from "./custody-event.ts";

interface HasHolds {
  readonly holds: readonly string[];
}

export const caseFilingOrder = (caseId: string): string => `filed in case ${caseId}`;
export const sourceFilingOrder = (sourceId: string): string => `filed with record ${sourceId}`;
/** On a case's own object. */
export const caseClosedOrder = "case closed";

/** The beginning of every approval's order. */
export const disposalApprovalPrefix = "disposal of record ";
/** @param notBefore whole seconds of Unix time */
export const disposalApprovalOrder = (id: string, notBefore: number): string =>
  `${disposalApprovalPrefix}${id} approved, not before ${new Date(notBefore * 1000).toISOString()}`;

/** The purposes of the commands that go through all stored files. Nobody looks at the files, and no outsider gets them. */
export const bulkPurposes = { export: "export of all data", renewal: "renewal of evidence" } as const;
/** The purpose of a browser that reads a recording only to make its thumbnail. Nobody looks at that recording either. */
export const previewPurpose = "making a preview";

const filedPattern = /^filed (in case|with record) ([a-z2-7]{26})$/;
const approvedPattern =
  /^disposal of record ([a-z2-7]{26}) approved, not before (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.000Z)$/;

const isVaultOrder = (order: string): boolean => filedPattern.test(order) || approvedPattern.test(order);

/** What an event means if its order is one of the vault's own. */
export function vaultActionOf(act: CustodyAct): "filed" | "unfiled" | "linked" | "approved" | "stopped" | undefined {
  if ((act.action !== "held" && act.action !== "released") || !isVaultOrder(act.order)) return undefined;
  if (approvedPattern.test(act.order)) return act.action === "held" ? "approved" : "stopped";
  if (act.order.startsWith(sourceFilingOrder(""))) return "linked";
  return act.action === "held" ? "filed" : "unfiled";
}

export const isDisclosureOrder = (order: string): boolean => /^Disclosure [0-9a-f]{20}$/.test(order);

/** The orders that people gave, and open disclosures. */
export const legalHoldsOf = ({ holds }: HasHolds): string[] => holds.filter((order) => !isVaultOrder(order));

/** @throws MALFORMED_REQUEST for an order that only the vault may give */
export function checkHoldOrder(order: string): void {
  checkCustodyText(order, "order");
  if (isDisclosureOrder(order))
    throw new AttestryError("MALFORMED_REQUEST", "A disclosure holds its exhibits until it expires or is withdrawn.");
  if (isVaultOrder(order))
    throw new AttestryError("MALFORMED_REQUEST", "The vault uses this order's name itself. Give the order's number.");
}

/** The ids of the object's cases, or of the record that it was made from. */
export function filedIdsOf({ holds }: HasHolds, relation: "in case" | "with record"): string[] {
  return holds
    .map((order) => filedPattern.exec(order))
    .flatMap((match) => (match?.[1] === relation ? [match[2] as string] : []));
}

interface DisposalApproval {
  readonly order: string;
  /** Whole seconds of Unix time. */
  readonly notBefore: number;
}

export function disposalApprovalOf({ id, holds }: HasHolds & { readonly id: string }): DisposalApproval | undefined {
  const matches = holds.map((hold) => approvedPattern.exec(hold));
  const [order, , time = ""] = matches.find((match) => match?.[1] === id) ?? [];
  return order === undefined ? undefined : { order, notBefore: Date.parse(time) / 1000 };
}
