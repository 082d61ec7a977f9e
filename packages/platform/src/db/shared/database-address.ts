/** Parts of database addresses, for all kinds of databases. No error repeats an address: it may contain a password. */
import { readFileSync } from "node:fs";
import { AttestryError, decodeLossyText } from "@attestry/core";

/** Part of an address, percent-decoded. @throws USAGE */
export function decodeAddressPart(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw createAddressError("The database's address has a percent sign that encodes nothing. Write it as %25.");
  }
}

/** The path of an address as a database's name. @throws USAGE */
export function databaseNameOf({ pathname }: URL): string {
  const name = decodeAddressPart(pathname.slice(1));
  if (name !== "" && !name.includes("/")) return name;
  throw createAddressError("The database's address has no database name: …HOST/DATABASE.");
}

/** The PEM file that `sslrootcert` names. @throws USAGE_FILE */
export function readCertificates(path: string): string {
  try {
    return decodeLossyText(readFileSync(path));
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code ?? "unknown reason";
    throw new AttestryError("USAGE_FILE", `The file ${path} of sslrootcert cannot be read (${code}).`, { cause });
  }
}

export function createAddressError(message: string): AttestryError {
  return new AttestryError("USAGE", message);
}
