/**
 * `notices` in the settings, or `DIR/notices.json`: the mail server, and where the people on duty are reached
 * (docs/operate/operate.md).
 */

import { dirname, resolve } from "node:path";
import { exactObject, type Schema, textMatching, v, withParser } from "@attestry/core/internal/schema";
import { startOfDay } from "@attestry/core/internal/time-zone";
import { readSettingsSection } from "@attestry/platform/internal/settings-file";
import { isLoopback } from "@attestry/platform/internal/system";
import type { MailConfig, MailLimits, OauthLogin } from "./mail/mail-config.ts";
import { findMailProvider } from "./mail/mail-providers.ts";
import { readMailFiles } from "./mail/smtp-client.ts";

export type NoticeChannel = "mail" | "webhook";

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

/** For an address that a member of the public types. Only an operator may mean a host without a dot, such as `localhost`. */
export function isPublicMailAddress(text: string): boolean {
  return isMailAddress(text) && /@([a-z\d-]+\.)+[a-z][a-z\d-]+$/i.test(text);
}

type MailServer = Pick<MailConfig, "host" | "port" | "tls">;

interface OauthSettings {
  readonly tenant?: string;
  readonly clientId: string;
  readonly secretFile: string;
  readonly secretExpires?: number;
  readonly tokenUrl?: URL;
  readonly scope?: string;
}

interface MailSettings extends Pick<MailConfig, "from" | "to" | "caFile">, Partial<MailLimits> {
  readonly server: MailServer;
  readonly tls?: boolean;
  readonly user?: string;
  readonly passwordFile?: string;
  readonly oauth?: OauthSettings;
  readonly alerts?: boolean;
}

interface NoticeFile {
  readonly mail?: MailSettings;
  readonly webhook?: URL;
}

const addressSchema = textMatching(isMailAddress, 'an address such as "notary@example.gov"');
const fileNameSchema = v.string("it is not the name of a file");
const limitSchema = v.custom<number>(
  (value) => Number.isSafeInteger(value) && Number(value) >= 3,
  "it is not a whole number of at least 3",
);
const oauthSchema = exactObject({
  tenant: v.exactOptional(textMatching((text) => /^[a-z\d][a-z\d.-]*$/i.test(text), "a tenant's ID or domain")),
  clientId: v.string(),
  secretFile: fileNameSchema,
  secretExpires: v.exactOptional(withParser(v.string(), parseDay)),
  tokenUrl: v.exactOptional(withParser(v.string(), (text) => parseSecureUrl(text, "login.example.gov/token"))),
  scope: v.exactOptional(v.string()),
});
const mailSettingsSchema = v.pipe(
  exactObject({
    server: withParser(v.string(), parseServer),
    from: addressSchema,
    to: v.pipe(
      v.unknown(),
      v.transform((to): unknown[] => [to].flat()),
      v.array(addressSchema),
      v.nonEmpty("it lists no address"),
    ),
    user: v.exactOptional(v.string()),
    passwordFile: v.exactOptional(fileNameSchema),
    oauth: v.exactOptional(oauthSchema),
    tls: v.exactOptional(v.boolean()),
    caFile: v.exactOptional(fileNameSchema),
    perMinute: v.exactOptional(limitSchema),
    perDay: v.exactOptional(limitSchema),
    alerts: v.exactOptional(v.boolean()),
  }),
  v.check(
    (settings) => findConflict(settings) === undefined,
    ({ input }) => String(findConflict(input)),
  ),
);
export const noticeFileSchema: Schema<NoticeFile> = exactObject({
  mail: v.exactOptional(mailSettingsSchema),
  webhook: v.exactOptional(withParser(v.string(), (text) => parseSecureUrl(text, "chat.example.gov/hooks/…"))),
});

/**
 * Reads the settings, but not the files that they name: an unreadable password must not stop a notary. Returns an empty
 * configuration if there is none. Errors never quote a value.
 * @throws USAGE, USAGE_FILE
 */
export function readNoticeSettings(path: string): NoticeConfig {
  const { mail, ...others } =
    readSettingsSection(path, noticeFileSchema, "See docs/operate/operate.md#send-notices-by-email-or-webhook.") ?? {};
  return mail === undefined ? others : { ...others, mail: toMailConfig(mail, dirname(path)) };
}

/** Like `readNoticeSettings`, and tries the files that they name. */
export async function readNoticeConfig(path: string): Promise<NoticeConfig> {
  const config = readNoticeSettings(path);
  if (config.mail !== undefined) await readMailFiles(config.mail);
  return config;
}

function findConflict({ server, tls, user, passwordFile, oauth }: MailSettings): string | undefined {
  if (tls === false && (passwordFile ?? oauth) !== undefined) return 'no login is sent with "tls: false"';
  if (tls === false && server.tls === "implicit") return '"tls: false" needs a server that begins with smtp://';
  if (oauth === undefined)
    return (user === undefined) === (passwordFile === undefined)
      ? undefined
      : 'it needs both "user" and "passwordFile", or neither';
  if (passwordFile !== undefined) return 'it has "passwordFile" and "oauth". Remove one';
  if (findTokenSource(server, oauth) !== undefined) return undefined;
  return '"oauth" needs "tenant" and the server smtp.office365.com or outlook.office365.us, or else "tokenUrl" and "scope"';
}

function findTokenSource(
  { host }: MailServer,
  { tenant, ...oauth }: OauthSettings,
): Pick<OauthLogin, "tokenUrl" | "scope"> | undefined {
  const known = findMailProvider(host).oauth;
  const knownUrl = known && tenant !== undefined ? new URL(`/${tenant}/oauth2/v2.0/token`, known.authority) : undefined;
  const { tokenUrl = knownUrl, scope = known?.scope } = oauth;
  return tokenUrl === undefined || scope === undefined ? undefined : { tokenUrl, scope };
}

function toMailConfig(settings: MailSettings, folder: string): MailConfig {
  const { server, from, to, tls, caFile, alerts } = settings;
  const { limits } = findMailProvider(server.host);
  const { perMinute = limits.perMinute, perDay = limits.perDay } = settings;
  const login = toLogin(settings, folder);
  return {
    ...server,
    ...(tls === false && { tls: "none" }),
    from,
    to,
    limits: { perMinute, perDay },
    ...(login && { login }),
    ...(alerts && { sendsAlerts: true }),
    ...(caFile !== undefined && { caFile: resolve(folder, caFile) }),
  };
}

function toLogin(
  { server, from, user = from, passwordFile, oauth }: MailSettings,
  folder: string,
): MailConfig["login"] {
  if (passwordFile !== undefined) return { kind: "password", user, secretFile: resolve(folder, passwordFile) };
  const tokenSource = oauth && findTokenSource(server, oauth);
  if (oauth === undefined || tokenSource === undefined) return undefined;
  const { clientId, secretFile, secretExpires } = oauth;
  const expiry = secretExpires === undefined ? {} : { secretExpiresAt: secretExpires };
  return { kind: "oauth", user, clientId, secretFile: resolve(folder, secretFile), ...tokenSource, ...expiry };
}

function parseServer(text: string): MailServer {
  const url = URL.parse(text);
  if (url === null || !/^smtps?:\/\/[^@/?#]+\/?$/.test(url.href))
    throw new Error('it is not like "smtp://mail.example.gov:587" or "smtps://…", without a password.');
  const [tls, defaultPort] = url.protocol === "smtps:" ? (["implicit", 465] as const) : (["starttls", 587] as const);
  return { host: hostOf(url), port: Number(url.port || defaultPort), tls };
}

function parseSecureUrl(text: string, example: string): URL {
  const url = URL.parse(text);
  const isSecure = url?.protocol === "https:" || (url?.protocol === "http:" && isLoopback(hostOf(url)));
  if (url !== null && isSecure && url.username + url.password === "") return url;
  throw new Error(`it is not like "https://${example}", without a user name or password.`);
}

/** The day's start in UTC, in Unix seconds. */
function parseDay(text: string): number {
  const start = startOfDay(text, "UTC");
  if (Number.isNaN(start)) throw new Error('it is not a day like "2028-12-31".');
  return start;
}

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, "");
