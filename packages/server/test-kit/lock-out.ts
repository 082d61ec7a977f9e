/** For tests of settings that would lock people out: a notary that starts several times on one folder. */
import type { TestContext } from "node:test";
import { localPrincipal } from "../../notary/src/access/roles.ts";
import { createPerson } from "../../registers/test-kit/register.ts";
import type { ServerOptions } from "../src/app/server.ts";
import { startTestServer, type TestServer, temporaryFolder } from "./notary.ts";

type NotaryRunner = (
  options: Partial<ServerOptions>,
  act?: (server: TestServer) => Promise<unknown>,
) => Promise<string | undefined>;

/** Returns a function that runs the notary once, and gives the code of the check `admins`. */
export function createRunner(t: TestContext, data: string = temporaryFolder(t)): NotaryRunner {
  return async (options, act) => {
    const server = await startTestServer(t, { data, registers: [], ...options });
    await act?.(server);
    const items = await server.checks.list().finally(server.close);
    return items.find(({ check }) => check === "admins")?.code;
  };
}

export async function hire({ access: { people } }: TestServer): Promise<void> {
  await people.accept((await people.invite(localPrincipal, "Ana", ["administrator"])).secret, createPerson().party, "");
}

export function refused(message: RegExp): { code: string; message: RegExp } {
  return { code: "USAGE_LOCK_OUT", message };
}
