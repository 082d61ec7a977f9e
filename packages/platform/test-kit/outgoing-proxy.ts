/** A proxy on the loopback that maps invented names to ports of the loopback, and forwards nowhere else. */
import { once } from "node:events";
import { createServer, type IncomingMessage, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { TestContext } from "node:test";

export interface OutgoingProxy {
  /** With its user, and the password "s3cret@". */
  readonly url: string;
  readonly portByName: Map<string, number>;
  readonly askedNames: Set<string>;
}

export async function startOutgoingProxy(t: TestContext): Promise<OutgoingProxy> {
  const portByName = new Map<string, number>();
  const askedNames = new Set<string>();
  function findRefusal({ headers }: IncomingMessage, name: string): number | undefined {
    askedNames.add(name);
    if (headers["proxy-authorization"] !== `Basic ${btoa("county:s3cret@")}`) return 407;
    return portByName.has(name) ? undefined : 403;
  }
  const server = createServer((incoming, answer) => {
    const { hostname, pathname, search } = new URL(incoming.url ?? "");
    const refusal = findRefusal(incoming, hostname);
    if (refusal !== undefined) return void answer.writeHead(refusal).end("<h1>Access denied</h1>");
    const { method, headers } = incoming;
    const options = { host: "127.0.0.1", port: portByName.get(hostname), path: pathname + search, method, headers };
    const onward = request(options, (response) =>
      response.pipe(answer.writeHead(response.statusCode ?? 502, response.headers)),
    );
    incoming.pipe(onward.on("error", () => answer.destroy()));
  });
  server.on("connect", (incoming, client) => {
    const [name = ""] = (incoming.url ?? "").split(":");
    const refusal = findRefusal(incoming, name);
    client.on("error", () => client.destroy());
    if (refusal !== undefined) return void client.end(`HTTP/1.1 ${refusal} No\r\n\r\n`);
    const onward = connect(Number(portByName.get(name)), "127.0.0.1").on("error", () => client.destroy());
    client.on("close", () => onward.destroy()).write("HTTP/1.1 200 OK\r\n\r\n");
    client.pipe(onward).pipe(client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return { url: `http://county:s3cret%40@127.0.0.1:${(server.address() as AddressInfo).port}`, portByName, askedNames };
}
