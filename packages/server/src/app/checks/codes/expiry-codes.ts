/** The codes of certificates, secrets and tokens, which expire. */
import { type CodeDefinition, defineExpiry, fail, pass, toDo, warn } from "@attestry/notary/internal/feature";

export type ExpiringThing = "tls" | "client-ca" | "stamps" | "stamp-root" | "pdf" | "secret";

export type ExpiryCode =
  | `${ExpiringThing}-${"valid" | "expiring" | "expired"}`
  | `${"token" | "issuer"}-${"expiring" | "lapsed"}`
  | `${"tokens" | "issuers"}-valid`
  | `tls-${"misnamed" | "renewal-refused"}`
  | "secret-undated";

const tokenAdvice =
  "If it is still needed, add a new one (attestry token add) and give it to its program. Then revoke the old one.";
const issuerAdvice =
  "If it is still needed, enroll its successor: attestry issuer add. What it has signed stays valid.";

export const expiryCodes: Readonly<Record<ExpiryCode, CodeDefinition>> = {
  ...defineExpiry(
    "tls",
    "the TLS certificate",
    () => "The TLS certificate",
    "Renew it. The server loads the new file automatically. A proxy may need a reload.",
  ),
  "tls-misnamed": fail("the TLS certificate is for another host", ({ problem }) => [
    `Browsers refuse the public URL. ${problem}`,
    "Install a certificate for the host in publicUrl, in the server or its proxy.",
  ]),
  "tls-renewal-refused": warn("a renewed TLS certificate was refused", ({ problem }) => [
    `The renewed TLS certificate was refused, so the previous one stays in use. ${problem}`,
    "Put a valid certificate for the host in publicUrl, and its key, into their files. Do so before the next restart, which reads them.",
  ]),
  ...defineExpiry(
    "client-ca",
    "a certificate in clientCa",
    () => "A CA certificate in --client-ca",
    "Add its successor to that file, which the server then reads again. Remove the old one when no client needs it.",
  ),
  ...defineExpiry(
    "stamps",
    "the time stamps' certificate",
    () => "The time stamp authority's certificate",
    "Run attestry key replace time-stamp, and publish the new root (docs/reference/recovery.md#other-keys).",
  ),
  ...defineExpiry(
    "stamp-root",
    "a time stamp authority's root",
    ({ about }) => `The newest root certificate of ${about}`,
    "Get its new root from the authority. Add it to the file in the setting tsa, keep the old one there, and restart the server.",
  ),
  ...defineExpiry(
    "pdf",
    "the certificate for signing PDFs",
    () => "The certificate in --pdf-certificate",
    "Get a new one from its issuer, and restart the server. No extract is issued without a valid one.",
  ),
  ...defineExpiry(
    "secret",
    "a client secret",
    ({ about }) => `The client secret for ${about}`,
    "Create a new secret at the provider, save it in the secret file, enter its expiration date in the settings, and restart the server. Only then delete the old one.",
  ),
  "secret-undated": toDo(({ about, names = [] }) => [
    `No one will be warned before the client secret for ${about} expires.`,
    `Write its last day as ${names.join()} into the settings, and restart the server.`,
  ]),
  "tokens-valid": pass(() => "No token expires within two weeks."),
  "token-expiring": warn("a token expires soon", (facts) => [
    `The token "${facts.about}" expires on ${facts.deadlineDay}.`,
    tokenAdvice,
  ]),
  "token-lapsed": warn(
    "a token has expired",
    (facts) => [`The token "${facts.about}" expired on ${facts.deadlineDay}.`, tokenAdvice],
    { endsSilently: true },
  ),
  "issuers-valid": pass(() => "No enrolled root certificate expires within a month."),
  "issuer-expiring": warn("an enrolled root certificate expires soon", (facts) => [
    `The root certificate ${facts.about} expires on ${facts.deadlineDay}.`,
    issuerAdvice,
  ]),
  "issuer-lapsed": warn(
    "an enrolled root certificate has expired",
    (facts) => [`The root certificate ${facts.about} expired on ${facts.deadlineDay}.`, issuerAdvice],
    { endsSilently: true },
  ),
};
