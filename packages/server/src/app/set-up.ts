/** `@attestry/server/internal/set-up`: what `attestry init` and `attestry service` need to check and set up a folder. */
import { AttestryError } from "@attestry/core";
import { checkJson, type Schema } from "@attestry/core/internal/schema";
import { noticeFileSchema } from "@attestry/notary/internal/notices";
import { agencyFileSchema } from "./agency.ts";

export { findMailProvider } from "@attestry/notary/internal/notices";
export { checkNoDemo, checkNoWitness, createDataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
export { formatSettings } from "@attestry/platform/internal/settings";
export { listSectionFiles, parseOption } from "@attestry/platform/internal/settings-file";
export { findMountPoint, type MountTable, readMountTable, writePrivateFile } from "@attestry/platform/internal/system";
export { checkTlsDates, findNameProblem, toTlsOptions } from "@attestry/platform/internal/tls";
export { loadTemplates } from "@attestry/registers/internal/store";
export { readVaultConfig } from "@attestry/vault/internal/vault";
export { checkOutsideDataFolder, isOnOwnDisk } from "./backup/check-location.ts";
export { checkSharesMounted, describeMissingShare } from "./backup/missing-share.ts";
export { tryBucket } from "./backup/repository/try-bucket.ts";
export { describeLockWarning } from "./checks/codes/backup-lock-codes.ts";
export { type NoticeSection, readNoticeSection } from "./notice-section.ts";
export { parseRegisters, parseTimeZone } from "./office.ts";

const sampleMail = { server: "smtp://example.gov", from: "a@example.gov", to: "a@example.gov" };

/** Checks one member of the agency's or the mail's settings. @throws USAGE, which names the option */
export function checkSetting(option: string, member: "name" | keyof typeof sampleMail, text: string): void {
  const value: object = member === "name" ? { name: text } : { mail: { ...sampleMail, [member]: text } };
  const schema: Schema<unknown> = member === "name" ? agencyFileSchema : noticeFileSchema;
  checkJson(value, schema, (_, problem) => new AttestryError("USAGE", `${option}: ${problem}.`));
}
