/** Where `attestry init --for` takes the settings for notices from, if not from its questions about mail. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { findMailProvider, type NoticeSection, readNoticeSection } from "@attestry/server/internal/set-up";
import { flagOf } from "../option-table.ts";
import { type CliValues, memberOptions } from "./init-questions.ts";

/** Azure's folder keeps the section in this file, which later runs read. */
export const noticesFileName = "notices.yaml";

const mailOptions: readonly string[] = Object.keys(memberOptions).filter((name) => name.startsWith("mail"));

export interface DeploymentNotices extends NoticeSection {
  /** What to keep for later runs, if the section came from outside the folder. */
  readonly textToKeep?: string | undefined;
}

/** @throws USAGE, USAGE_FILE */
export function findNotices(
  { for: target, notices: givenPath }: { readonly for: "azure" | "kubernetes"; readonly notices?: string },
  out: string,
  cliValues: CliValues,
): DeploymentNotices | undefined {
  const keptPath = join(out, noticesFileName);
  if (givenPath === undefined && !existsSync(keptPath)) return undefined;
  const path = givenPath ?? keptPath;
  const mailOption = mailOptions.find((name) => cliValues[name] !== undefined);
  if (mailOption !== undefined)
    throw new AttestryError(
      "USAGE",
      `${path} has the settings for notices, so ${flagOf(mailOption)} does not apply. Edit that file instead.`,
    );
  if (target === "kubernetes") return readNoticeSection(path);
  // The section's webhook is left out, because Azure's template has its own parameter for it, alertWebhook.
  const section = readNoticeSection(path, { omitsWebhook: true });
  return { ...section, ...(givenPath !== undefined && { textToKeep: readNoticeSection(path).text }) };
}

/** A warning if the answers sign in with a password where that is turned off by default. */
export function findPasswordWarning({ mailServer, mailUser }: CliValues): string | undefined {
  if (mailUser === undefined || !findMailProvider(new URL(String(mailServer)).hostname).oauth) return undefined;
  return "Microsoft 365 does not accept a password unless your tenant still allows it. For OAuth, use --notices FILE (docs/reference/operations.md#on-azure-or-kubernetes).";
}
