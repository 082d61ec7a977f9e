/** Recognizes the errors that feeds and proxies send with status 200. */
import { recordSchemaOf, tryParseJson, v } from "@attestry/core/internal/schema";

/** A longer answer is taken for data. */
const maxErrorBytes = 4096;
const errorNames = /^(errors?|error_?(message|msg|description)|fault|exception)$/i;
const statusNames = /^(status(_?code)?|code)$/i;
/** Names under which an error may have a number or an object, such as `timestamp` and `requestId`. */
const envelopeNames = /error|fault|exception|status|code|message|detail|meta|request|retry|time|date|^(id|ts)$/i;
const noErrorTexts = /^(|0|ok|no|none|null|false|success|no error)$/i;

/**
 * Detects HTML by the content (WHATWG MIME Sniffing §7.1) instead of the Content-Type, since many feeds are sent as
 * text/html by mistake.
 */
export function isWebPage(bytes: Uint8Array): boolean {
  return /^<(?:!doctype\s+html|html|head|body|title|script|meta|h1|div|br|p|b)[\s>/]/i.test(readStart(bytes));
}

/**
 * Whether the answer says that it is an error, like `{"error":"API key expired"}`, `<Error>` or `Error: no database`.
 * This is a guess, so such an answer must still be recorded.
 */
export function statesError(bytes: Uint8Array): boolean {
  if (bytes.length > maxErrorBytes) return false;
  const start = readStart(bytes);
  if (!start.startsWith("{")) return /^<?(error|fault|exception)[\s:>]/i.test(start);

  const members = Object.entries(tryParseJson(start, recordSchemaOf(v.unknown())) ?? {});
  if (members.some(([name, value]) => isDataMember(name, value))) return false;
  return members.some(([name, value]) => isErrorMember(name, value));
}

/** A reading or a list of rows. A feed that has those works, even if it reports the fault of a pump. */
function isDataMember(name: string, value: unknown): boolean {
  return !envelopeNames.test(name) && (typeof value === "number" || hasMembers(value));
}

/** A number under the name `error` is no error: it may be the accuracy of a position. */
function isErrorMember(name: string, value: unknown): boolean {
  if (name === "ok" || name === "success") return value === false;
  if (statusNames.test(name)) return /^(error|fail(ed|ure)?|[45]\d\d)$/i.test(String(value));
  if (!errorNames.test(name)) return false;

  return typeof value === "string" ? !noErrorTexts.test(value) : value === true || hasMembers(value);
}

function hasMembers(value: unknown): boolean {
  return value instanceof Object && Object.keys(value).length > 0;
}

/** The first text after any white space, XML declaration and comments. */
function readStart(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes.subarray(0, maxErrorBytes)).replace(/^(?:\s|<\?xml[^>]*>|<!--.*?-->)+/s, "");
}
