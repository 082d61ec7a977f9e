/**
 * Stand-ins for a distribution's programs. Each is a process that reports how it was started; the test then answers
 * requests in its place.
 */
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { dirname } from "node:path";
import { createInterface } from "node:readline";

/**
 * @param settings the program's environment, and its first argument as ARGUMENT
 * @returns A function that stops serving.
 */
export type Serve = (settings: Readonly<Record<string, string>>) => () => void;

/** @param version what the program prints when asked for its version */
export async function standIn(file: string, version: string, serve: Serve): Promise<void> {
  const server = createServer((socket) => {
    const settings: Record<string, string> = {};
    createInterface(socket).on("line", (line) => {
      if (line === "started") socket.once("end", serve(settings));
      else settings[line.slice(0, line.indexOf("="))] = line.slice(line.indexOf("=") + 1);
    });
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const script = `#!/bin/bash
case "$1" in *version) echo '${version}'; exit;; esac
exec 3<>/dev/tcp/127.0.0.1/${(server.address() as AddressInfo).port}
{ env | grep -E '^(CORE|ORDERER|CHAINCODE)_'; echo "ARGUMENT=$1"; echo started; } >&3
exec cat <&3
`;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, script, { mode: 0o755 });
}
