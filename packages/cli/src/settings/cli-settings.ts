/**
 * General settings, such as the data folder and the notary's address, and readers of option values and files.
 * Precedence: option, environment, default.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  AttestryError,
  checkCustodyText,
  decodeLossyText,
  decodeSavedText,
  isAttestryError,
  parseCertificateFile,
} from "@attestry/core";
import type { NameFormat } from "@attestry/core/client";
import { normalizePem } from "@attestry/core/internal/pem";
import { preserveFolderOwner } from "@attestry/files/internal/owner";
import { withFileErrors } from "../file-errors.ts";
import { homeFolder } from "./home-folder.ts";

/**
 * The data folder: `--data`, $ATTESTRY_DATA, or ~/.attestry. Absolute; it need not exist.
 * @throws USAGE when none is set and there is no home folder
 */
export function dataFolder(option: string | undefined): string {
  const folder = option ? resolve(option) : defaultDataFolder();
  if (folder !== undefined) {
    preserveFolderOwner(folder);
    return folder;
  }
  const message = "There is no home folder for the data ($HOME). Name a folder: --data DIR, or $ATTESTRY_DATA.";
  throw new AttestryError("USAGE", message);
}

/** The default data folder; undefined when none is set and the user has no home folder. */
export function defaultDataFolder(): string | undefined {
  const envFolder = process.env["ATTESTRY_DATA"];
  if (envFolder) return resolve(envFolder);
  const home = homeFolder();
  return home === undefined ? undefined : join(home, ".attestry");
}

/**
 * The address of a database that several notaries share: `--database`, or $ATTESTRY_DATABASE, which keeps it out of the
 * list of processes. Undefined when the notary uses its data folder.
 */
export function databaseUrl(option: string | undefined): string | undefined {
  return option || process.env["ATTESTRY_DATABASE"] || undefined;
}

/** The notary's address without a trailing slash. @throws USAGE when it is not http or https, or contains a password */
export function serverUrl(option: string | undefined): string {
  const text = option || process.env["ATTESTRY_SERVER"] || "http://127.0.0.1:8080";
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol)) {
    throw new AttestryError("USAGE", `"${text}" is not a server URL. Use one like http://127.0.0.1:8080.`);
  }
  if (url.username !== "" || url.password !== "") {
    throw new AttestryError("USAGE", "A server URL must not contain a user name or password.");
  }
  return url.href.replace(/\/+$/, "");
}

/** The address of a ledger node: as `serverUrl`, but it may contain a user name and password. @throws USAGE */
export function nodeUrl(text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol)) return url.href.replace(/\/+$/, "");
  throw new AttestryError("USAGE", `"${text}" is not a node URL. Use one like http://127.0.0.1:8545.`);
}

/**
 * The address as people should open it. Passkeys need a host name, and a session belongs to one host, so 127.0.0.1 and
 * [::1] are replaced by "localhost". An https address is unchanged, since the certificate may not have that name.
 */
export function toBrowserUrl(url: string): string {
  return url.replace(/^http:\/\/(127\.0\.0\.1|\[::1\])(?=[:/]|$)/, "http://localhost");
}

export function isLoopback(url: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(url).hostname);
}

/** Parses an option's whole number. @throws USAGE */
export function parseWholeNumber(text: string, name: string, min: number, max: number, alternative = ""): number {
  const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new AttestryError(
    "USAGE",
    `${name} takes a whole number from ${min} to ${max}${alternative && ` or "${alternative}"`}, not "${text}".`,
  );
}

/**
 * Parses an option's value with `read`. A MALFORMED_* error is rethrown as a USAGE error that names the option.
 * @throws USAGE, and other errors of `read`
 */
export function parseOptionValue<T>(option: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    return rethrowAsUsageError(option)(cause);
  }
}

/** Returns a `catch` handler that reports an unparsable option value as a USAGE error, as `parseOptionValue` does. */
export function rethrowAsUsageError(option: string): (cause: unknown) => never {
  return (cause) => {
    if (!isAttestryError(cause) || !cause.code.startsWith("MALFORMED_")) throw cause;
    throw new AttestryError("USAGE", `${option}: ${cause.message}`, { cause, data: cause.data });
  };
}

/**
 * Like `rethrowAsUsageError`, for a value that the notary refused. An unparsable answer from the notary stays as it is, since
 * that is not the user's fault.
 */
export function rethrowRefusalAsUsageError(option: string): (cause: unknown) => never {
  return (cause) => {
    if (!isAttestryError(cause) || cause.data["status"] !== 400) throw cause;
    return rethrowAsUsageError(option)(cause);
  };
}

/** Checks that an option or argument, if given, is allowed in statements and custody events. @throws USAGE */
export function checkText(option: string, text: string | undefined): void {
  if (text === undefined) return;
  try {
    checkCustodyText(text, `text of ${option}`);
  } catch (cause) {
    const { message } = cause as AttestryError;
    throw new AttestryError("USAGE", `${message} The given text: ${describeInput(text)}.`, { cause });
  }
}

/** Checks that an option or argument, if given, matches the pattern that the notary requires. @throws USAGE */
export function checkFormat(option: string, text: string | undefined, format: NameFormat): void {
  if (text === undefined || new RegExp(format.pattern, "u").test(text)) return;
  throw new AttestryError("USAGE", `${option} takes ${format.description}, not ${describeInput(text)}.`);
}

function describeInput(text: string): string {
  return text.length > 80 ? `${text.length} characters` : `"${text}"`;
}

/**
 * Reads a small text file that the user named, without what editors add, such as a byte order mark.
 * @throws USAGE_FILE
 */
export function readText(path: string, decode: (bytes: Uint8Array) => string = decodeSavedText): string {
  try {
    return decode(readBytes(path));
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "MALFORMED_REQUEST") throw error;
    throw new AttestryError("USAGE_FILE", `${path} cannot be read: ${error.message}`, { data: { path }, cause: error });
  }
}

/** As `readText`, for PEM: its lines may be joined or indented, and its comments in any encoding. @throws USAGE_FILE */
export function readPem(path: string): string {
  return normalizePem(decodeLossyText(readBytes(path)));
}

/** The certificates of a file, DER, as `parseCertificateFile` reads them. @throws MALFORMED_CERTIFICATE, USAGE_FILE */
export function readCertificates(path: string): Uint8Array[] {
  return parseCertificateFile(readBytes(path));
}

/** A small file that the user named. @throws USAGE_FILE */
export function readBytes(path: string): Buffer {
  return withFileErrors(path, "read", () => readFileSync(path));
}
