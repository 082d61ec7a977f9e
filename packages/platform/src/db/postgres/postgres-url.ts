/**
 * Parses the address of a PostgreSQL database (a connection URI: PostgreSQL 18, §32.1.1.2) strictly. Connections to
 * other machines always use TLS with a verified certificate. No error repeats the address: it may contain a password.
 */

import { isLoopback } from "../../system/loopback.ts";
import {
  databaseNameOf,
  decodeAddressPart,
  readCertificates,
  createAddressError as usage,
} from "../shared/database-address.ts";

export interface DatabaseSettings {
  /** A host, or the folder of a Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string | undefined;
  /** If undefined, the driver uses PGPASSWORD. */
  readonly password: string | undefined;
  readonly database: string;
  /** `false` means no encryption, which is allowed only for a server on this machine. */
  readonly tls: { readonly ca?: string } | false;
}

const verifiedModes = ["require", "verify-ca", "verify-full"];
const unverifiedModes = ["disable", "allow", "prefer", "no-verify"];

/** Whether the text looks like a PostgreSQL address. */
export function isDatabaseUrl(text: string): boolean {
  return /^postgres(ql)?:/i.test(text);
}

/**
 * Parses `postgres://USER:PASSWORD@HOST:PORT/DATABASE?sslmode=verify-full&sslrootcert=FILE`. The certificate's chain
 * and name are checked whenever TLS is used, whatever the mode.
 * @throws USAGE, with what to write instead; USAGE_FILE when the authority's file cannot be read
 */
export function parseDatabaseUrl(text: string): DatabaseSettings {
  const url = isDatabaseUrl(text) ? URL.parse(text) : null;
  if (url === null) throw usage("A database's address looks like postgres://USER@HOST/DATABASE.");
  const options = optionsOf(url);
  const host = options.host ?? (decodeAddressPart(url.hostname).replace(/^\[|\]$/g, "") || "localhost");
  const database = databaseNameOf(url);
  return {
    host,
    port: Number(url.port || 5432),
    user: url.username === "" ? undefined : decodeAddressPart(url.username),
    password: url.password === "" ? undefined : decodeAddressPart(url.password),
    database,
    tls: tlsFor(isLoopback(host) || host.startsWith("/"), options),
  };
}

interface UrlOptions {
  readonly host: string | undefined;
  readonly sslmode: string | undefined;
  readonly sslrootcert: string | undefined;
}

function optionsOf({ searchParams }: URL): UrlOptions {
  const unknownOption = [...searchParams.keys()].find((name) => !["host", "sslmode", "sslrootcert"].includes(name));
  if (unknownOption !== undefined) {
    throw usage("The database's address has an unknown option; allowed are host, sslmode and sslrootcert.");
  }
  const option = (name: string): string | undefined => searchParams.get(name) ?? undefined;
  return { host: option("host"), sslmode: option("sslmode"), sslrootcert: option("sslrootcert") };
}

function tlsFor(isLocal: boolean, { sslmode, sslrootcert }: UrlOptions): DatabaseSettings["tls"] {
  if (sslmode !== undefined && ![...verifiedModes, ...unverifiedModes].includes(sslmode)) {
    throw usage("The database's sslmode is unknown; use sslmode=verify-full.");
  }
  if (!isLocal && unverifiedModes.includes(sslmode ?? "verify-full")) {
    const reason =
      "This database is on another machine: its connections must be encrypted and its certificate verified.";
    throw usage(
      `${reason} Leave sslmode out, or use sslmode=verify-full, with sslrootcert=FILE for a private authority.`,
    );
  }
  const isPlain = isLocal && !verifiedModes.includes(sslmode ?? "disable");
  if (isPlain) return false;
  return sslrootcert === undefined ? {} : { ca: readCertificates(sslrootcert) };
}
