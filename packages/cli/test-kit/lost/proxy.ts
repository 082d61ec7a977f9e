/** A proxy in front of a test's notary, which loses one chosen request. */
import { once } from "node:events";
import { createServer, request as forward, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import type { Scope } from "../program.ts";

export const faults = ["the request is lost", "the answer is lost", "the answer is 502"] as const;
export type Fault = (typeof faults)[number];

/** What the proxy has seen since `lose` or `watch` was called. */
export interface Traffic {
  /** The method and path of the lost request; undefined if there were not that many. */
  lost: string | undefined;
  /** Whether a request that may change something has reached the notary. */
  hasWritten: boolean;
  readonly requests: { readonly url: string; readonly headers: IncomingHttpHeaders; readonly body: Buffer[] }[];
}

export interface LosingProxy {
  readonly url: string;
  /** Loses the request at that position, counted from now and from 0, and passes all others on. */
  lose(position: number, fault: Fault): Traffic;
  /** Passes every request on from now. */
  watch(): Traffic;
}

export async function startLosingProxy(t: Scope, notary: string): Promise<LosingProxy> {
  let plan: { left: number; fault?: Fault; traffic: Traffic } = { left: -1, traffic: noTraffic() };
  const server = createServer((request, response) => {
    const { method = "GET", url = "/", headers } = request;
    const body: Buffer[] = [];
    plan.traffic.requests.push({ url, headers, body });
    request.on("data", (piece: Buffer) => body.push(piece));
    const fault = plan.left-- === 0 ? plan.fault : undefined;
    if (fault !== undefined) plan.traffic.lost = `${method} ${url}`;
    if (fault === "the request is lost") return void response.destroy();
    if (fault === "the answer is 502") return void request.resume().on("end", () => response.writeHead(502).end());
    if (method !== "GET" && method !== "HEAD") plan.traffic.hasWritten = true;
    const passed = forward(notary + url, { method, headers }, (answer) => {
      if (fault === undefined) answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      else answer.resume().on("end", () => response.destroy());
    });
    request.pipe(passed.on("error", () => response.destroy()));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    watch() {
      plan = { left: -1, traffic: noTraffic() };
      return plan.traffic;
    },
    lose(position, fault) {
      plan = { left: position, fault, traffic: noTraffic() };
      return plan.traffic;
    },
  };
}

function noTraffic(): Traffic {
  return { lost: undefined, hasWritten: false, requests: [] };
}
