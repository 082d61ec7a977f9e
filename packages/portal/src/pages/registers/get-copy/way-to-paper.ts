/** How a member of the public gets a register's paper, and what it costs. */
import {
  type Fee,
  hasCounter,
  hasPublicCopies,
  listApplicableFees,
  type Profile,
} from "@attestry/core/internal/register";
import { isPublicRegister, type Rules } from "@attestry/core/register";

/**
 * `search`: anybody finds the record, and downloads the paper. `download`: the record's parties do. `order`: they do,
 * once the office has approved. `office`: only staff issue it.
 */
export type WayToPaper = "search" | "download" | "order" | "office";

/** @param isStaffed whether anybody can decide an application */
export function wayToPaperOf(rules: Rules, profile: Profile | undefined, isStaffed: boolean): WayToPaper {
  if (hasCounter(profile)) return hasPublicCopies(rules) ? "search" : "office";
  const certificates = Object.values(rules.certificates).filter((certificate) => certificate.for !== "staff");
  const ready = certificates.filter(({ steps }) => steps.length === 0);
  if (ready.some((certificate) => certificate.for === "anybody")) return "search";
  if (ready.length > 0) return "download";
  const isForParties = (step: string): boolean =>
    rules.steps[step]?.needs.flat().some((need) => !Object.hasOwn(rules.officials, need)) === true;
  if (isStaffed && certificates.some(({ steps }) => steps.some(isForParties))) return "order";
  return isPublicRegister(rules) && certificates.length === 0 ? "download" : "office";
}

/** The fixed fees that the profile lists for a certificate, or for ordering one. @param day like 2026-12-31 */
export function listPaperFees({ certificates }: Rules, profile: Profile | undefined, day: string): Fee[] {
  const fees = profile?.fees;
  if (fees === undefined) return [];
  const services = Object.entries(certificates).flatMap(([kind, { steps }]) => [kind, ...steps]);
  const applicable = new Set(services.flatMap((serviceName) => listApplicableFees(fees, { serviceName, day })));
  return [...applicable].filter(({ amount, per }) => amount > 0 && per === undefined);
}
