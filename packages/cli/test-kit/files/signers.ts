/** The two ways to sign, behind one interface: the command with a key, and the library with a token. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import { notarize, revoke, seal } from "../../src/library/index.ts";
import { type Json, runJson } from "../program.ts";

/** `done`: the request was carried out. `already`: nothing was left to do. `refused`: an error says why. */
export interface Outcome {
  readonly status: "done" | "already" | "refused";
  readonly message?: string;
  /** Whether the answer says that the file is stored. */
  readonly isStored?: boolean;
}

export interface NotarizeRequest {
  readonly subject?: string | undefined;
  readonly force?: boolean;
  readonly store?: boolean;
  /** The path of the proof that the file replaces. */
  readonly supersedes?: string;
}

export interface Signer {
  /** Whether it can store and watch, which need a key. */
  readonly hasKey: boolean;
  /** Returns each file's outcome by its path. */
  notarize(paths: readonly string[], request: NotarizeRequest): Promise<Map<string, Outcome>>;
  revoke(path: string, scope: "all" | "only" | undefined): Promise<Outcome>;
  seal(path: string, out: string, request: { subject: string | undefined; printAddress: boolean }): Promise<Outcome>;
}

/** The server, which gets another URL at each restart. */
export interface Site {
  readonly home: string;
  notary: { readonly url: string; readonly data: string };
}

const reason = "issued in error";
const portal = "https://deeds.example.gov";

/** Runs a command, and returns the outcome for each file that the output names, or else for `path`. */
export async function runForOutcomes(site: Site, args: readonly string[], path = ""): Promise<Map<string, Outcome>> {
  const { home, notary } = site;
  const { values, code, stderr } = await runJson([...args, "--server", notary.url, "--data", notary.data], { home });
  assert.notEqual(code, 3, `${args.join(" ")} did not finish: ${JSON.stringify(values)} ${stderr}`);
  return new Map(values.map((value: Json) => [value.file ?? path, toOutcome(value)]));
}

function toOutcome({ status, error, object }: Json): Outcome {
  if (error !== undefined) return { status: "refused", message: error.message };
  return { status: status === "already" ? "already" : "done", isStored: object !== undefined };
}

export function createKeySigner(site: Site): Signer {
  const option = (name: string, value: string | boolean | undefined): string[] =>
    typeof value === "string" ? [name, value] : value ? [name] : [];
  const runOne = async (args: string[], path: string) => (await runForOutcomes(site, args, path)).get(path) as Outcome;
  return {
    hasKey: true,
    notarize(paths, { subject, force, store, supersedes }) {
      const options = [...option("--subject", subject), ...option("--force", force), ...option("--store", store)];
      if (supersedes !== undefined) options.push("--supersedes", supersedes, "--reason", reason);
      return runForOutcomes(site, ["notarize", ...paths, ...options], paths[0]);
    },
    revoke: (path, scope) => runOne(["revoke", path, "--reason", reason, ...(scope ? [`--${scope}`] : [])], path),
    seal(path, out, { subject, printAddress }) {
      const options = [...option("--subject", subject), ...option("--print-address", printAddress && portal)];
      return runOne(["seal", path, "--out", out, ...options], path);
    },
  };
}

export function createTokenSigner(site: Site, token: string): Signer {
  const options = () => ({ server: site.notary.url, data: site.notary.data, token });
  const settle = (request: Promise<object>): Promise<Outcome> =>
    request.then(toOutcome, (error: unknown) =>
      isAttestryError(error) && error.facts.exit !== 3 ? toOutcome({ error }) : Promise.reject(error),
    );
  return {
    hasKey: false,
    async notarize(paths, { subject, force, supersedes }) {
      const request = {
        ...options(),
        subject,
        force,
        supersedes: supersedes ? { proof: supersedes, reason } : undefined,
      };
      return new Map(await Array.fromAsync(paths, async (path) => [path, await settle(notarize(path, request))]));
    },
    revoke: (path, scope) => settle(revoke(path, { ...options(), reason, ...(scope && { [scope]: true }) })),
    seal: (path, out, { subject, printAddress }) =>
      settle(seal(path, { ...options(), out, subject, printAddress: printAddress ? portal : undefined })),
  };
}

export const readProofBeside = (path: string): Uint8Array => readFileSync(`${path}.proof`);
