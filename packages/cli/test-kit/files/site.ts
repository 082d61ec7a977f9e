/** An agency's servers, for the model-based test of files: one with embedded storage, or two on one database. */
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createVaultClient } from "@attestry/core/client";
import { pick } from "../../../core/test-kit/promises.ts";
import { runJson, type Scope, startNotary, temporaryHome } from "../program.ts";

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

  const token = readFileSync(join(data, "admin.token"), "utf8").trim();
  const env = { ATTESTRY_TOKEN: token };
  let choice = 0;
  const url = (): string => pick(servers, choice)?.url as string;
  const args = (): string[] => ["--server", url(), "--data", data];

  return {
    home,
    data,
    env,
    /** The server that gets the next requests. A server has another URL after each restart. */
    url,
    args,
    options: () => ({ server: url(), data }),
    chooseServer(chosen: number): void {
      choice = chosen;
    },
    openVault: () => createVaultClient({ url: url(), token }),
    addToken: async (name: string, role = "issuer"): Promise<string> =>
      (await runJson(["token", "add", name, "--role", role, ...args()], { home, env })).values[0].token,
    async restart(): Promise<void> {
      await servers[0]?.stop();
      servers[0] = await start(home);
    },
  };
}
