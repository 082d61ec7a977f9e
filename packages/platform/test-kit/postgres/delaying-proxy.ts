/** A TCP proxy that disconnects its client and later delivers what the client last sent, as a real network can. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface DelayingProxy {
  readonly port: number;
  /**
   * From now on, buffers what clients send, and disconnects each client that sends `bytes` or more. New clients are not
   * affected.
   */
  hold(bytes: number): void;
  /** Forwards the buffered data, and resolves when the server has answered it. */
  deliver(): Promise<void>;
  /** Forwards nothing that any client sends, a new one included, until the returned function is called. */
  stall(): () => void;
  close(): Promise<void>;
}

export async function createDelayingProxy(serverPort: number): Promise<DelayingProxy> {
  const sockets = new Set<Socket>();
  const kept: { upstream: Socket; bytes: Buffer }[] = [];
  let held: { limit: number; clients: WeakSet<Socket> } | undefined;
  let open: Socket[] = [];
  let isStalled = false;

  const server = createServer((client) => {
    const upstream = connect(serverPort, "127.0.0.1");
    for (const socket of [client, upstream]) sockets.add(socket.on("error", () => {}));
    open.push(client);
    let waiting: Buffer[] = [];
    upstream.on("data", (data) => void client.write(data));
    upstream.on("close", () => client.destroy());
    client.on("close", () => {
      if (waiting.length === 0) upstream.destroy();
    });
    client.on("data", (data: Buffer) => {
      if (held === undefined || !held.clients.has(client)) return void upstream.write(data);
      waiting.push(data);
      const bytes = Buffer.concat(waiting);
      if (bytes.length < held.limit) return;
      kept.push({ upstream, bytes });
      client.destroy();
      waiting = [bytes];
    });
    if (isStalled) client.pause();
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    hold(limit: number): void {
      held = { limit, clients: new WeakSet(open) };
      open = [];
    },
    async deliver(): Promise<void> {
      held = undefined;
      for (const { upstream, bytes } of kept.splice(0)) {
        const answered = once(upstream, "data");
        upstream.write(bytes);
        await answered;
        upstream.destroy();
      }
    },
    stall(): () => void {
      isStalled = true;
      for (const client of open) client.pause();
      return () => {
        isStalled = false;
        for (const client of open) client.resume();
      };
    },
    async close(): Promise<void> {
      for (const socket of sockets) socket.destroy();
      server.close();
      await once(server, "close");
    },
  };
}
