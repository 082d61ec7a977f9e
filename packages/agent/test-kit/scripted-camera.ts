/**
 * For tests: a camera that follows a script, over RTSP or as MJPEG over HTTP. It films ten pictures a second, and its
 * sound beeps in the script's last second but one. Times are milliseconds since the start of filming.
 */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

export type Incident = { readonly atMs: number; readonly ms: number } & (
  | { readonly kind: "the clock is set"; readonly shownIn: "sender reports" | "time stamps" }
  /** Nothing is lost: the packets come late, all at once. */
  | { readonly kind: "the network stalls" }
  | { readonly kind: "the network loses everything" }
  | { readonly kind: "the picture stops" }
  /** The camera films nothing, and its clock stands still. */
  | { readonly kind: "the camera hangs" }
);

export interface Script {
  readonly format: "H.264" | "H.264 with B-frames" | "MJPEG";
  /** MJPEG has none. */
  readonly hasSound: boolean;
  readonly durationMs: number;
  readonly incidents: readonly Incident[];
}

/** A picture, or a tenth of a second of sound. */
export interface Shot {
  readonly isPicture: boolean;
  readonly filmedMs: number;
  readonly sentMs: number;
  readonly arrivesMs: number;
  readonly units: readonly Buffer[];
}

const frameMs = 100;
const picturesPerKeyFrame = 20;
const tracks = [
  { type: 96, ticksPerMs: 90, reportsAtMs: 0 },
  { type: 0, ticksPerMs: 8, reportsAtMs: 700 },
] as const;
const reportIntervalMs = 2000;

export const beepMsOf = ({ durationMs }: Script): number => durationMs - 2000;

const groups = new Map<string, { readonly position: number; readonly units: Buffer[] }[]>();

/** The pictures from one key frame to the next, in the order in which they are sent. */
function groupOf(format: Script["format"]): { readonly position: number; readonly units: Buffer[] }[] {
  const input = `-v error -f lavfi -i testsrc2=s=64x48:r=10 -frames:v ${format === "MJPEG" ? 1 : picturesPerKeyFrame}`;
  const ffmpeg = (args: string): Buffer => execFileSync("ffmpeg", `${input} ${args} pipe:1`.split(" "));
  if (format === "MJPEG") {
    const units = [ffmpeg("-f mjpeg")];
    return Array.from({ length: picturesPerKeyFrame }, (_, position) => ({ position, units }));
  }
  const options = `repeat-headers=1:scenecut=0:b-adapt=0:bframes=${format === "H.264" ? 0 : 3}`;
  const video = ffmpeg(`-c:v libx264 -x264-params ${options} -f mp4 -movflags empty_moov`);
  const probe = "-v error -show_entries packet=pts_time,pos,size -of json -".split(" ");
  const { packets } = JSON.parse(execFileSync("ffprobe", probe, { input: video, encoding: "utf8" }));
  return packets.map(({ pts_time, pos, size }: Record<string, string>) => {
    const units = [];
    for (let at = Number(pos); at < Number(pos) + Number(size); at += 4 + video.readUInt32BE(at))
      units.push(video.subarray(at + 4, at + 4 + video.readUInt32BE(at)));
    return { position: Math.round(10 * (Number(pts_time) - Number(packets[0].pts_time))), units };
  });
}

/** What reaches the recorder, in that order. */
export function shotsOf(script: Script): Shot[] {
  const { format, hasSound, durationMs, incidents } = script;
  if (!groups.has(format)) groups.set(format, groupOf(format));
  const shots: Shot[] = [];
  for (let sentMs = 0; sentMs < durationMs; sentMs += frameMs) {
    const current = incidents.filter(({ atMs, ms }) => sentMs >= atMs && sentMs < atMs + ms);
    const has = (kind: Incident["kind"]): Incident | undefined => current.find((incident) => incident.kind === kind);
    if (has("the network loses everything") || has("the camera hangs")) continue;
    const stall = has("the network stalls");
    const arrivesMs = Math.max(stall ? stall.atMs + stall.ms : sentMs, shots.at(-1)?.arrivesMs ?? 0);
    const index = (sentMs / frameMs) % picturesPerKeyFrame;
    const { position = 0, units = [] } = groups.get(format)?.[index] ?? {};
    if (!has("the picture stops"))
      shots.push({ isPicture: true, filmedMs: sentMs + (position - index) * frameMs, sentMs, arrivesMs, units });
    const isBeep = sentMs >= beepMsOf(script) && sentMs < beepMsOf(script) + 500;
    const sound = Buffer.alloc(8 * frameMs, isBeep ? Buffer.of(16, 16, 16, 144, 144, 144) : 255);
    if (hasSound) shots.push({ isPicture: false, filmedMs: sentMs, sentMs, arrivesMs, units: [sound] });
  }
  return shots;
}

const words = (...values: number[]): Buffer =>
  Buffer.concat(values.map((value) => Buffer.from(new Uint32Array([value]).buffer).reverse()));

/** RFC 2326 §10.12: packets inside the RTSP connection. */
function interleave(channel: number, ...parts: Buffer[]): Buffer {
  const packet = Buffer.concat(parts);
  return Buffer.concat([words(0x24_000000 + (channel << 16) + packet.length), packet]);
}

/** Returns a function that turns each shot into its RTP packets and sender reports (RFC 3550). */
function createRtpWriter({ incidents }: Script): (shot: Shot) => Buffer {
  const states = tracks.map((track) => ({ ...track, sequence: 0, nextReportMs: Number(track.reportsAtMs) }));
  return ({ isPicture, filmedMs, sentMs, units }) => {
    const number = isPicture ? 0 : 1;
    const track = states[number] as (typeof states)[number];
    const steps = incidents.flatMap((step) => (step.kind === "the clock is set" && step.atMs <= sentMs ? step : []));
    const stampSteps = steps.filter(({ shownIn }) => shownIn === "time stamps");
    const stepMs = (some: readonly Incident[]): number => some.reduce((sum, { ms }) => sum + ms, 0);
    const hangs = incidents.filter(({ kind, atMs }) => kind === "the camera hangs" && atMs <= sentMs);
    const clockMs = filmedMs - stepMs(hangs);
    const stamp = 1e6 + (clockMs + stepMs(stampSteps)) * track.ticksPerMs;

    const packets = units.map((unit, index) => {
      const marker = isPicture && index === units.length - 1 ? 0x80 : 0;
      const head = 0x80_000000 + ((marker + track.type) << 16) + (track.sequence++ % 0x1_0000);
      return interleave(2 * number, words(head, stamp, number + 1), unit);
    });
    if (sentMs < track.nextReportMs) return Buffer.concat(packets);

    track.nextReportMs = sentMs + reportIntervalMs;
    const seconds = 3.9e9 + (clockMs + stepMs(steps)) / 1000;
    const report = words(0x80c80006, number + 1, seconds, (seconds % 1) * 2 ** 32, stamp, 0, 0);
    return Buffer.concat([interleave(2 * number + 1, report), ...packets]);
  };
}

function toPart({ units: [picture = Buffer.alloc(0)] }: Shot): Buffer {
  const head = `--frame\r\nContent-Type: image/jpeg\r\nContent-Length: ${picture.length}\r\n\r\n`;
  return Buffer.concat([Buffer.from(head), picture, Buffer.from("\r\n")]);
}

function answerTo(request: string, { hasSound }: Script): string {
  if (request.startsWith("GET "))
    return "HTTP/1.0 200 OK\r\nContent-Type: multipart/x-mixed-replace; boundary=frame\r\n\r\n";
  const lines = ["RTSP/1.0 200 OK", /^CSeq:.*/im.exec(request)?.[0], "Session: 1"];
  const media = ["m=video 0 RTP/AVP 96", "a=rtpmap:96 H264/90000", "a=control:picture"];
  if (hasSound) media.push("m=audio 0 RTP/AVP 0", "a=control:sound");
  const body = request.startsWith("DESCRIBE ") ? ["v=0", "s=camera", "t=0 0", ...media, ""].join("\r\n") : "";
  if (body !== "") lines.push("Content-Type: application/sdp", `Content-Length: ${body.length}`);
  if (request.startsWith("SETUP ")) lines.push(`Transport: RTP/AVP/TCP;unicast;${/interleaved=[\d-]+/.exec(request)}`);
  return `${lines.join("\r\n")}\r\n\r\n${body}`;
}

/**
 * Plays the script to each client, and then ends the connection.
 * @param isRealTime whether the camera keeps to the script's times. Otherwise it sends everything at once
 */
export async function startScriptedCamera(script: Script, isRealTime = false): Promise<{ url: string } & Disposable> {
  const shots = shotsOf(script);
  async function play(socket: Socket): Promise<void> {
    const [encode, startMs] = [script.format === "MJPEG" ? toPart : createRtpWriter(script), performance.now()];
    for (const shot of shots) {
      const waitMs = startMs + shot.arrivesMs - performance.now();
      if (isRealTime && waitMs > 0) await sleep(waitMs);
      if (socket.destroyed) return;
      socket.write(encode(shot));
    }
    socket.end();
  }

  const server = createServer({ noDelay: true }, (socket) => {
    socket.on("error", () => socket.destroy());
    socket.on("data", (bytes) => {
      const request = bytes.toString("latin1");
      if (/^[A-Z_]+ /.test(request) && socket.writable) socket.write(answerTo(request, script));
      if (/^(GET|PLAY) /.test(request)) void play(socket);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const url = `${script.format === "MJPEG" ? "http" : "rtsp"}://127.0.0.1:${port}/main`;
  return { url, [Symbol.dispose]: () => void server.close() };
}
