/** The findings of one check, as text. */
import { createAccessClient } from "@attestry/core/client";
import type { TestServer } from "./notary.ts";

export async function listFindings(server: TestServer, name: string): Promise<string[]> {
  const { items } = await createAccessClient({ url: server.url, token: server.token }).checks();
  return items.filter(({ check }) => check === name).map(({ code, about, count }) => `${code} ${about ?? count}`);
}
