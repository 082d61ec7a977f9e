/** A stand-in for a notary, which passes each request on, and changes what the notary says about rules. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import type { RulesProposal } from "@attestry/core/client";
import type { Scope } from "./program.ts";

export interface RulesLies {
  proposal?(proposal: RulesProposal): RulesProposal;
  rules?(text: string): string;
}

/** @returns its address */
export async function startRulesStandIn(t: Scope, notaryUrl: string, lies: RulesLies): Promise<string> {
  const server = createServer(async (request, response) => {
    const post = { method: "POST", body: await buffer(request), headers: { "content-type": "application/json" } };
    // A search for false rules finds the entries of the true ones.
    const target = new URL(`${notaryUrl}${request.url}`);
    target.searchParams.delete("hash");
    const answer = await fetch(target, request.method === "POST" ? post : {});
    const bytes = Buffer.from(await answer.arrayBuffer());
    response.writeHead(answer.status, { "content-type": answer.headers.get("content-type") ?? "" });
    if (!/\/rules(\/proposals)?$/.test(request.url ?? "")) return void response.end(bytes);
    const json = JSON.parse(bytes.toString());
    if (json.text && lies.rules) json.text = lies.rules(json.text);
    if (json.proposals && lies.proposal) json.proposals = json.proposals.map(lies.proposal);
    response.end(JSON.stringify(json));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
