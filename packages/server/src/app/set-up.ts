/** `@attestry/server/internal/set-up`: what `attestry init` and `attestry service` need to check and set up a folder. */
import { AttestryError } from "@attestry/core";
import { checkJson, type Schema } from "@attestry/core/internal/schema";
import { noticeFileSchema } from "../access/notices/notice-config.ts";
import { agencyFileSchema } from "./agency.ts";

export { findMailProvider } from "../access/notices/mail/mail-providers.ts";
export { loadTemplates } from "../features/registers/store/state/templates.ts";
export { readVaultConfig } from "../features/vault/vault-config.ts";
export { checkNoDemo, checkNoWitness, createDataFolder, dataFolder } from "../platform/folder/data-folder.ts";
export { checkTlsDates, findNameProblem, toTlsOptions } from "../platform/http/tls.ts";
export { listSectionFiles, parseOption } from "../platform/settings/settings-file.ts";
export { formatSettings, type NewSettings } from "../platform/settings/settings-template.ts";
export { findMountPoint, type MountTable, readMountTable } from "../platform/system/mounts.ts";
export { writePrivateFile } from "../platform/system/private-file.ts";
export { checkOutsideDataFolder } from "./backup/check-location.ts";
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
