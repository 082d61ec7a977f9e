/** For tests: another address of a node, which can fail by itself. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { RpcResponse } from "../src/evm/rpc-client.ts";

/** `lose-answer`: the node gets the request, and then the connection breaks. A response is given in the node's place. */
type Fault = "refuse" | "hang" | "lose-answer" | RpcResponse;

export interface NodeProxy {
  readonly url: string;
  /** The node behind the address. */
  target: string;
  /** Decides each request's fate. Undefined passes it on. */
  faultOf: ((method: string, parameters: readonly unknown[]) => Fault | undefined) | undefined;
  /** The methods that were requested so far. */
  readonly methods: string[];
}

export async function startNodeProxy(scope: { after(done: () => void): void }, target: string): Promise<NodeProxy> {
  async function answer(body: string): Promise<string | undefined> {
    const { method, params } = JSON.parse(body);
    proxy.methods.push(method);
    const fault = proxy.faultOf?.(method, params);
    if (fault === "refuse") return undefined;
    if (fault === "hang") return new Promise(() => {});
    if (typeof fault === "object") return JSON.stringify(fault);
    const headers = { "content-type": "application/json" };
    const result = await (await fetch(proxy.target, { method: "POST", headers, body })).text();
    return fault === "lose-answer" ? undefined : result;
  }
  const server = createServer((request, response) => {
    text(request)
      .then(answer)
      .then(
        (body) => (body === undefined ? response.destroy() : response.end(body)),
        (error: Error) => response.destroy(error),
      );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  scope.after(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const proxy: NodeProxy = { url, target, faultOf: undefined, methods: [] };
  return proxy;
}
