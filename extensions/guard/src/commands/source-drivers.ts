/**
 * The drivers with which a guard reads databases and exported files. Each library is loaded only for a source that
 * needs it.
 */

import { readBytes } from "@attestry/cli/internal/commands";
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Drivers, PostgresConnection, SqlServerSession } from "../scanner/index.ts";

/** Milliseconds. If a request exceeds its timeout, the connection is taken to be dead. */
const timeouts = { connect: 15_000, request: 1_800_000 };

async function readExactly(
  bytes: Uint8Array,
  options: { wanted: readonly string[]; sheet?: string | undefined },
): ReturnType<typeof import("@attestry/intake").readTableFile> {
  const { readTableFile } = await import("@attestry/intake");
  const { openDatabase } = await import("@attestry/cli/internal/geopackage");
  return readTableFile(bytes, { ...options, openDatabase, isExact: true });
}

export const drivers: Drivers = {
  async postgres(address): Promise<PostgresConnection> {
    const { parseDatabaseUrl } = await import("@attestry/platform/internal/postgres-address");
    const { loadAddOn } = await import("@attestry/platform/internal/add-ons");
    const { host, port, database, user, password, tls } = parseDatabaseUrl(address);
    const client = new (loadAddOn<typeof import("pg")>("postgres", "pg").Client)({
      host,
      port,
      database,
      user,
      password,
      ssl: tls === false ? false : { ...tls, host, rejectUnauthorized: true },
      application_name: "attestry guard",
      keepAlive: true,
      connectionTimeoutMillis: timeouts.connect,
      query_timeout: timeouts.request,
      types: { getTypeParser: () => (text: string) => text },
    });
    client.on("error", () => {}); // the next query reports the error
    await client.connect().catch(async (error: unknown) => {
      await client.end();
      throw error;
    });
    return {
      query: async (text, values = []) => (await client.query({ text, values: [...values], rowMode: "array" })).rows,
      close: () => client.end(),
    };
  },

  async sqlServer(address): Promise<SqlServerSession> {
    const { parseSqlServerUrl } = await import("@attestry/platform/internal/sqlserver-address");
    const { loadDriver } = await import("@attestry/platform/internal/sqlserver-driver");
    const settings = parseSqlServerUrl(address);
    return (await loadDriver())({ ...settings, timeouts });
  },

  mysql: async (address) => (await import("./mysql.ts")).connectMysql(address, timeouts),

  async access() {
    const { loadAddOn } = await import("@attestry/platform/internal/add-ons");
    return loadAddOn<{ default: Awaited<ReturnType<Drivers["access"]>> }>("access", "mdb-reader").default;
  },

  async listSheets(path) {
    const listSheetNames = async (sheet?: string): Promise<readonly string[]> =>
      (await readExactly(readBytes(path), { wanted: [], sheet })).sheets?.names ?? [];
    return listSheetNames().catch((error: unknown) => {
      if (!isAttestryError(error) || error.data["choice"] !== "sheet") throw error;
      return listSheetNames((error.data["names"] as string[])[0]); // the error's list lacks hidden sheets
    });
  },

  async readExport(path, options) {
    const bytes = readBytes(path);
    try {
      return await readExactly(bytes, options);
    } catch (error) {
      if (!isAttestryError(error) || error.data["choice"] !== "sheet") throw error;
      const refusal = new AttestryError(error.code, error.message.replace("--sheet", "--table"));
      if (!options.isOnlyTable) throw refusal;
      // If only one table is guarded, the workbook's sheet need not have that table's name.
      return readExactly(bytes, { ...options, sheet: undefined }).catch(() => Promise.reject(refusal));
    }
  },
};
