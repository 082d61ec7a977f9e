/** The ways in that keep a proof beside each file, behind one interface: the command, and the library. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { isAttestryError, type Signer } from "@attestry/core";
import { notarize, revoke, seal } from "../../src/library/index.ts";
import { type Json, runJson } from "../program.ts";
import type { Site } from "./site.ts";

/** `done`: the request was carried out. `already`: nothing was left to do. `refused`: an error says why. */
export interface Outcome {
  readonly status: "done" | "already" | "refused";
  readonly message?: string;
  /** The id of the stored file that the answer names. */
  readonly object?: string | undefined;
}

export interface NotarizeRequest {
  readonly subject?: string | undefined;
  readonly force?: boolean;
  readonly revive?: boolean;
  readonly addPage?: boolean;
  readonly store?: boolean;
  /** The path of the proof that the file replaces. */
  readonly supersedes?: string;
}

export interface Way {
  readonly name: string;
  /** Whether it takes a whole folder. */
  readonly isCommand: boolean;
  /** Returns each file's outcome by its path. */
  notarize(paths: readonly string[], request: NotarizeRequest): Promise<Map<string, Outcome>>;
  revoke(path: string, scope: "all" | undefined): Promise<Outcome>;
  seal(path: string, out: string, request: { subject: string | undefined; printAddress: boolean }): Promise<Outcome>;
}

/** With a key, the token only stores. */
export type Credential = { readonly key?: Signer; readonly token: string };

export const reason = "issued in error";
const portal = "https://deeds.example.gov";

/** Runs a command, and returns the outcome for each file that the output names, or else for `path`. */
export async function runForOutcomes(site: Site, args: readonly string[], path = ""): Promise<Map<string, Outcome>> {
  const { values, code, stderr } = await runJson([...args, ...site.args()], site);
  assert.notEqual(code, 3, `${args.join(" ")} did not finish: ${JSON.stringify(values)} ${stderr}`);
  const alarm = values.find(({ status }: Json) => status === "changed" || status === "failed");
  assert.ok(alarm === undefined || code !== 0, `${args.join(" ")} ended with success after ${JSON.stringify(alarm)}`);
  return new Map(values.map((value: Json) => [value.file ?? path, toOutcome(value)]));
}

export function toOutcome({ status, error, object }: Json): Outcome {
  if (error !== undefined) return { status: "refused", message: error.message };
  return { status: status === "already" ? "already" : "done", object: object?.id ?? object };
}

/** A failure of the server or the connection is no refusal, and fails the test. */
export const toRefusal = (error: unknown): Outcome | Promise<never> =>
  isAttestryError(error) && error.facts.exit !== 3 ? toOutcome({ error }) : Promise.reject(error);

/** For example, `{ addPage: true, subject: "A" }` gives `--add-page --subject A`. */
export const toFlags = (options: object): string[] =>
  Object.entries(options).flatMap(([name, value]) => {
    const flag = `--${name.replaceAll(/[A-Z]/g, "-$&").toLowerCase()}`;
    return typeof value === "string" ? [flag, value] : value ? [flag] : [];
  });

export function createCommandWay(site: Site): Way {
  const runOne = async (args: string[], path: string) => (await runForOutcomes(site, args, path)).get(path) as Outcome;
  return {
    name: "the command",
    isCommand: true,
    notarize(paths, request) {
      const flags = toFlags({ ...request, reason: request.supersedes && reason });
      return runForOutcomes(site, ["notarize", ...paths, ...flags], paths[0]);
    },
    revoke: (path, scope) => runOne(["revoke", path, ...toFlags({ reason, all: scope === "all" })], path),
    seal: (path, out, { subject, printAddress }) =>
      runOne(["seal", path, ...toFlags({ out, subject, printAddress: printAddress && portal })], path),
  };
}

export function createLibraryWay(site: Site, credential: Credential): Way {
  const options = () => ({ ...site.options(), ...credential });
  const settle = (request: Promise<object>): Promise<Outcome> => request.then(toOutcome, toRefusal);
  return {
    name: "the library",
    isCommand: false,
    async notarize(paths, { supersedes, ...rest }) {
      const request = { ...options(), ...rest, supersedes: supersedes ? { proof: supersedes, reason } : undefined };
      return new Map(await Array.fromAsync(paths, async (path) => [path, await settle(notarize(path, request))]));
    },
    revoke: (path, scope) => settle(revoke(path, { ...options(), reason, ...(scope && { [scope]: true }) })),
    seal: (path, out, { subject, printAddress }) =>
      settle(seal(path, { ...options(), out, subject, printAddress: printAddress ? portal : undefined })),
  };
}

export const readProofBeside = (path: string): Uint8Array => readFileSync(`${path}.proof`);
