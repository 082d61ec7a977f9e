/** The ways in that take content and return its proof: the portal's requests, a dock, HTTP and the library. */
import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { defaultSubject, type Signer, signStatement } from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { notarize } from "../../src/library/index.ts";
import { resolveIdentity } from "../../src/settings/identity.ts";
import { type Json, run } from "../program.ts";
import type { Site } from "./site.ts";
import { type Credential, type NotarizeRequest, type Outcome, toOutcome, toRefusal } from "./ways.ts";

export type SendRequest = Pick<NotarizeRequest, "subject" | "revive" | "addPage" | "store">;
export type Sent = Outcome & { readonly proof?: Uint8Array };

export interface Sender {
  readonly name: string;
  /** The options that this way in has. */
  readonly options: readonly (keyof SendRequest)[];
  send(bytes: Uint8Array, request: SendRequest): Promise<Sent>;
}

const claimOptions = ["subject", "revive", "addPage"] as const;
const contentType = "application/pdf";
export const digestOf = (bytes: Uint8Array): Buffer => createHash("sha256").update(bytes).digest();

const toQuery = (options: object): URLSearchParams =>
  new URLSearchParams(Object.entries(options).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])));

/** Returns the answer, or a refusal. */
async function post(url: string, headers: Record<string, string>, body: Uint8Array | string) {
  const response = await fetch(url, { method: "POST", headers, body: Buffer.from(body) });
  assert.ok(response.status < 500, `${url} answered ${response.status}`);
  return response.ok ? response : ({ status: "refused", message: await response.text() } as const);
}

function createLibrarySender(site: Site, credential: Credential): Sender {
  return {
    name: "the library",
    options: [...claimOptions, "store"],
    send: (bytes, request) =>
      notarize(bytes, { ...site.options(), ...credential, ...request, type: contentType }).then(
        (result) => ({ ...toOutcome(result), proof: result.proof }),
        toRefusal,
      ),
  };
}

export function createKeySenders(site: Site, { key, token }: { key: Signer; token: string }): Sender[] {
  const signingTimes = new Map<Uint8Array, number>();
  const openNotary = () => createNotaryClient({ url: site.url() });

  async function sign(bytes: Uint8Array, subject: string | undefined): Promise<Uint8Array> {
    const { issuer } = await resolveIdentity(key, {}, openNotary());
    const digest = digestOf(bytes);
    // Two statements of the same second could be one entry.
    const issuedAt = Math.max(Math.floor(Date.now() / 1000), (signingTimes.get(bytes) ?? 0) + 1);
    signingTimes.set(bytes, issuedAt);
    return signStatement({ issuer, digest, subject: subject ?? defaultSubject(digest), contentType, issuedAt }, key);
  }

  const portal: Sender = {
    name: "the portal's request",
    options: claimOptions,
    async send(bytes, { subject, revive = false, addPage = false }) {
      const [result] = await openNotary().register([await sign(bytes, subject)], { revive, addPage });
      assert.ok(result);
      if ("error" in result) return toRefusal(result.error);
      return { status: "done", proof: await openNotary().proofFile(result.index) };
    },
  };

  const statement: Sender = {
    name: "POST /entries",
    options: claimOptions,
    async send(bytes, { subject, ...flags }) {
      const url = `${site.url()}/entries?${toQuery(flags)}`;
      const answer = await post(url, { "content-type": "application/cose" }, await sign(bytes, subject));
      if (!(answer instanceof Response)) return answer;
      const index = Number(answer.headers.get("location")?.split("/").at(-1));
      return { status: "done", proof: await openNotary().proofFile(index) };
    },
  };

  const dock: Sender = {
    name: "a dock",
    options: [],
    async send(bytes) {
      const folder = join(site.home, "docks", randomUUID());
      const [file, out] = [join(folder, "scan.pdf"), join(folder, "out")];
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, bytes);
      const { code, stderr } = await run(["record", file, "--name", "dock-1", "--out", out, ...site.args()], site);
      if (code !== 0) return { status: "refused", message: stderr };
      const [proofName = ""] = readdirSync(out).filter((name) => name.endsWith(".proof"));
      return { status: "done", proof: readFileSync(join(out, proofName)) };
    },
  };

  return [createLibrarySender(site, { key, token }), portal, statement, dock];
}

export function createTokenSenders(site: Site, token: string): Sender[] {
  async function call(path: string, body: object, findResult = (json: Json): Json => json): Promise<Sent> {
    const isFile = body instanceof Uint8Array;
    const headers = { authorization: `Bearer ${token}`, "content-type": isFile ? contentType : "application/json" };
    const answer = await post(site.url() + path, headers, isFile ? body : JSON.stringify(body));
    if (!(answer instanceof Response)) return answer;
    const result = findResult(await answer.json());
    return { ...toOutcome(result), ...(result.proof && { proof: Buffer.from(result.proof, "base64") }) };
  }
  const describeFile = (bytes: Uint8Array, request: SendRequest) => ({
    ...request,
    sha256: digestOf(bytes).toString("hex"),
    contentType,
  });

  return [
    createLibrarySender(site, { token }),
    {
      name: "POST /v1/notarize",
      options: claimOptions,
      send: (bytes, request) => call("/v1/notarize", describeFile(bytes, request)),
    },
    {
      name: "POST /v1/notarize/batch",
      options: claimOptions,
      send: (bytes, request) =>
        call("/v1/notarize/batch", { files: [describeFile(bytes, request)] }, ({ results }) => results[0]),
    },
    {
      name: "POST /v1/files",
      options: [...claimOptions, "store"],
      send: (bytes, { store, ...request }) =>
        store ? call(`/v1/files?${toQuery(request)}`, bytes) : call("/v1/notarize", describeFile(bytes, request)),
    },
    {
      name: "a resumable upload",
      options: [...claimOptions, "store"],
      async send(bytes, { store, ...request }) {
        if (!store) return call("/v1/notarize", describeFile(bytes, request));
        const vault = createVaultClient({ url: site.url(), token });
        const id = await vault.beginUpload({ size: bytes.length, contentType });
        await vault.append(id, 0, bytes);
        const query = toQuery({ ...request, sha256: digestOf(bytes).toString("hex") });
        return call(`/v1/uploads/${id}/notarize?${query}`, new Uint8Array());
      },
    },
  ];
}
