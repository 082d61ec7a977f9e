/** Tells a failure of TLS from a server that does not answer, for every outgoing connection. Browsers give no reason. */

const tlsCodePattern = /(^|_)CERT(_|$)|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$|^ERR_(TLS|SSL)_|^EPROTO$/;

/** Node's code for why TLS failed, if it did. `fetch` puts that code in the `cause` of its error. */
export function findTlsErrorCode(error: unknown): string | undefined {
  const { code, cause, message } = (error ?? {}) as Partial<Record<"code" | "cause" | "message", unknown>>;
  if (typeof code === "string" && tlsCodePattern.test(code)) return code;
  // Nodemailer replaces the code, and keeps OpenSSL's words.
  if (code === "ESOCKET") return /[a-z -]*certificate[a-z' ]*|SSL routines/i.exec(String(message))?.[0].trim();
  return cause === undefined || cause === error ? undefined : findTlsErrorCode(cause);
}

const hints: readonly (readonly [RegExp, string])[] = [
  [/altname/i, " It was issued for another host name."],
  [/expired|not.yet/i, " Its dates or this machine's clock are wrong."],
  [/self.signed|unable/i, " If a private CA issued it, add the CA to the system's, or to $NODE_EXTRA_CA_CERTS."],
];

/**
 * What went wrong and what may help, to follow the server's name: "was reached, and …". Undefined unless TLS failed.
 * It contains no address and no secret.
 */
export function describeTlsError(error: unknown): string | undefined {
  const code = findTlsErrorCode(error);
  if (code === undefined) return undefined;
  if (/SSL|PROTO/.test(code)) return `was reached, and TLS failed (${code}). Check the scheme and the port.`;
  const hint = hints.find(([pattern]) => pattern.test(code))?.[1] ?? "";
  return `was reached, and its certificate is not accepted (${code}).${hint}`;
}

/** The code of an error whose message says what a proxy did, without a secret. */
export const proxyErrorCode = "ERR_ATTESTRY_PROXY";

/** Why a connection failed, to follow the server's name: the proxy's or TLS's failure, or else the given end. */
export function describeConnectionFailure(error: unknown, otherwise = "cannot be reached."): string {
  const { cause } = (error ?? {}) as { cause?: { code?: unknown; message?: unknown } };
  if (cause?.code === proxyErrorCode) return `cannot be reached. ${cause.message}`;
  return describeTlsError(error) ?? otherwise;
}
