/**
 * Keeps what people type out of addresses. Pages write and read ordinary parameters. The frame encrypts them into one
 * before the address reaches the browser, and decrypts that for the page. A link with plain parameters works too.
 * The facts in a paper's QR code are treated alike, but stay in the fragment, which no server gets.
 */
import { decryptFromAddress, encryptForAddress } from "./address-cipher.ts";

export const encryptedParameter = "typed";
export const encryptedFragmentPrefix = "#typed=";

/** These choose a view, or name something by its number. Any other parameter is encrypted, so a new one is too. */
const plainParameters: ReadonlySet<string> = new Set([
  encryptedParameter,
  ...["lang", "in", "register", "template", "step", "list", "span", "mine", "lost", "renewed", "cursor", "before"],
  ...["record", "number", "version", "issued", "entry", "hash"],
]);

const listTypedValues = ({ searchParams }: URL): [string, string][] =>
  [...searchParams].filter(([name, value]) => value !== "" && !plainParameters.has(name));

const hasFacts = ({ hash }: URL): boolean => hash.startsWith("#facts=");
const hasEncryptedFacts = ({ hash }: URL): boolean => hash.startsWith(encryptedFragmentPrefix);

/** Whether the address has typed values or a paper's facts, plain or encrypted. */
export const hasTypedValues = (url: URL): boolean =>
  url.searchParams.has(encryptedParameter) ||
  listTypedValues(url).length > 0 ||
  hasFacts(url) ||
  hasEncryptedFacts(url);

export function encryptTypedValues(url: URL): URL {
  const values = listTypedValues(url);
  if (values.length === 0 && !hasFacts(url)) return url;
  const encrypted = new URL(url);
  for (const [name] of values) encrypted.searchParams.delete(name);
  if (values.length > 0)
    encrypted.searchParams.set(encryptedParameter, encryptForAddress(String(new URLSearchParams(values))));
  if (hasFacts(url)) encrypted.hash = encryptedFragmentPrefix + encryptForAddress(url.hash);
  return encrypted;
}

/** What this user cannot decrypt stays as it is. */
export function decryptTypedValues(url: URL): URL {
  const decrypted = new URL(url);
  if (hasEncryptedFacts(url))
    decrypted.hash = decryptFromAddress(url.hash.slice(encryptedFragmentPrefix.length)) ?? url.hash;
  const ciphertext = url.searchParams.get(encryptedParameter);
  const values = ciphertext === null ? undefined : decryptFromAddress(ciphertext);
  if (values === undefined) return decrypted;
  decrypted.searchParams.delete(encryptedParameter);
  for (const [name, value] of new URLSearchParams(values)) decrypted.searchParams.append(name, value);
  return decrypted;
}
