/**
 * Parses the address of a database on SQL Server or Azure SQL strictly. Connections to other machines always use TLS
 * with a verified certificate. No error repeats the address: it may contain a password.
 */

import { isLoopback } from "../../system/loopback.ts";
import {
  databaseNameOf,
  decodeAddressPart,
  readCertificates,
  createAddressError as usage,
} from "../shared/database-address.ts";

export interface SqlServerSettings {
  readonly host: string;
  readonly port: number;
  /** A named instance, if the address has no port. The service SQL Server Browser then says which port to use. */
  readonly instance?: string;
  readonly database: string;
  /** With a `domain` it is a Windows login. If undefined, the program logs in with its identity in Entra ID. */
  readonly login: { readonly user: string; readonly password: string; readonly domain?: string } | undefined;
  /**
   * "strict" is TDS 8.0 (SQL Server 2022, Azure SQL): TLS from the first byte. "mandatory" negotiates TLS first (TDS
   * 7.4). Both verify the certificate. `false` means no encryption, which is allowed only for a server on this machine.
   */
  readonly tls: { readonly mode: "mandatory" | "strict"; readonly ca?: string } | false;
}

const tlsModeByEncryptOption: Readonly<Record<string, "mandatory" | "strict" | false>> = {
  true: "mandatory",
  mandatory: "mandatory",
  strict: "strict",
  false: false,
};

/** Whether the text looks like a SQL Server address. */
export function isSqlServerUrl(text: string): boolean {
  return /^sqlserver:/i.test(text);
}

/**
 * Parses `sqlserver://USER:PASSWORD@HOST:PORT/DATABASE?encrypt=strict&sslrootcert=FILE`. Without a user, Entra ID is
 * used. Without a password, SQLCMDPASSWORD is used. The host may be `HOST\INSTANCE`, and the user `DOMAIN\USER`.
 * @throws USAGE, with what to write instead; USAGE_FILE when the authority's file cannot be read
 */
export function parseSqlServerUrl(text: string): SqlServerSettings {
  const url = isSqlServerUrl(text) ? URL.parse(encodeBackslashes(text)) : null;
  if (url === null || url.hostname === "") {
    throw usage("A database's address looks like sqlserver://USER@HOST/DATABASE.");
  }
  const [hostName = "", instance, ...rest] = decodeAddressPart(url.hostname).split("\\");
  if (hostName === "" || instance === "" || rest.length > 0)
    throw usage("A named instance looks like sqlserver://USER@HOST\\INSTANCE/DATABASE, with one backslash.");
  const host = hostName.replace(/^\[|\]$/g, "");
  const database = databaseNameOf(url);
  const tls = tlsFor(isLoopback(host), url.searchParams);
  const login = loginOf(url);
  if (tls === false && login === undefined) {
    throw usage("Entra ID requires an encrypted connection: use encrypt=mandatory, or a user of the server's own.");
  }
  // As with Microsoft's drivers, a port takes precedence over an instance's name.
  const needsLookUp = instance !== undefined && url.port === "";
  return { host, port: Number(url.port || 1433), ...(needsLookUp && { instance }), database, login, tls };
}

/** A URL's host cannot have a backslash. */
const encodeBackslashes = (text: string): string =>
  text.replace(/^[^/]*\/\/[^/?#]*/, (authority) => authority.replaceAll("\\", "%5C"));

function loginOf({ username, password }: URL): SqlServerSettings["login"] {
  if (username === "") {
    if (password === "") return undefined;
    throw usage("The database's address has a password but no user.");
  }
  const resolvedPassword = password === "" ? process.env["SQLCMDPASSWORD"] : decodeAddressPart(password);
  if (resolvedPassword === undefined)
    throw usage("The database's user needs a password: in the address, or in SQLCMDPASSWORD.");
  // The name of a SQL login cannot have a backslash (Transact-SQL, "CREATE LOGIN").
  const [user = "", domain, ...rest] = decodeAddressPart(username).split("\\").reverse();
  if (user === "" || domain === "" || rest.length > 0)
    throw usage("A Windows login looks like sqlserver://DOMAIN\\USER@HOST/DATABASE, with one backslash.");
  return { user, password: resolvedPassword, ...(domain !== undefined && { domain }) };
}

function tlsFor(isLocal: boolean, options: URLSearchParams): SqlServerSettings["tls"] {
  if ([...options.keys()].some((name) => !["encrypt", "sslrootcert"].includes(name))) {
    throw usage("The database's address has an unknown option; allowed are encrypt and sslrootcert.");
  }
  const mode = tlsModeByEncryptOption[options.get("encrypt") ?? (isLocal ? "false" : "mandatory")];
  if (mode === undefined)
    throw usage("The database's encrypt option is unknown; use encrypt=strict or encrypt=mandatory.");
  if (mode === false && isLocal) return false;
  if (mode === false) {
    const reason =
      "This database is on another machine: its connections must be encrypted and its certificate verified.";
    throw usage(`${reason} Leave encrypt out, with sslrootcert=FILE for a private authority.`);
  }
  const path = options.get("sslrootcert");
  return path === null ? { mode } : { mode, ca: readCertificates(path) };
}
