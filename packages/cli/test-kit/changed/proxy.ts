/** A proxy in front of a test's notary, which records its answers, replays them, and changes chosen ones. */
import { once } from "node:events";
import { createServer, request as forward, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import type { Scope } from "../program.ts";

interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface Exchange extends Answer {
  /** The method, path and query. */
  readonly target: string;
  /** Names the same request in every run of a call, like `GET /v1/objects/_ #0`. */
  readonly route: string;
  readonly sent: Buffer;
}

interface Plan {
  /** Answers in place of the notary, which then gets no request that could change anything. */
  readonly replay?: readonly Exchange[] | undefined;
  /** Returns the body to serve. */
  readonly change?: (exchange: Exchange) => Buffer;
}

export interface ChangingProxy {
  readonly url: string;
  /** Follows the plan from now on, and adds each exchange to the returned list, as it was served. */
  begin(plan: Plan): Exchange[];
}

const refusal: Answer = {
  status: 403,
  headers: { "content-type": "application/problem+json" },
  body: Buffer.from('{"code":"POLICY_FORBIDDEN","detail":"The proxy has kept this request."}'),
};

export async function startChangingProxy(t: Scope, notary: string): Promise<ChangingProxy> {
  let current = { plan: {} as Plan, exchanges: [] as Exchange[], counts: new Map<string, number>() };

  async function askNotary({ url, method, headers }: IncomingMessage, sent: Buffer): Promise<Answer> {
    const passed = forward(notary + url, { method, headers: { ...headers, "accept-encoding": "identity" } });
    const [answer] = (await once(passed.end(sent), "response")) as [IncomingMessage];
    return { status: answer.statusCode ?? 502, headers: answer.headers, body: await buffer(answer) };
  }

  async function answerRequest(request: IncomingMessage): Promise<Answer> {
    const { plan, exchanges, counts } = current;
    const target = `${request.method} ${request.url}`;
    const pattern = target.replace(/\?.*/, "").replace(/\/(?!v1\/)([^/]*\d[^/]*|[a-z]{26})/g, "/_");
    const count = counts.get(pattern) ?? 0;
    counts.set(pattern, count + 1);
    const route = `${pattern} #${count}`;
    const sent = await buffer(request);
    const candidates = plan.replay?.filter((one) => one.target === target) ?? [];
    const recorded =
      candidates.find((one) => sent.length > 0 && one.sent.equals(sent)) ??
      candidates.find((one) => one.route === route) ??
      candidates[0];
    const isKept = plan.replay !== undefined && request.method !== "GET";
    const exchange = { ...(recorded ?? (isKept ? refusal : await askNotary(request, sent))), target, route, sent };
    const served = { ...exchange, body: plan.change?.(exchange) ?? exchange.body };
    exchanges.push(served);
    return served;
  }

  const server = createServer((request, response) => {
    answerRequest(request).then(
      ({ status, headers: { "transfer-encoding": _, date: __, ...headers }, body }) =>
        response.writeHead(status, { ...headers, "content-length": body.length }).end(body),
      (error: Error) => response.destroy(error),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    begin(plan) {
      current = { plan, exchanges: [], counts: new Map() };
      return current.exchanges;
    },
  };
}
