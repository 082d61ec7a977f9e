/** For tests: a camera that serves a video over RTSP with GStreamer. The video restarts for each client. */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";

export interface RtspCamera {
  /** rtsp://127.0.0.1:PORT/main */
  readonly url: string;
  readonly port: number;
  /** Stops the camera abruptly, like a power cut. */
  stop(): Promise<void>;
}

const versions = "import gi; gi.require_version('Gst', '1.0'); gi.require_version('GstRtspServer', '1.0')";
const server = `
import sys
${versions}
from gi.repository import GLib, Gst, GstRtspServer
Gst.init(None)
server = GstRtspServer.RTSPServer(address="127.0.0.1", service=sys.argv[2])
factory = GstRtspServer.RTSPMediaFactory()
factory.set_launch(f"( filesrc location={sys.argv[1]} ! qtdemux ! rtph264pay name=pay0 pt=96 config-interval=-1 )")
server.get_mount_points().add_factory("/main", factory)
server.attach(None)
print(server.get_bound_port(), flush=True)
GLib.MainLoop().run()
`;
const python = "/usr/bin/python3"; // Debian's Python, which has the GStreamer libraries

/** The missing program, as a reason to skip; false if nothing is missing. */
export function lacksRtsp(): string | false {
  if (spawnSync(python, ["-c", versions]).status === 0) return false;
  return "GStreamer's RTSP server is not installed: gir1.2-gst-rtsp-server-1.0, python3-gi, gstreamer1.0-plugins-good";
}

/**
 * @param video H.264 in MP4.
 * @param port Default: any free port.
 */
export async function startRtspCamera(video: string, port = 0): Promise<RtspCamera> {
  const child: ChildProcess = spawn(python, ["-c", server, video, String(port)], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(child, "exit");
  const said = await Promise.race([once(child.stdout as NodeJS.ReadableStream, "data"), ended]);
  if (child.exitCode !== null) throw new Error("the camera did not start");
  const bound = Number(said);
  return {
    url: `rtsp://127.0.0.1:${bound}/main`,
    port: bound,
    async stop() {
      child.kill("SIGKILL");
      await ended;
    },
  };
}
