/** Who stands behind a document. Nothing here affects the verdict. */
import { parseThumbprintUri } from "../cose/cose-key.ts";
import { type Capacity, capacityOf, voidingOrderOf } from "../statement/capacity.ts";
import type { Statement } from "../statement/statement.ts";
import { namesLookAlike } from "../text/skeleton.ts";
import { findNotaryKeySource, type OperatorKeys } from "./check-authority.ts";
import type { Check, IssuedBy, Report, VouchedBy } from "./verify-report.ts";

/** Undefined unless the signature, the entry and the signer's right to sign it are proven. */
export function issuedByOf(
  statement: Statement,
  { checks, signer, origin }: { checks: readonly Check[]; signer: VouchedBy["signer"]; origin: string | undefined },
  operators: OperatorKeys,
): IssuedBy | undefined {
  const findCheck = (name: Check["name"]): Check | undefined => checks.find((check) => check.name === name);
  const requiredChecks = [
    findCheck("signature"),
    findCheck("issuer"),
    ...checks.filter(({ name }) => name === "authority"),
  ];
  if (origin === undefined || requiredChecks.some((check) => check?.status !== "pass")) return undefined;
  const voidedBy = voidingOrderOf(statement);
  const voidMark = voidedBy !== undefined && { voidedBy };
  if (findCheck("authority")?.facts?.["by"] === "history") return { role: "keeper", ...voidMark, origin };
  const namedKeyList = operators.keyLists.find(({ name }) => name !== undefined);
  const isNotary = findNotaryKeySource(statement, operators) !== undefined;
  const keyHeldFlag = statement.request !== undefined && ({ isKeyHeld: true } as const);
  const capacity = isNotary && { ...capacityFields(capacityOf(statement), statement.subject), ...voidMark };
  const anonymousIssuedBy = { role: isNotary ? "notary" : "issuer", ...keyHeldFlag, ...capacity, origin } as const;
  if (signer === "nobody") return anonymousIssuedBy;
  if (isNotary)
    return namedKeyList?.name === undefined
      ? anonymousIssuedBy
      : { ...anonymousIssuedBy, name: namedKeyList.name, namedBy: namedKeyList.by };
  const name = statement.issuer;
  const imitatesAgency =
    signer !== "trust_file" && namedKeyList?.name !== undefined && namesLookAlike(name, namedKeyList.name);
  if (imitatesAgency || parseThumbprintUri(name) !== undefined) return anonymousIssuedBy;
  if (signer === "log") return { ...anonymousIssuedBy, name, namedBy: "log" };
  return {
    ...anonymousIssuedBy,
    name,
    namedBy: findCheck("issuer")?.facts?.["by"] === "key" ? "trust_file" : "certificate",
  };
}

function capacityFields(capacity: Capacity, subject: string): Pick<IssuedBy, "capacity" | "instrument"> {
  if (capacity === "author") return {};
  const instrument = capacity === "copy" ? /^register:[^/]+\/(.+)$/.exec(subject)?.[1] : undefined;
  return { capacity, ...(instrument !== undefined && { instrument }) };
}

/** The report with the capacity that the content shows, for a statement that does not say it. */
export function withCapacity(report: Report, capacity: Capacity): Report {
  if (report.issuedBy === undefined || report.statement === undefined) return report;
  const { capacity: _, ...signer } = report.issuedBy;
  const issuedBy = { ...signer, ...capacityFields(capacity, report.statement.subject) };
  const summary = report.summary.replace(describeIssuer(report.issuedBy), () => describeIssuer(issuedBy));
  return { ...report, issuedBy, summary };
}

/** The first line of a verdict, such as "Issued by Kent County". Only the notary issues; everybody else signs. */
export function describeIssuer({ role, name, origin, isKeyHeld, capacity, instrument }: IssuedBy): string {
  if (role === "keeper") return "Issued by the register's keeper, as its history shows";
  const agency = name ?? `the notary ${origin}`;
  if (capacity === "unknown")
    return `Signed by ${agency}, as its author or as the maker of a copy: the file shows which`;
  if (capacity === "copy") {
    const owner = name ?? `The notary ${origin}`;
    // A copy without a number may be a court's copy of its own order.
    if (instrument === undefined) return `${owner}'s copy of a document that was filed with it`;
    return `${owner}'s copy of instrument ${instrument}. ${owner} did not write it`;
  }
  if (role === "notary") return `Issued by ${agency}`;
  // An issuer's name is quoted, so that it cannot continue the sentence.
  return `Signed by ${isKeyHeld ? "the notary for " : ""}${name === undefined ? "a signer known only by a key" : JSON.stringify(name)}`;
}
