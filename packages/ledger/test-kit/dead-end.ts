/** For tests: a node that cannot be reached. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

/** Host and port of a server that closes every connection at once. It runs until the process ends. */
export async function openDeadEnd(): Promise<string> {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.unref().address() as AddressInfo).port}`;
}
