/** A file's packets as ffprobe reads them, which owes nothing to our own readers. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

export interface Packet {
  /** From 0. */
  readonly track: number;
  /** Seconds. */
  readonly time: number;
  readonly duration: number;
  readonly isKey: boolean;
  readonly bytes: Buffer;
}

type PrintedPacket = { stream_index: number } & Partial<
  Record<"pts_time" | "duration_time" | "flags" | "data", string>
>;

/** Rejects if ffprobe cannot read the file. */
export async function probePackets(path: string, ...options: readonly string[]): Promise<Packet[]> {
  const args = "-v quiet -show_data -show_entries packet=stream_index,pts_time,duration_time,flags,data -of json";
  const { stdout } = await promisify(execFile)("ffprobe", [...args.split(" "), ...options, path], {
    maxBuffer: 2 ** 28,
  });
  const { packets = [] } = JSON.parse(stdout) as { packets?: PrintedPacket[] };
  return packets.map(({ stream_index, pts_time, duration_time, flags = "", data = "" }) => ({
    track: stream_index,
    time: Number(pts_time),
    duration: Number(duration_time),
    isKey: flags.startsWith("K"),
    bytes: parseHexDump(data),
  }));
}

function parseHexDump(dump: string): Buffer {
  const lines = Array.from(dump.matchAll(/^\w{8}: (.{40})/gm), ([, hex = ""]) => hex.replaceAll(" ", ""));
  return Buffer.from(lines.join(""), "hex");
}
