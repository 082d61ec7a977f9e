/**
 * Rotation of the key-encryption key: a new one is created, every data key is re-wrapped with it in the background, and
 * the old ones are deleted on request. If some data keys are still wrapped with an old key, `rotate` creates no new
 * key, and only wraps them again. So it resumes an interrupted rotation.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Logger } from "pino";
import type { Catalogue } from "./catalogue/catalogue.ts";
import type { RotatingKeys } from "./keys/key-wrapper.ts";
import type { VaultOptions } from "./vault-options.ts";

/** The state of the vault's keys. */
export interface VaultKeyState {
  /** The current key-encryption key. */
  readonly key: string;
  /** The number of data keys that are still wrapped with another key. If it is not 0, a rotation is unfinished. */
  readonly pending: number;
  /** The last rotation since the notary started; on a shared database, that of any running notary. */
  readonly rotation: {
    readonly state: "none" | "running" | "done" | "failed";
    readonly done: number;
    readonly total: number;
    /** Why the rotation failed. If it is started again, it resumes. */
    readonly problem?: string;
  };
}

export interface RotateOptions {
  /** Delete the keys that are no longer needed. */
  readonly forget?: boolean | undefined;
  /** Called before anything is changed, but not for refused requests. If it rejects, nothing is changed. */
  readonly onBegin?: (() => Promise<void>) | undefined;
}

export interface KeyRotation {
  /**
   * Starts a rotation, and resolves when the new key exists; re-wrapping runs in the background. Does nothing while one
   * is running.
   * @throws POLICY_FORBIDDEN when the key store does not allow this program to create or delete keys
   */
  rotate(options?: RotateOptions): Promise<VaultKeyState>;
  readKeyState(): Promise<VaultKeyState>;
  /** Stops a running rotation between two keys. */
  stop(): Promise<void>;
}

export interface KeyRotationDeps {
  readonly catalogue: Pick<Catalogue, "countKeys" | "listWrapperIds">;
  readonly keys: RotatingKeys;
  readonly checkKeyCurrent?: VaultOptions["checkKeyCurrent"];
  readonly onNewKey?: VaultOptions["onNewKey"];
  readonly peers?: VaultOptions["peers"];
  rewrap(onProgress: (done: number, total: number) => void, signal: AbortSignal): Promise<number>;
  readonly logger: Logger;
}

/** What a notary tells the others of its last rotation, since a load balancer may send a question to any of them. */
interface PublishedRotation {
  readonly rotation: VaultKeyState["rotation"];
  /** Greater than that of every rotation before it. */
  readonly number: number;
}

const peerTopic = "vault rotation";

export function createKeyRotation(deps: KeyRotationDeps): KeyRotation {
  const { catalogue, keys, rewrap, peers, logger } = deps;
  let rotation: VaultKeyState["rotation"] = { state: "none", done: 0, total: 0 };
  let runningRotation: Promise<void> | undefined;
  let pendingStart: Promise<void> | undefined;
  const stopController = new AbortController();

  let rotationNumber = 0;
  peers?.publish(peerTopic, (): PublishedRotation => ({ rotation, number: rotationNumber }));

  async function findLastRotation(): Promise<PublishedRotation> {
    // harmless: tried again; it also reads the others' heartbeats, and the earlier ones do if it fails
    await peers?.sendHeartbeat().catch(() => {});
    const published = peers?.readPublished<PublishedRotation>(peerTopic) ?? [];
    return published.reduce((last, other) => (other.number > last.number ? other : last), {
      rotation,
      number: rotationNumber,
    });
  }

  /** Takes the other notaries' new keys, and tells whether the newest is missing nevertheless. */
  async function lacksNewestKey(): Promise<boolean> {
    const check = deps.checkKeyCurrent?.() ?? Promise.resolve();
    return check.then(() => false, fallbackIf(hasCode("UNAVAILABLE_KEYS"), true));
  }

  async function readKeyState(): Promise<VaultKeyState> {
    const last = await findLastRotation();
    await lacksNewestKey();
    return { key: keys.id, pending: await catalogue.countKeys(keys.id), rotation: last.rotation };
  }

  /** @throws POLICY_FORBIDDEN for what can only be done in the key store itself */
  async function begin({ forget: deleteOldKeys = false, onBegin }: RotateOptions): Promise<void> {
    if (deleteOldKeys && keys.retire === undefined) {
      throw new AttestryError(
        "POLICY_FORBIDDEN",
        `This program cannot delete keys where ${keys.id} is stored. Delete the old ones there.`,
      );
    }
    const last = await findLastRotation();
    if (last.rotation.state === "running") return;
    // A notary that lacks the newest key must not make its own, older one the current key again.
    const needsKey = (await lacksNewestKey()) || (await catalogue.countKeys(keys.id)) === 0;
    if (needsKey && keys.addKey === undefined) {
      const message = `Everything is wrapped with ${keys.id}, and this program cannot create a key there. Create it there, restart the notary, then rotate.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    }
    await onBegin?.();
    if (needsKey) await keys.addKey?.();
    await deps.onNewKey?.(keys.id);
    rotation = { state: "running", done: 0, total: 0 };
    rotationNumber = last.number + 1;
    runningRotation = run(deleteOldKeys).finally(() => {
      runningRotation = undefined;
    });
  }

  async function run(deleteOldKeys: boolean): Promise<void> {
    try {
      const onProgress = (done: number, total: number): void => {
        rotation = { state: "running", done, total };
      };
      await rewrap(onProgress, stopController.signal);
      if (stopController.signal.aborted) return;
      if (deleteOldKeys) await keys.retire?.(new Set(await catalogue.listWrapperIds()));
      rotation = { ...rotation, state: "done" };
    } catch (error) {
      logger.error({ err: error }, "some of the vault's keys could not be re-wrapped");
      const problem = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
      rotation = { ...rotation, state: "failed", problem };
    }
  }

  return {
    readKeyState,
    async rotate(options = {}): Promise<VaultKeyState> {
      if (stopController.signal.aborted) throw new AttestryError("UNAVAILABLE_STOPPING");
      if (runningRotation === undefined) {
        pendingStart ??= begin(options).finally(() => {
          pendingStart = undefined;
        });
        await pendingStart;
      }
      return readKeyState();
    },
    async stop(): Promise<void> {
      stopController.abort();
      await pendingStart?.catch(() => {}); // harmless: awaited elsewhere
      await runningRotation;
    },
  };
}
