/**
 * The applications that were lodged in this tab. Anybody can name another person as the applicant, so until that
 * person has signed, only their tab knows that an application is theirs.
 */
import type { ApplicationSummary } from "@attestry/core/client";
import type { RegisterParty } from "@attestry/core/register";
import { readTabSecret, writeTabSecret } from "../../tab-secrets.ts";

/** With its time, since a restored notary may give the number out again. */
interface LodgedApplication extends Pick<ApplicationSummary, "application" | "lodgedAt"> {
  readonly register: string;
  readonly applicant: RegisterParty;
}

export const listLodged = (): LodgedApplication[] => JSON.parse(readTabSecret("attestry.lodged") ?? "[]");

const listOthers = ({ register, application }: LodgedApplication): LodgedApplication[] =>
  listLodged().filter((other) => other.register !== register || other.application !== application);

export function rememberLodged(lodged: LodgedApplication): void {
  writeTabSecret("attestry.lodged", JSON.stringify([...listOthers(lodged), lodged]));
}

export function forgetLodged(lodged: LodgedApplication): void {
  writeTabSecret("attestry.lodged", JSON.stringify(listOthers(lodged)));
}
