/** A guard's connection to MySQL or MariaDB, through the add-on `mysql`. */
import { once } from "node:events";
import { connect } from "node:net";
import type { Readable } from "node:stream";
import { AttestryError } from "@attestry/core";
import { loadAddOn } from "@attestry/platform/internal/add-ons";
import { parseDatabaseUrl } from "@attestry/platform/internal/postgres-address";
import type { MysqlSession } from "../scanner/index.ts";

/** What is used of mysql2. */
interface MysqlLibrary {
  createConnection(options: object): NodeJS.EventEmitter & { query(sql: string): { stream(): Readable } };
}

/** The address has the options of PostgreSQL's, and the same rule: another machine is reached only with verified TLS. */
export async function connectMysql(
  address: string,
  timeouts: { readonly connect: number; readonly request: number },
): Promise<MysqlSession> {
  const { host, database, user, password, tls } = parseDatabaseUrl(address.replace(/^\w+:/, "postgres:"));
  if (user === undefined) throw new AttestryError("USAGE", "The database URL has no user: mysql://USER@HOST/DATABASE.");
  const library = loadAddOn<MysqlLibrary>("mysql", "mysql2");
  const port = Number(new URL(address).port || 3306);
  const socket = host.startsWith("/") ? connect(host) : connect({ host, port, keepAlive: true, noDelay: true });
  socket.setTimeout(timeouts.connect, () => socket.destroy(new Error("the server did not answer in time")));
  // For an IP address the library gives TLS no name, and Node then checks the certificate against this member.
  if (tls && !host.startsWith("/")) Object.assign(socket, { _host: host });
  const connection = library.createConnection({
    host,
    database,
    user,
    stream: socket,
    password: password ?? process.env["MYSQL_PWD"],
    ...(tls && { ssl: { ...tls, rejectUnauthorized: true, verifyIdentity: true } }),
    // Without TLS the server is on this machine, and MySQL then needs the password encrypted with its key.
    allowPublicKeyRetrieval: tls === false,
    connectTimeout: timeouts.connect,
    charset: "UTF8MB4_GENERAL_CI",
    flags: ["-LOCAL_FILES"], // a server may not ask for this machine's files
    rowsAsArray: true,
    typeCast: false, // bytes as the server sent them: the library's numbers and dates lose digits
  });
  let connectionError: Error | undefined;
  let rowStream: Readable | undefined;
  const onConnectionLost = (error: Error): void => {
    connectionError ??= error;
    rowStream?.destroy(connectionError);
  };
  const close = (): void => {
    onConnectionLost(new Error("the connection was closed"));
    socket.destroy();
  };
  connection.on("error", onConnectionLost);
  await once(connection, "connect").catch((error: unknown) => {
    close();
    throw error;
  });
  socket.setTimeout(timeouts.request);
  return {
    async *stream(text, onColumns) {
      if (connectionError !== undefined) throw connectionError;
      rowStream = connection.query(text).stream();
      rowStream.on("fields", (fields?: { name: string }[]) => fields && onColumns?.(fields.map(({ name }) => name)));
      // A statement without rows gives one object, with counts.
      for await (const row of rowStream) if (Array.isArray(row)) yield row;
    },
    close,
  };
}
