/**
 * Intercepts `node:fs/promises` to simulate a power cut. It stops a process's changes to one folder at a chosen step,
 * and can then undo what was never synced. Nothing is really synced meanwhile. A step is one call that writes, renames
 * or syncs.
 */
import fs, { promises } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { dirname, join, resolve } from "node:path";
import { setImmediate } from "node:timers/promises";

/** "before": the step is not carried out; "half": half of a write is carried out. */
export type Cut = "before" | "half";

export interface CrashDisk {
  /**
   * Watches a folder. At that step, counted from 1, it calls `fall`, and no further call on that folder completes.
   * Rename the folder before it is used again, so that none of them completes later.
   */
  arm(root: string, step: number, cut: Cut, fall: () => void): void;
  /** Undoes changes that were not synced: each write with that probability, and the most recent changes of names. */
  loseUnsynced(probability: number): void;
  /** Stops watching the folder. */
  disarm(): Promise<void>;
}

interface Change {
  readonly kind: "write" | "name";
  /** The target whose sync makes the change durable: a file's inode, or a folder's path. */
  readonly target: string;
  undo(): void;
  /** Releases the resources that `undo` needs. */
  drop(): void;
}

const never = new Promise<never>(() => {});

/**
 * Intercepts the files of one folder at a time, for the rest of the process's life. `attic` is a folder on the same
 * disk.
 */
export function tapDisk(attic: string): CrashDisk {
  const original = { open: promises.open, rename: promises.rename, unlink: promises.unlink, mkdir: promises.mkdir };
  let handles: FileHandle[] = [];
  let changes: Change[] = [];
  let kept = 0;
  let run = { root: "", step: 0, cut: "before" as Cut, fall: (): void => {}, steps: 0, isDown: false };

  /** Whether a path is inside the watched folder, or is the folder that contains it. */
  const isTapped = (path: string) =>
    run.root !== "" && (resolve(path).startsWith(run.root) || resolve(path) === dirname(run.root));

  /**
   * Counts a step. Resolves to true if it may run, and to false if only half of its write may. After the cut it never
   * resolves.
   */
  async function reach(armed: typeof run, canHalve = false): Promise<boolean> {
    if (armed.isDown) return never;
    armed.steps += 1;
    if (armed.steps !== armed.step) return true;
    armed.isDown = true;
    if (canHalve && armed.cut === "half") return false;
    armed.fall();
    return never;
  }

  const noteName = (path: string, undo: () => void, drop = (): void => {}) =>
    void changes.push({ kind: "name", target: dirname(path), undo, drop });
  function settle(isSettled: (change: Change) => boolean): void {
    for (const change of changes.filter(isSettled)) change.drop();
    changes = changes.filter((change) => !isSettled(change));
  }

  function tapHandle(handle: FileHandle, path: string): FileHandle {
    const armed = run;
    const isFolder = fs.fstatSync(handle.fd).isDirectory();
    const target = isFolder ? resolve(path) : `inode ${fs.fstatSync(handle.fd).ino}`;
    handle.sync = async () => {
      await reach(armed);
      const covered = new Set(changes.filter((change) => change.target === target));
      // Lets other calls run meanwhile. A folder's sync is made slower, so that code which fails to await it is caught.
      for (let turn = isFolder ? 30 : 3; turn > 0; turn--) await setImmediate();
      if (!armed.isDown) settle((change) => covered.has(change));
    };
    handle.datasync = handle.sync;
    handle.truncate = async (length = 0) => {
      await reach(armed);
      const { size } = fs.fstatSync(handle.fd);
      const changed = saveRange(handle.fd, Math.min(length, size), Math.abs(size - length));
      changes.push({ kind: "write", target, ...changed });
      fs.ftruncateSync(handle.fd, length);
    };
    const change = async (position: number, length: number, make: (length: number) => number): Promise<number> => {
      const isWhole = await reach(armed, true);
      const part = isWhole ? length : Math.floor(length / 2);
      changes.push({ kind: "write", target, ...saveRange(handle.fd, position, part) });
      try {
        const bytesWritten = make(part);
        if (isWhole) return bytesWritten;
      } catch (error) {
        if (isWhole) throw error;
      }
      armed.fall();
      return never;
    };
    const write = async (bytes: Uint8Array, offset: number, length: number, position: number) => ({
      bytesWritten: await change(position, length, (part) => fs.writeSync(handle.fd, bytes, offset, part, position)),
      buffer: bytes,
    });
    const writev = async (buffers: readonly Uint8Array[], position: number) => {
      const length = buffers.reduce((sum, buffer) => sum + buffer.length, 0);
      const make = (part: number) => fs.writevSync(handle.fd, firstBytes(buffers, part), position);
      return { bytesWritten: await change(position, length, make), buffers };
    };
    handle.write = write as typeof handle.write;
    handle.writev = writev as typeof handle.writev;
    handles.push(handle);
    return handle;
  }

  // All changes below are made synchronously, so that none is in progress at the simulated crash.
  promises.open = (async (path: string, flags?: string | number, mode?: number) => {
    if (!isTapped(path)) return original.open(path, flags, mode);
    if (flags === "r" || flags === "r+" || fs.existsSync(path))
      return tapHandle(await original.open(path, flags, mode), path);
    await reach(run);
    fs.closeSync(fs.openSync(path, flags ?? "r", mode));
    noteName(path, () => fs.rmSync(path, { force: true }));
    return tapHandle(await original.open(path, "r+"), path);
  }) as typeof promises.open;
  promises.rename = (async (from: string, to: string) => {
    if (!isTapped(from) || !fs.existsSync(from)) return original.rename(from, to);
    await reach(run);
    fs.renameSync(from, to);
    noteName(to, () => fs.renameSync(to, from));
  }) as typeof promises.rename;
  promises.unlink = (async (path: string) => {
    if (!isTapped(path) || !fs.existsSync(path)) return original.unlink(path);
    await reach(run);
    const copy = join(attic, `kept-${kept++}`);
    fs.renameSync(path, copy);
    noteName(
      path,
      () => fs.renameSync(copy, path),
      () => fs.rmSync(copy, { force: true }),
    );
  }) as typeof promises.unlink;
  promises.mkdir = (async (path: string, options?: fs.MakeDirectoryOptions) => {
    if (!isTapped(path) || fs.existsSync(path)) return original.mkdir(path, options);
    await reach(run);
    const made = fs.mkdirSync(path, options);
    noteName(path, () => fs.rmSync(path, { recursive: true, force: true }));
    return made;
  }) as typeof promises.mkdir;
  syncBuiltinESMExports();

  return {
    arm: (root, step, cut, fall) => {
      run = { root: resolve(root), step, cut, fall, steps: 0, isDown: false };
    },
    loseUnsynced: (probability) => {
      // A folder's changes reach the disk in order, so it is the last ones that are lost.
      const firstLost = changes.findIndex(({ kind }) => kind === "name" && Math.random() < probability);
      const isLost = ({ kind }: Change, at: number) =>
        kind === "write" ? Math.random() < probability : firstLost !== -1 && at >= firstLost;
      const lost = changes.filter(isLost).reverse();
      for (const kind of ["write", "name"]) for (const change of lost) if (change.kind === kind) change.undo();
      settle(() => true);
    },
    disarm: async () => {
      run.isDown = true; // stops the calls that are still in progress
      run = { ...run, root: "" };
      settle(() => true);
      const left = handles;
      handles = [];
      for (const handle of left) await handle.close().catch(() => {});
    },
  };
}

function firstBytes(buffers: readonly Uint8Array[], length: number): Uint8Array[] {
  let left = length;
  return buffers.map((buffer) => {
    const part = buffer.subarray(0, left);
    left -= part.length;
    return part;
  });
}

/**
 * Saves a range of a file and the file's length, so that they can be restored. Uses its own descriptor, since the file
 * may be renamed.
 */
function saveRange(descriptor: number, position: number, length: number): Pick<Change, "undo" | "drop"> {
  const own = fs.openSync(`/proc/self/fd/${descriptor}`, "r+");
  const before = fs.fstatSync(own).size;
  const old = new Uint8Array(Math.max(0, length));
  const oldLength = fs.readSync(own, old, 0, old.length, position);
  const undo = () => {
    // A later write that was not lost may have made the file longer: then there are zeros where this one was.
    const isLast = position + length >= fs.fstatSync(own).size;
    fs.writeSync(own, old, 0, isLast ? oldLength : length, position);
    if (isLast) fs.ftruncateSync(own, before);
  };
  return { undo, drop: () => fs.closeSync(own) };
}
