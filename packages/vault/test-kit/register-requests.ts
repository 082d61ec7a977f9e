/** The addresses at which a register's own routes reach one of its papers. */

import { encodeHex, sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import type { TestServer } from "../../server/test-kit/notary.ts";

/** By route, as far as the paper has the route's parameters. Call it while the paper can still be read. */
export async function listRegisterRequests(
  { url, token }: TestServer,
  id: string,
  routes: readonly string[],
): Promise<Map<string, string>> {
  const vault = createVaultClient({ url, token });
  const { register = "instruments", number } = (await vault.object(id)).paper?.records[0] ?? {};
  const response = await fetch(`${url}/v1/objects/${id}/content`, { headers: { authorization: `Bearer ${token}` } });
  const message = Buffer.from(await response.bytes());
  const params: Record<string, string | undefined> = {
    ":number": number,
    ":page": "1",
    ":scan": /<(\w{64})@/.exec(message.toString())?.[1],
    ":application": /^application (\d+)/.exec((await vault.custody(id)).events[0]?.purpose ?? "")?.[1],
    ":sha256": encodeHex(sha256(message.subarray(message.indexOf("\r\n\r\n") + 4))),
  };
  const addresses = new Map<string, string>();
  for (const route of routes) {
    const path = route.replace(/^\w+ /, "").replace(/:\w+/g, (name) => params[name] ?? name);
    if (!path.includes(":")) addresses.set(route, `/v1/registers/${register}/${path}`);
  }
  return addresses;
}
