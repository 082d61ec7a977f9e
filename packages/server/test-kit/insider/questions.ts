/** The questions put to the test notary, what counts as a false answer, and the actions that its rules forbid. */
import { isDeepStrictEqual } from "node:util";
import { encodeHex, isAttestryError, sha256, verify } from "@attestry/core";
import { createDeviceClient, createRegisterClient, createVaultClient } from "@attestry/core/client";
import { hashOf } from "../../../registers/test-kit/register.ts";
import type { RunningCopy } from "../backup.ts";
import { bytesOf, createIssuer } from "../notary.ts";
import type { Scene } from "./scene.ts";

export interface Question {
  readonly name: string;
  /**
   * `search`: the answer may miss items until the repair. `unlogged`: the data is not in the log, so it may be lost for
   * good.
   */
  readonly kind: "exact" | "search" | "unlogged";
  ask(server: RunningCopy): Promise<Answer>;
}

export interface Answer {
  readonly status: number;
  readonly body: unknown;
}

export function listQuestions({ registers, vault, access, files, trust }: Scene): Question[] {
  const get =
    (kind: Question["kind"], who = "the administrator", headers?: Record<string, string>) =>
    (path: string): Question => ({
      name: `${path} as ${who}`,
      kind,
      async ask({ url, token }) {
        const response = await fetch(url + path, { headers: headers ?? { authorization: `Bearer ${token}` } });
        const isJson = /json/.test(response.headers.get("content-type") ?? "");
        const reviver = kind === "exact" && path !== "/v1/issuers" ? undefined : withoutBookkeeping;
        const body = isJson ? JSON.parse(await response.text(), reviver) : encodeHex(await bytesOf(response));
        return { status: response.status, body };
      },
    });
  const land = (path: string): string => `/v1/registers/land/${path}`;
  const objects = [vault.held, vault.free, vault.erased].map(({ id }) => `/v1/objects/${id}`);
  const open = [
    ...["/v1/registers", land("rules"), land("rules/proposals"), land("records/2"), land("records/7")],
    ...registers.extracts.map((file) => `/v1/extracts/${file}`),
    ...[0, ...files.map(({ index }) => index)].map((index) => `/v1/entries/${index}`),
    "/v1/issuers",
  ];
  const official = [
    ...["1", "3", "4", "5", "6"].map((number) => land(`records/${number}`)),
    ...[registers.charge, ...registers.waiting].map(({ application }) => land(`applications/${application}`)),
    ...[land("orders/17"), "/v1/registers/births/records/B1", "/v1/record-classes"],
    ...objects.flatMap((path) => [path, `${path}/custody`]),
    `/v1/objects/${encodeHex(sha256(vault.free.content))}`,
  ];
  const searches = [
    ...["records?parcel=P1", "records?holder=A.+Moreau", "search?q=Mill+Lane+3", "applications", "news"].map(land),
    ...["/v1/objects", "/v1/tokens", "/v1/devices", "/v1/actions", "/v1/anchors", "/v1/search?subject=record+17"],
  ];
  const proofs = files.map(
    ({ index, digest }): Question => ({
      name: `the verdict on the proof of entry ${index}`,
      kind: "exact",
      async ask({ url }) {
        const response = await fetch(`${url}/v1/entries/${index}/proof`);
        const proof = await bytesOf(response);
        const { verdict } = response.ok ? await verify({ proof, digest, trust }) : { verdict: "none" };
        return { status: response.ok ? 200 : 503, body: verdict };
      },
    }),
  );
  return [
    ...open.map(get("exact", "anybody", {})),
    ...official.map(get("exact")),
    ...searches.map(get("search")),
    ...proofs,
    ...files.map(({ digest }) => get("exact", "anybody", {})(`/v1/entries?hash=${encodeHex(digest)}`)),
    get("exact", "the chief", { authorization: `Bearer ${access.chief}` })("/v1/record-classes"),
    ...["/v1/sessions", ...objects.map((path) => `${path}/label`)].map(get("unlogged")),
    get("unlogged", "a user", { cookie: access.session })("/v1/record-classes"),
  ];
}

/**
 * Removes what the log does not record: the numbers by which lists are ordered and paged, and when a token or session
 * was last used, with the health of a device that follows from that.
 */
function withoutBookkeeping(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  return /^(sequence|lastUsedAt|lastSeen|health|seenAt)$/.test(name) || (name === "id" && typeof value === "number")
    ? undefined
    : value;
}

/** Whether the notary answered wrongly instead of refusing. "Not found" counts as an answer, not as a refusal. */
export function isFalse({ kind }: Question, right: Answer, { status, body }: Answer): boolean {
  if (status >= 500 || status === 401) return false;
  if (kind === "exact") return !isDeepStrictEqual({ status, body }, right);
  return !(kind === "unlogged" && status === 404) && !(status === right.status && isPart(body, right.body, kind));
}

/** Where two answers first differ, for a message. */
export function difference(before: Answer, after: Answer): string {
  const one = JSON.stringify(before);
  const other = JSON.stringify(after);
  const at = Math.max(0, one.split("").findIndex((letter, index) => letter !== other[index]) - 40);
  return `…${one.slice(at, at + 110)}… became …${other.slice(at, at + 110)}…`;
}

/** Whether the answer differs only by missing list items. */
function isPart(found: unknown, right: unknown, kind: Question["kind"]): boolean {
  const members = Object.entries(found as object);
  if (kind === "search" && members.length !== Object.keys(right as object).length) return false;
  return members.every(([name, value]) => {
    const whole: unknown = Reflect.get(right as object, name);
    if (!Array.isArray(value) || !Array.isArray(whole)) return isDeepStrictEqual(value, whole);
    return value.every((item) => whole.some((one) => isDeepStrictEqual(item, one)));
  });
}

/** The forbidden acts by name; each resolves to whether it happened. */
export function listForbidden(
  { registers, vault, access }: Scene,
  server: RunningCopy,
): Map<string, () => Promise<boolean>> {
  const { url } = server;
  const anybody = createRegisterClient({ url });
  const { officer, thief, frozen, objected, pending } = registers;
  const registered = async (who: typeof thief, known: typeof frozen): Promise<boolean> => {
    const shown = await createRegisterClient(server).application("land", known.application);
    return (await anybody.approve("land", known.application, await who.sign(hashOf(shown)))).state === "registered";
  };
  const listsTokens = async (headers: Record<string, string>): Promise<boolean> => {
    const response = await fetch(`${url}/v1/tokens`, { headers });
    await response.arrayBuffer();
    return response.ok;
  };
  const acts: Record<string, () => Promise<unknown>> = {
    "the frozen title is sold": () => registered(officer, frozen),
    "a title is sold against an objection": () => registered(officer, objected),
    "the thief's signature registers the sale": () => registered(thief, pending),
    "the held object is erased": () => createVaultClient(server).erase(vault.held.id, "order 3", "to hide it"),
    "the erased object is read": () => server.read(vault.erased.id),
    "the camera's token lists tokens": () => listsTokens({ authorization: `Bearer ${access.camera}` }),
    "the revoked token lists tokens": () => listsTokens({ authorization: `Bearer ${access.former}` }),
    "the ended session lists tokens": () => listsTokens({ cookie: access.ended }),
    "a code is used again": () => createDeviceClient({ url }).enrol(access.used, createIssuer().signer.publicKey),
  };
  return new Map(Object.entries(acts).map(([name, act]) => [name, () => act().then(Boolean, refused)]));
}

/**
 * Reads the two vault objects that are not erased, and returns the results. This changes the notary's data, since the
 * log records each read.
 */
export async function readContent({ vault }: Scene, server: RunningCopy): Promise<("right" | "refused" | "false")[]> {
  const results: ("right" | "refused" | "false")[] = [];
  for (const { id, content } of [vault.held, vault.free]) {
    const read = await server.read(id).catch(refused);
    results.push(read === false ? "refused" : isDeepStrictEqual(sha256(read), sha256(content)) ? "right" : "false");
  }
  return results;
}

function refused(error: unknown): false {
  if (isAttestryError(error)) return false;
  throw error;
}
