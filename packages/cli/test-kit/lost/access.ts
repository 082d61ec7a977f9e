/** The commands that enroll and revoke issuers, tokens and devices, and that notify people. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { serve } from "../http.ts";
import type { Json } from "../program.ts";
import type { Office, Scenario } from "./trial.ts";

/** Makes a key, and returns its file. */
export async function newKey(office: Office, name: string): Promise<string> {
  await office.local(`key new --out ${name}.pem --no-passphrase`);
  return `${name}.pem`;
}

async function issuersOf(office: Office, name: string): Promise<Json[]> {
  return (await office.get("/v1/issuers")).issuers.filter(({ issuer }: Json) => issuer?.endsWith(name));
}

async function tokensOf(office: Office, name: string): Promise<Json[]> {
  return (await office.get("/v1/tokens")).tokens.filter((token: Json) => token.name.endsWith(name));
}

const areRevoked = (all: readonly Json[]): boolean => all.length > 0 && all.every(({ revokedAt }) => revokedAt);

async function opens({ url }: Office, path: string, token: string): Promise<boolean> {
  return (await fetch(url + path, { headers: { authorization: `Bearer ${token}` } })).ok;
}

export const accessScenarios: Readonly<Record<string, Scenario>> = {
  "issuer add": async (office, id) => ({
    args: `--key ${await newKey(office, id)} --name ${id}`,
    isDone: async () => (await issuersOf(office, id)).length === 1,
  }),

  async "issuer revoke"(office, id) {
    const added = await office.must(`issuer add --key ${await newKey(office, id)} --name ${id}`);
    return { args: `${added.id} --reason left`, isDone: async () => areRevoked(await issuersOf(office, id)) };
  },

  "token add": async (office, id) => ({
    args: `${id} --role reader`,
    isDone: ({ token }) => opens(office, "/v1/objects", token),
  }),

  async "token revoke"(office, id) {
    const added = await office.must(`token add ${id} --role reader`);
    return { args: added.id, isDone: async () => areRevoked(await tokensOf(office, id)) };
  },

  async "token take-over"(office, id) {
    const added = await office.must(`token add ${id} --role reader`);
    const isTakeOver = ({ action, facts }: Json) => action === "token-taken-over" && facts.id === added.id;
    return { args: added.id, isDone: async () => (await office.get("/v1/actions")).actions.some(isTakeOver) };
  },

  "token link": async (office) => ({
    args: "",
    async isDone({ url }) {
      const { pathname, search } = new URL(url);
      const { headers } = await fetch(office.url + pathname + search, { redirect: "manual" });
      return headers.has("set-cookie");
    },
  }),

  reopen: async (office) => ({
    args: "--confirm all",
    isDone: async ({ grants }) => grants !== undefined && (await office.get("/v1/status")).closed === undefined,
  }),

  "devices add": async (office, id) => ({
    args: id,
    isDone: async ({ code }) =>
      (await office.local(`devices enroll ${code} --server ${office.url} --data ${id}`)).name === id,
  }),

  "devices enroll": async (office, id) => ({
    args: (await office.must(`devices add ${id}`)).code,
    data: id,
    async isDone() {
      const file = readdirSync(join(office.home, id)).find((name) => name.endsWith(".token")) ?? "";
      const token = readFileSync(join(office.home, id, file), "utf8").trim();
      return (await issuersOf(office, id)).length === 1 && opens(office, "/v1/record-classes", token);
    },
  }),

  async "devices revoke"(office, id) {
    const { code } = await office.must(`devices add ${id}`);
    await office.local(`devices enroll ${code} --server ${office.url} --data ${id}`);
    return {
      args: id,
      isDone: async () => areRevoked(await issuersOf(office, id)) && areRevoked(await tokensOf(office, id)),
    };
  },

  async "notices test"(office) {
    const notices = await office.once("notices", async () => {
      const received: string[] = [];
      const webhook = await serve(office.suite, (_path, body) => new Response(String(received.push(body))));
      office.write("notary/notices.json", JSON.stringify({ webhook }));
      return received;
    });
    const before = notices.length;
    return { args: "", isDone: async () => notices.length > before };
  },
};
