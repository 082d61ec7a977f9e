/** The questions of `attestry init`, and the settings that follow from the answers. Nothing is written here. */
import { accessSync, constants, existsSync } from "node:fs";
import { dirname, isAbsolute, join, resolve, sep } from "node:path";
import { AttestryError } from "@attestry/core";
import type { SettingValue } from "@attestry/platform/internal/settings-file";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { passkeyAddress } from "@attestry/server";
import * as setUp from "@attestry/server/internal/set-up";
import { withFileErrors } from "../file-errors.ts";
import { flagOf } from "../option-table.ts";
import { isPfx } from "../serve/read-tls.ts";
import { readBytes, serverUrl } from "../settings/cli-settings.ts";
import { isInside } from "../settings/is-inside.ts";
import { checkUnitPath, outputPathSettings, resolveDedicatedFolder } from "../settings/service-folders.ts";
import type { Prompt } from "../terminal/prompts.ts";

/** The options that were given, by the names of settings or of `memberOptions`. */
export type CliValues = Readonly<Record<string, SettingValue | undefined>>;

/** The options that set a member of a section. */
export const memberOptions: Readonly<Record<string, string>> = {
  name: "agency.name",
  mailServer: "notices.mail.server",
  mailFrom: "notices.mail.from",
  mailTo: "notices.mail.to",
  mailUser: "notices.mail.user",
  mailPasswordFile: "notices.mail.passwordFile",
};

/** Checks an option or an answer, and returns it as it is to be written. @throws USAGE, USAGE_FILE */
export function parseAnswer(name: string, value: SettingValue, data: string): SettingValue {
  if (typeof value !== "string") return setUp.parseOption(name, value);
  if (/[\p{Cc}\u2028\u2029]/u.test(value)) throw new AttestryError("USAGE", `${flagOf(name)} takes one line of text.`);
  const text = value.trim().replace(/^"(.*)"$/, "$1"); // Windows' "Copy as path" adds the quotes
  const checkMember = (kind: Parameters<typeof setUp.checkSetting>[1], memberText = text): string => {
    setUp.checkSetting(flagOf(name), kind, memberText);
    return memberText;
  };
  switch (name) {
    case "name":
      return checkMember("name");
    case "mailServer":
      return checkMember("server", text.includes("://") ? text : `${/:465$/.test(text) ? "smtps" : "smtp"}://${text}`);
    case "mailFrom":
      return checkMember("from");
    case "mailTo":
      return checkMember("to");
    case "mailUser":
      return text;
    case "mailPasswordFile":
      readBytes(text);
      return resolve(text);
    case "publicUrl":
      return parseAddress(text);
    case "timeZone":
      return setUp.parseTimeZone(text);
    case "registers":
      return setUp.parseRegisters(text.toLowerCase().split(/[\s,]+/)).join(", ") || "none";
    case "backupTo":
    case "backupKeys":
      setUp.checkOutsideDataFolder(text, data);
      if (!text.includes("://")) checkWritable(resolve(text));
  }
  return setUp.parseOption(name, text);
}

/** What `attestry service install` would refuse must not get onto the recovery sheet. */
function checkServiceMayUse(name: string, answer: string, data: string): void {
  if (settingsByName.get(name)?.path !== "whole" || !isAbsolute(answer) || isInside(data, answer)) return;
  if (outputPathSettings.includes(name)) resolveDedicatedFolder(name, answer);
  else checkUnitPath(answer);
}

/** Checks a folder, or the one in which it would be created. */
function checkWritable(folder: string): void {
  let path = folder;
  while (!existsSync(path) && dirname(path) !== path) path = dirname(path);
  withFileErrors(path, "written", () => accessSync(`${path}${sep}`, constants.W_OK));
}

function parseYesOrNo(answer: string): boolean {
  if (!/^(y|yes|n|no|none)$/i.test(answer)) throw new AttestryError("USAGE", "Answer yes or no.");
  return /^y/i.test(answer);
}

function parseAddress(text: string): string {
  const url = serverUrl(text.includes("://") ? text : `https://${text}`);
  const address = passkeyAddress(url);
  if ("problem" in address) throw new AttestryError("USAGE", `--public-url: ${address.problem}`);
  if (url === new URL(url).origin) return url;
  throw new AttestryError("USAGE", `--public-url takes a host without a path, such as ${new URL(url).origin}.`);
}

/**
 * Completes the options with answers, or without `prompt` with the defaults. "none" leaves a setting out.
 * @param isNew false for the folder of a notary that has run: it keeps its registers, and what its JSON files say
 * @param earlier answers that take the place of the defaults
 * @throws USAGE, USAGE_FILE
 */
export async function completeAnswers(
  cliValues: CliValues,
  data: string,
  isNew: boolean,
  prompt?: Prompt,
  earlier: CliValues = {},
): Promise<Record<string, SettingValue>> {
  const answers: Record<string, SettingValue> = {};
  const parse = (name: string, value: SettingValue): SettingValue | undefined => {
    if (value === "none" && name !== "registers") return undefined;
    const answer = parseAnswer(name, value, data);
    checkServiceMayUse(name, String(answer), data);
    return answer;
  };
  const setAnswer = (name: string, value: SettingValue | undefined): void => {
    if (value !== undefined) answers[name] = value;
  };
  for (const [name, value] of Object.entries(cliValues)) if (value !== undefined) setAnswer(name, parse(name, value));
  const askedNames = new Set<string>();
  async function askQuestion(
    name: string,
    firstDefault: string,
    question = settingsByName.get(name)?.question ?? "",
  ): Promise<void> {
    const defaultValue = earlier[name]?.toString() ?? firstDefault;
    askedNames.add(name);
    if (cliValues[name] === undefined)
      setAnswer(
        name,
        parse(name, (await prompt?.(question, defaultValue, (answer) => parse(name, answer))) ?? defaultValue),
      );
  }

  if (!existsSync(join(data, "agency.json"))) await askQuestion("name", "none", "What is your agency called?");
  await askQuestion("publicUrl", "none");
  const isHttps = String(answers["publicUrl"]).startsWith("https:");
  if (prompt && isHttps && (cliValues["tlsCert"] ?? cliValues["tlsPfx"] ?? cliValues["trustProxy"]) === undefined) {
    const text = "Which file has the TLS certificate (.pfx or PEM)? If you have none, Caddy is set up to get one.";
    const check = (answer: string): unknown => answer === "none" || readBytes(String(parse("tlsCert", answer)));
    const file = parse("tlsCert", await prompt(text, "none", check));
    setAnswer(isPfx(String(file)) ? "tlsPfx" : "tlsCert", file);
    if (answers["tlsCert"]) await askQuestion("tlsKey", String(file), "Which file has the certificate's private key?");
  }
  await askQuestion("timeZone", new Intl.DateTimeFormat().resolvedOptions().timeZone.replace(/^Etc\/Unknown$/, "UTC"));
  if (isNew)
    await askQuestion(
      "registers",
      "none",
      `Which registers does your agency keep: ${[...setUp.loadTemplates().keys()].join(", ")}, or none?`,
    );
  await askQuestion("backupTo", `${data}-backups`);
  if (!existsSync(join(data, "notices.json")))
    await askQuestion(
      "mailServer",
      "none",
      "Which mail server sends failure notices? For example, mail.example.gov:587.",
    );
  if (answers["mailServer"] !== undefined) {
    await askQuestion("mailTo", "", "Which email address receives them?");
    await askQuestion("mailFrom", String(answers["mailTo"]), "Which email address sends them?");
    await askQuestion("mailUser", "none", "What is the user name on the mail server?");
  }
  // Only a person's answer turns them on. After an earlier run, the default is what that run chose.
  if (prompt && cliValues["publicTimeStamps"] === undefined) {
    askedNames.add("publicTimeStamps");
    const wasDeclined = Object.keys(earlier).length > 0 && earlier["publicTimeStamps"] !== true;
    const question = settingsByName.get("publicTimeStamps")?.question ?? "";
    if (parseYesOrNo(await prompt(question, wasDeclined ? "no" : "yes", parseYesOrNo)))
      setAnswer("publicTimeStamps", true);
  }
  for (const [name, value] of Object.entries(earlier))
    if (value !== undefined && cliValues[name] === undefined && !askedNames.has(name) && !(name in memberOptions))
      setAnswer(name, parse(name, value));
  const checkRequires = (required: string, names: readonly string[]): void => {
    const name = names.find((candidate) => answers[candidate] !== undefined && answers[required] === undefined);
    if (name !== undefined) throw new AttestryError("USAGE", `${flagOf(name)} requires ${flagOf(required)}.`);
  };
  checkRequires("mailServer", ["mailTo", "mailFrom", "mailUser"]);
  for (const required of ["mailTo", "mailFrom"]) checkRequires(required, ["mailServer"]);
  checkRequires("mailUser", ["mailPasswordFile"]);
  return answers;
}

/** The settings that nobody is asked for, since the answers decide them. */
export function deriveSettings(
  answers: Readonly<Record<string, SettingValue>>,
  isNew: boolean,
): Record<string, SettingValue> {
  const url = URL.parse(String(answers["publicUrl"]));
  const hasCertificate = (answers["tlsCert"] ?? answers["tlsPfx"]) !== undefined;
  return {
    ...(hasCertificate && { host: "0.0.0.0", port: url?.port || "443" }),
    ...(!hasCertificate && url?.protocol === "https:" && { trustProxy: "127.0.0.1" }),
    ...(!hasCertificate && url?.port === "8080" && { port: "8081" }), // Caddy listens there
    ...(url?.protocol === "http:" && { port: url.port || "80" }),
    // A log that is set up again at the same address must not have the name of the first one.
    ...(isNew && url !== null && { origin: `${url.hostname}/${crypto.randomUUID().slice(0, 8)}` }),
    ...(answers["backupTo"] !== undefined && { backupKeep: "168" }),
  };
}
