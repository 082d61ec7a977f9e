/** For tests and benchmarks: a real MQTT broker, Debian's `mosquitto`, on a port of its own. */
import { spawn, spawnSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findPort } from "../../network/src/free-ports.ts";

export interface Broker {
  /** mqtt://127.0.0.1:PORT */
  readonly url: string;
  /** Resolves when a client of that name has subscribed that many times. */
  subscribed(client: string, count?: number): Promise<void>;
  stop(): Promise<void>;
}

const path = `${process.env["PATH"]}:/usr/sbin`;

export function hasBroker(): boolean {
  return spawnSync("mosquitto", ["-h"], { env: { PATH: path } }).error === undefined;
}

export async function startBroker(): Promise<Broker> {
  const folder = mkdtempSync(join(tmpdir(), "attestry-broker-"));
  const port = await findPort();
  const config = join(folder, "mosquitto.conf");
  writeFileSync(config, `listener ${port} 127.0.0.1\nallow_anonymous true\npersistence false\n`);
  const child = spawn("mosquitto", ["-c", config, "-v"], { env: { PATH: path }, stdio: ["ignore", "ignore", "pipe"] });
  let said = "";
  const news = new EventEmitter();
  child.stderr.on("data", (text) => {
    said = (said + text).slice(-1_000_000); // the broker logs every message
    news.emit("said");
  });
  const until = async (text: string, count = 1): Promise<void> => {
    while (said.split(text).length <= count) await once(news, "said");
  };
  await until(" running");
  return {
    url: `mqtt://127.0.0.1:${port}`,
    subscribed: (client, count) => until(`Sending SUBACK to ${client}`, count),
    async stop() {
      child.kill();
      if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
