/** Runs a command again and again behind a proxy that loses each of its requests in turn. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Json, run, runJson, type Scope, startSuite } from "../program.ts";
import { withYes } from "../with-yes.ts";
import { faults, startLosingProxy } from "./proxy.ts";

/** A notary that scenarios reach directly, to prepare a trial and to see its effect. */
export interface Office {
  readonly suite: Scope;
  /** The commands' working folder. */
  readonly home: string;
  /** The notary's data folder. */
  readonly data: string;
  readonly url: string;
  /** The content of `admin.token`. */
  readonly token: string;
  /** Runs a command line, split at its spaces, which must succeed. Returns its last JSON value. */
  must(line: string): Promise<Json>;
  /** As `must`, for a command that takes no notary. */
  local(line: string): Promise<Json>;
  /** As `must`, but the command may fail. Returns all its JSON values. */
  ask(line: string): Promise<Json[]>;
  /** The notary's JSON answer to its administrator. */
  get(path: string): Promise<Json>;
  /** Writes a file, by default with its own name as content, and returns the name. */
  write(name: string, content?: string | Uint8Array): string;
  /** Does the work the first time that it is asked for under this name. */
  once<T>(name: string, work: () => Promise<T>): Promise<T>;
}

export interface Trial {
  /** What follows the command's name, split at its spaces. */
  readonly args: string;
  /** Whether the notary shows the command's whole effect. @param said the command's last JSON value, to find it by */
  isDone(said: Json): Promise<boolean>;
  /** The data folder, if it is not the notary's. */
  readonly data?: string;
  /** The command changes the data folder before it writes to the notary, so a failed run has done a part of the work. */
  readonly writesFolder?: boolean;
}

/** Prepares a command that has something to do. @param id a word that no other trial has */
export type Scenario = (office: Office, id: string) => Promise<Trial>;

/** Starts a notary with its proxy. The returned function fails unless each run has its whole effect or an error. */
export async function startTrials(): Promise<(command: string, scenario: Scenario) => Promise<void>> {
  const office = await openOffice();
  const proxy = await startLosingProxy(office.suite, office.url);
  const env = { ATTESTRY_TOKEN: office.token }; // the proxy's address gets no token that is not named
  let count = 0;
  return async (command, scenario) => {
    const wrong: string[] = [];
    let trial: Trial | undefined;
    for (let position = 0; ; position++) {
      for (const fault of faults) {
        trial ??= await scenario(office, `n${++count}x`);
        const { args, isDone, data = office.data, writesFolder }: Trial = trial;
        const traffic = proxy.lose(position, fault);
        const line = `${command} ${args} --server ${proxy.url} --data ${data}`;
        const { code, values, stdout, stderr } = await runJson(withYes(line.split(/ +/)), { home: office.home, env });
        const isWhole = code === 0 && (await isDone(values.at(-1)));
        if (traffic.lost === undefined) {
          assert.ok(isWhole && position > 0, `With no request lost, ${line} exits with ${code}: ${stdout}${stderr}`);
          return assert.deepEqual(wrong, []);
        }
        const isError = code !== 0 && /"(error|problems?)":/.test(stdout) && !/FATAL_/.test(stdout);
        if (!isWhole && !isError) wrong.push(`${traffic.lost}, ${fault}: exit ${code}, ${stdout}${stderr}`);
        if (!isError || traffic.hasWritten || writesFolder) trial = undefined; // otherwise the same work is still to do
      }
    }
  };
}

export async function openOffice(): Promise<Office> {
  const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger", "--alerts-within", "127.0.0.1"]);
  const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
  const headers = { authorization: `Bearer ${token}` };
  const done = new Map<string, Promise<unknown>>();
  async function succeed(args: readonly string[]): Promise<Json> {
    const { code, stdout, stderr } = await run(withYes([...args, "--json"]), { home });
    assert.equal(code, 0, `${args.join(" ")}: ${stdout}${stderr}`);
    return JSON.parse(stdout.trim().split("\n").at(-1) || "null");
  }
  return {
    suite,
    home,
    data: notary.data,
    url: notary.url,
    token,
    must: (line) => succeed([...line.split(/ +/), ...notaryArgs]),
    local: (line) => succeed(line.split(/ +/)),
    ask: async (line) => (await runJson([...line.split(/ +/), ...notaryArgs], { home })).values,
    get: async (path) => (await fetch(notary.url + path, { headers })).json(),
    write(name, content = name) {
      writeFileSync(join(home, name), content, { mode: 0o600 });
      return name;
    },
    once<T>(name: string, work: () => Promise<T>): Promise<T> {
      if (!done.has(name)) done.set(name, work());
      return done.get(name) as Promise<T>;
    },
  };
}
