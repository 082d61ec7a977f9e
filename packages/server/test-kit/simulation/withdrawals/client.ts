/** A caller's connection to the agency. Every answer that it gets is searched for what the caller may not be shown. */
import { type Answer, exchange } from "../../../../registers/test-kit/probes.ts";
import { publicUrl } from "./agency.ts";
import { findWords } from "./planted-words.ts";
import {
  type Caller,
  type Client,
  type Credential,
  type Request,
  report,
  type SearchedAnswer,
  type World,
} from "./world.ts";

export const isSuccess = ({ status }: Answer): boolean => status < 300;

/** @param getWorld is not called before the first request */
export function createClient(getWorld: () => World, caller: Caller): Client {
  const cookies = new Map<string, string>();
  let csrf: string | undefined;

  async function send({ method, path, body, headers: given, ignoresCookies }: Request): Promise<SearchedAnswer> {
    const world = getWorld();
    const headers = {
      host: new URL(publicUrl).host,
      origin: publicUrl,
      ...(body !== undefined && { "content-type": "application/json" }),
      ...(cookies.size > 0 && { cookie: Array.from(cookies, (cookie) => cookie.join("=")).join("; ") }),
      ...(csrf !== undefined && { "x-attestry-csrf": csrf }),
      ...(await caller.headers?.()),
      ...given,
    };
    const answer = await exchange(world.agency.server.url + path, { method, headers }, body);
    for (const line of ignoresCookies ? [] : (answer.headers["set-cookie"] ?? [])) {
      const [, name = "", value = ""] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
      if (value === "") cookies.delete(name);
      else cookies.set(name, value);
    }
    if (path === "/v1/session") csrf = JSON.parse(answer.body.toString()).csrf ?? csrf;

    const sent = `${path} ${body ?? ""}`;
    const found = (await findWords(answer.body)).union(await findWords(Buffer.from(JSON.stringify(answer.headers))));
    const words = new Set(found.values().filter((word) => !sent.includes(word)));
    const route = world.routes.find((route) => route.method === method && route.pattern.test(path))?.name ?? path;
    for (const secret of world.secrets)
      if (words.has(secret.word) && !secret.mayShow(caller))
        report(world, `${route} shows ${secret.name} to ${caller.name}`);
    return { ...answer, words };
  }

  return {
    url: publicUrl,
    caller,
    hasCookies: () => cookies.size > 0,
    send,
    get: (path) => send({ method: "GET", path }),
    post: (path, body = {}, headers = {}) => send({ method: "POST", path, body: JSON.stringify(body), headers }),
    async fetch(address, init = {}) {
      const { status, headers, body } = await send({
        method: init.method ?? "GET",
        path: String(address).slice(publicUrl.length),
        headers: Object.fromEntries(new Headers(init.headers)),
        body: init.body ? Buffer.from(init.body as string) : undefined,
      });
      const entries = Object.entries(headers).map(([name, value]): [string, string] => [name, String(value)]);
      return new Response(body.length === 0 ? null : new Uint8Array(body), { status, headers: entries });
    },
  };
}

/** Gives a credential its client, and adds it to the world. */
export function addCredential<C extends Omit<Credential, "client">>(world: World, credential: C): C & Credential {
  const added = Object.assign(credential, { client: createClient(() => world, credential) });
  world.credentials.push(added);
  return added;
}
