/** `DIR/notices.json`: the mail server, and where the people on duty are reached (docs/notices.md). */
import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core";
import { isLoopback } from "../system/loopback.ts";
import { readSecretFile } from "../system/private-file.ts";

export interface MailConfig {
  readonly host: string;
  readonly port: number;
  /** True: TLS from the first byte (RFC 8314). False: STARTTLS (RFC 3207), which the server must offer. */
  readonly isImplicitTls: boolean;
  readonly from: string;
  /** The mail addresses of the people on duty. */
  readonly to: readonly string[];
  /** Whether people may ask for the registers' alerts by mail. */
  readonly sendsAlerts?: boolean;
  readonly login?: { readonly user: string; readonly password: string };
  /** The certificate authorities (PEM) to trust for the mail server, in place of the default ones. */
  readonly ca?: string;
}

export interface NoticeConfig {
  readonly mail?: MailConfig;
  readonly webhook?: URL;
}

/**
 * Whether the text is one bare address. Display names, comments and lists are refused, so that it means the same in
 * every header.
 */
export function isMailAddress(text: unknown): text is string {
  return typeof text === "string" && /^[\w.!#$%&'*+/=?^`{|}~-]{1,64}@[a-z\d]([a-z\d.-]{0,251}[a-z\d])?$/i.test(text);
}

/**
 * Returns an empty configuration if the file does not exist. Errors never quote a value from the file.
 * @throws USAGE, USAGE_FILE
 */
export async function readNoticeConfig(path: string): Promise<NoticeConfig> {
  if (!existsSync(path)) return {};
  const { mail, webhook } = membersOf(parseJson(path), ["mail", "webhook"], path);
  return {
    ...(mail !== undefined && { mail: await parseMail(mail, path) }),
    ...(webhook !== undefined && { webhook: parseWebhook(webhook, path) }),
  };
}

const wrong = (path: string, what: string): AttestryError =>
  new AttestryError("USAGE", `${path}: ${what} See docs/notices.md.`);

function readText(path: string): string {
  try {
    return decodeSavedText(readFileSync(path), "replace");
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${path} cannot be read. Check its name and permissions.`, { cause });
  }
}

function parseJson(path: string): unknown {
  const text = readText(path);
  try {
    return JSON.parse(text);
  } catch {
    throw wrong(path, "This is not JSON."); // the parser's message quotes the file
  }
}

function membersOf(value: unknown, known: readonly string[], path: string): Record<string, unknown> {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  const unknown = isObject ? Object.keys(value).find((name) => !known.includes(name)) : undefined;
  if (isObject && unknown === undefined) return value as Record<string, unknown>;
  const fault = unknown === undefined ? "An object is expected" : `"${unknown}" is unknown`;
  throw wrong(path, `${fault}. The members here are ${known.join(", ")}.`);
}

async function parseMail(value: unknown, path: string): Promise<MailConfig> {
  const known = ["server", "from", "to", "user", "passwordFile", "caFile", "alerts"];
  const { server, from, to, user, passwordFile, caFile, alerts = false } = membersOf(value, known, path);
  if (typeof alerts !== "boolean") throw wrong(path, '"alerts" must be true or false.');
  const recipients: unknown[] = [to].flat();
  if (!isMailAddress(from)) throw wrong(path, '"from" must be an address such as "notary@example.gov".');
  if (recipients.length === 0 || !recipients.every(isMailAddress))
    throw wrong(path, '"to" must be a list of addresses such as ["duty@example.gov"].');
  const fileOf = (name: string, file: unknown): string => {
    if (typeof file !== "string") throw wrong(path, `"${name}" must be the name of a file.`);
    return resolve(dirname(path), file);
  };
  const mail = {
    ...parseServer(server, path),
    from,
    to: recipients,
    ...(alerts && { sendsAlerts: true }),
    ...(caFile !== undefined && { ca: readText(fileOf("caFile", caFile)) }),
  };
  if (user === undefined && passwordFile === undefined) return mail;
  if (typeof user !== "string") throw wrong(path, '"passwordFile" needs a "user".');
  const password = await readSecretFile(fileOf("passwordFile", passwordFile)).catch((cause: Error) => {
    throw new AttestryError("USAGE_FILE", cause.message, { cause });
  });
  return { ...mail, login: { user, password } };
}

function parseServer(value: unknown, path: string): Pick<MailConfig, "host" | "port" | "isImplicitTls"> {
  const url = typeof value === "string" ? URL.parse(value) : null;
  if (url === null || !/^smtps?:\/\/[^@/?#]+\/?$/.test(url.href))
    throw wrong(path, '"server" must be like "smtp://mail.example.gov:587" or "smtps://…", without a password.');
  const isImplicitTls = url.protocol === "smtps:";
  return { host: hostOf(url), port: Number(url.port || (isImplicitTls ? 465 : 587)), isImplicitTls };
}

function parseWebhook(value: unknown, path: string): URL {
  const url = typeof value === "string" ? URL.parse(value) : null;
  const isPrivate = url?.protocol === "https:" || (url?.protocol === "http:" && isLoopback(hostOf(url)));
  if (url !== null && isPrivate && url.username + url.password === "") return url;
  throw wrong(path, '"webhook" must be like "https://chat.example.gov/hooks/…", without a user name or password.');
}

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, "");
