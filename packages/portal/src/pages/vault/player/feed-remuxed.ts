/**
 * Feeds a remuxed stream to a player. The buffer holds one run of consecutive fragments; seeking outside that run
 * starts a new one.
 */
import { attach, event, roomFor } from "./media-source.ts";
import type { Remuxed } from "./remux.ts";

/**
 * Plays in `video` until `stop` is aborted.
 * @param size of the stream, in bytes
 * @throws the error that ends playback
 */
export async function feedRemuxed(
  video: HTMLMediaElement,
  stream: Remuxed,
  size: number,
  stop: AbortSignal,
): Promise<void> {
  const media = await attach(video, stop);
  if (stop.aborted) return;
  const buffer = media.addSourceBuffer(stream.type);
  media.duration = stream.duration;
  const room = roomFor(stream.duration, size);
  const bufferedTo = (): number => (buffer.buffered.length === 0 ? 0 : buffer.buffered.end(buffer.buffered.length - 1));

  async function removeUntil(second: number): Promise<void> {
    buffer.remove(0, second);
    await event(buffer, ["updateend"], stop);
  }

  /** Jumps over a hole in the buffer. Lost packets leave such holes, and the player would wait at one for ever. */
  function passHole(): void {
    const { buffered } = buffer;
    const ranges = Array.from({ length: buffered.length }, (_, at) => [buffered.start(at), buffered.end(at)] as const);
    const next = ranges.find(([, end]) => end > video.currentTime + 0.2);
    if (next !== undefined && next[0] > video.currentTime) video.currentTime = next[0];
  }

  /** Feeds fragments from the playback position on. Resolves when the user seeks to a position outside this run. */
  async function run(): Promise<void> {
    const sought = video.currentTime;
    const left = new AbortController();
    const signal = AbortSignal.any([stop, left.signal]);
    /** The seconds at which the buffered fragments begin. */
    const starts: number[] = [];
    let from = sought;
    const isOutside = (): boolean => video.currentTime < from || video.currentTime > Math.max(sought, bufferedTo()) + 1;
    video.addEventListener("seeking", () => isOutside() && left.abort(), { signal });
    // The position changes before "seeking" is fired. In between, the distance from the new position to this run would
    // be mistaken for a hole.
    const passHoleInRun = (): void => (isOutside() ? undefined : passHole());
    video.addEventListener("waiting", passHoleInRun, { signal });
    for await (const { bytes, at } of stream.fragmentsFrom(sought)) {
      if (at !== undefined) {
        while (!signal.aborted && bufferedTo() > video.currentTime + room)
          await event(video, ["timeupdate", "seeking"], signal);
        // Only whole fragments are removed, since removing a key frame also removes the frames that depend on it.
        const kept = starts.findLastIndex((start) => start < video.currentTime - room);
        if (kept > 0 && !signal.aborted) {
          starts.splice(0, kept);
          from = starts[0] as number;
          await removeUntil(from - 0.1);
        }
        starts.push(at);
      }
      if (signal.aborted) return;
      buffer.appendBuffer(bytes as BufferSource);
      await event(buffer, ["updateend"], stop);
      if (!signal.aborted) passHoleInRun();
    }
    if (!signal.aborted) media.endOfStream();
    await event(video, [], signal);
  }

  for (await run(); !stop.aborted; await run()) {
    await removeUntil(Number.POSITIVE_INFINITY);
    if (stop.aborted) return;
    buffer.abort(); // the run may have ended inside a fragment
  }
}
