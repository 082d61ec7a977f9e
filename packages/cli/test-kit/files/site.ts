/** An agency's servers, for the model-based test of files: one with embedded storage, or two on one database. */
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createVaultClient } from "@attestry/core/client";
import { pick } from "../../../core/test-kit/promises.ts";
import { type RunningNotary, runJson, type Scope, startNotary, temporaryHome } from "../program.ts";

export type Site = Awaited<ReturnType<typeof startSite>>;

/** @param database the URL of a PostgreSQL database, for two servers */
export async function startSite(t: Scope, database?: string) {
  const home = temporaryHome(t);
  const start = (at: string) => startNotary(t, at, ["--no-ledger"], database ? { ATTESTRY_DATABASE: database } : {});
  const first = await start(home);
  const { data } = first;
  const servers = [first];

  if (database !== undefined) {
    const secondHome = temporaryHome(t);
    mkdirSync(join(secondHome, "notary"), { mode: 0o700 });
    cpSync(join(data, "keys"), join(secondHome, "notary/keys"), { recursive: true });
    servers.push(await start(secondHome));
  }

  let choice = 0;
  const chosenServer = () => pick(servers, choice) as RunningNotary;
  const url = (): string => chosenServer().url;
  // A server that has just started may not know the other server's admin token yet.
  const adminToken = (): string => readFileSync(join(chosenServer().data, "admin.token"), "utf8").trim();
  const args = (): string[] => ["--server", url(), "--data", data];

  return {
    home,
    data,
    get env(): Record<string, string> {
      return { ATTESTRY_TOKEN: adminToken() };
    },
    /** The server that gets the next requests. A server has another URL after each restart. */
    url,
    args,
    options: () => ({ server: url(), data }),
    chooseServer(chosen: number): void {
      choice = chosen;
    },
    openVault: () => createVaultClient({ url: url(), token: adminToken() }),
    async addToken(name: string, role = "issuer"): Promise<string> {
      return (await runJson(["token", "add", name, "--role", role, ...args()], this)).values[0].token;
    },
    async restart(): Promise<void> {
      await servers[0]?.stop();
      servers[0] = await start(home);
    },
  };
}
