/** Runs a call again and again behind a proxy that changes each member of each of its answers in turn. */
import assert from "node:assert/strict";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { type Office, openOffice } from "../lost/trial.ts";
import { run } from "../program.ts";
import { withYes } from "../with-yes.ts";
import { type Change, listChanges, swapAll } from "./changes.ts";
import { type Exchange, startChangingProxy } from "./proxy.ts";

export interface Outcome {
  readonly isSuccess: boolean;
  /** What a command printed, or a function's result as JSON. */
  readonly shown: string;
  readonly exchanges: readonly Exchange[];
  /** What the folder `out` holds afterwards, by path. Each run begins with an empty one. */
  readonly files: ReadonlyMap<string, Buffer>;
}

export interface Connection {
  readonly server: string;
  readonly data: string;
  readonly token: string;
}

export interface Call {
  /** A command line, split at its spaces; or a use of the library. */
  readonly run: string | ((connection: Connection) => Promise<unknown>);
  /** Runs before each run, to undo the one before. */
  reset?(): Promise<void> | void;
  /** Throws unless the call has refused, or has done what it showed and was asked to do. */
  check(outcome: Outcome, honest: Outcome): void | Promise<void>;
  /** Changes that have deceived a released version, or that alter several members. Every tier tries them. */
  attacks?(twin: Outcome): Change[];
  /** Its requests differ from run to run, so answers cannot be replayed, and each run is prepared anew. */
  readonly isLive?: boolean;
  /** Whether all members of the notary's status are changed, and not only those that clients use. */
  readonly hasWholeStatus?: boolean;
  /** Another notary than the office's, and the option that names it. */
  readonly notary?: { readonly url: string; readonly option: string };
}

/** Prepares a call. @param id a word that no other call has, with a digit in it */
export type CallScenario = (office: Office, id: string) => Promise<Call>;

/** Starts a notary. The returned function tries the attacks and a sample of the changes, and returns their number. */
export async function startChangeTrials(): Promise<(scenario: CallScenario, sampleSize: number) => Promise<number>> {
  const office = await openOffice();
  const pinsPath = join(office.data, "known-logs.json");
  let count = 0;
  return async (scenario, sampleSize) => {
    const prepare = (): Promise<Call> => scenario(office, `n${++count}x`);
    const [twinCall, firstCall] = [await prepare(), await prepare()];
    const proxy = await startChangingProxy(office.suite, firstCall.notary?.url ?? office.url);
    const honest = await runCall(office, firstCall, proxy.url, proxy.begin({}));
    assert.ok(honest.isSuccess, honest.shown);
    await firstCall.check(honest, honest);
    const twin = await runCall(office, twinCall, proxy.url, proxy.begin({}));
    assert.ok(twin.isSuccess, twin.shown);
    const pins = existsSync(pinsPath) ? readFileSync(pinsPath) : '{"logs":[]}';
    const replay = firstCall.isLive ? undefined : [...honest.exchanges, ...twin.exchanges];
    // A run without changes shows that it is not the replaying that causes refusals.
    const baseline = replay ? await runCall(office, firstCall, proxy.url, proxy.begin({ replay })) : honest;
    assert.ok(baseline.isSuccess, baseline.shown);
    const changes = [
      swapAll(twin.exchanges),
      ...(firstCall.attacks?.(twin) ?? []),
      ...sampleCases(listChanges(honest.exchanges, twin.exchanges, firstCall.hasWholeStatus ?? false), sampleSize),
    ];
    const faults: string[] = [];
    for (const change of changes) {
      const call = firstCall.isLive ? await prepare() : firstCall;
      const outcome = await runCall(office, call, proxy.url, proxy.begin({ replay, change: change.apply }));
      writeFileSync(pinsPath, pins);
      try {
        await call.check(outcome, baseline);
        assert.ok(!/Internal error|Cannot read properties|is not a function/.test(outcome.shown), "it crashes");
        if (typeof call.run === "string")
          assert.ok(!/[^\P{Cc}\n]|\u202e|\nFORGED/u.test(outcome.shown), "it prints a control character");
      } catch (error) {
        const [reason] = (error as Error).message.split("\n");
        faults.push(`${change.name} → ${reason}: ${JSON.stringify(outcome.shown.slice(-200))}`);
      }
    }
    assert.ok(faults.length === 0, `${faults.length} of ${changes.length} changes:\n${faults.join("\n")}`);
    return changes.length;
  };
}

async function runCall(office: Office, call: Call, server: string, exchanges: Exchange[]): Promise<Outcome> {
  const folder = join(office.home, "out");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  await call.reset?.();
  const result = await invoke(office, call, server);
  const paths = globSync("**", { cwd: folder }).filter((path) => statSync(join(folder, path)).isFile());
  return { ...result, exchanges, files: new Map(paths.map((path) => [path, readFileSync(join(folder, path))])) };
}

async function invoke(office: Office, call: Call, server: string): Promise<Pick<Outcome, "isSuccess" | "shown">> {
  const { home, data, token } = office;
  if (typeof call.run !== "string")
    return call.run({ server, data, token }).then(
      (result) => ({ isSuccess: true, shown: JSON.stringify(result) ?? "" }),
      (error) => ({ isSuccess: false, shown: isAttestryError(error) ? error.message : `Internal error: ${error}` }),
    );
  const args = [...call.run.split(/ +/), call.notary?.option ?? "--server", server, "--data", data];
  const env = call.notary === undefined ? { ATTESTRY_TOKEN: token } : {};
  const { code, stdout, stderr } = await run(withYes(args), { home, env });
  return { isSuccess: code === 0, shown: stdout + stderr };
}
