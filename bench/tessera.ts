/** Builds and starts the peer for registration: a minimal server on Tessera, another transparency log. It needs Go. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

export interface RunningTessera extends Disposable {
  readonly url: string;
}

/** Returns undefined, and prints the reason, if Go is not installed. */
export async function startTessera(folder: string): Promise<RunningTessera | undefined> {
  if (spawnSync("go", ["version"]).error !== undefined) {
    console.error("bench: registration is not compared with Tessera, since Go is not installed");
    return undefined;
  }

  const program = join(folder, "tessera-peer");
  execFileSync("go", ["build", "-o", program, "."], { cwd: join(import.meta.dirname, "tessera"), stdio: "inherit" });

  const server = spawn(program, [join(folder, "tessera-log")], { stdio: ["ignore", "pipe", "ignore"] });
  const lines = createInterface(server.stdout);
  const [url] = await Promise.race([once(lines, "line"), once(lines, "close")]);
  if (typeof url !== "string") throw new Error(`${program} ended before it listened`);
  return { url, [Symbol.dispose]: () => void server.kill("SIGKILL") };
}
