/** A test's own HTTP server: a webhook, or a proxy in front of its notary. */
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Scope } from "./program.ts";

/** Starts the server and returns its address. The server stops when the test ends. */
export async function serve(
  t: Scope,
  answer: (path: string, body: string, headers: IncomingHttpHeaders) => Response | Promise<Response>,
): Promise<string> {
  const server = createServer(async (request, response) => {
    const given = await answer(request.url ?? "", await text(request), request.headers);
    response.writeHead(given.status, Object.fromEntries(given.headers)).end(await given.bytes());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
