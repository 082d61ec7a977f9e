/** Finds the addresses on which a process listens, on Linux. */
import { existsSync, readdirSync, readFileSync, readlinkSync } from "node:fs";

/** The addresses of a process's listening sockets, in the form of proc_net(5). */
export function listeningAt(pid: number): string[] {
  const own = readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${fd}`);
    } catch {
      return []; // the process has closed the descriptor meanwhile
    }
  });
  const rows = ["tcp", "tcp6", "udp", "udp6"]
    .map((table) => `/proc/${pid}/net/${table}`)
    .filter(existsSync)
    .flatMap((file) => readFileSync(file, "utf8").split("\n"))
    .map((row) => row.trim().split(/\s+/));
  const waiting = rows.filter((row) => row[2]?.endsWith(":0000") && own.includes(`socket:[${row[9]}]`));
  return [...new Set(waiting.map((row) => row[1]?.split(":")[0] ?? ""))];
}
