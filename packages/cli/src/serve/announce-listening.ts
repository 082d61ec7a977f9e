/** Tells the service manager that started this server, if one did, that it listens. */
import { spawnSync } from "node:child_process";

/** `attestry service install` sets $ATTESTRY_SERVICE. @throws when systemd cannot be told, since it would wait for ever */
export function announceListening(): void {
  const manager = process.env["ATTESTRY_SERVICE"];
  if (manager === "windows") process.send?.("listening");
  if (manager !== "systemd") return;
  // Node has no datagrams on Unix sockets.
  const { status, error, stderr } = spawnSync("systemd-notify", ["--ready"], { encoding: "utf8" });
  if (status !== 0) throw new Error(`systemd-notify failed: ${error?.message ?? stderr}`);
}

export const isService = (): boolean => Boolean(process.env["ATTESTRY_SERVICE"]);

/** The last line of a server's welcome. */
export function formatStopHint(): string {
  return `${isService() ? "Run attestry service stop" : "Press Ctrl-C"} to stop. Start it again to continue.`;
}
