/** For tests: a device with an in-memory notary, whose interfaces can all be observed and made to fail. */
import { renameSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { AttestryError, parseStatement, type Trust } from "@attestry/core";
import { testLog, testSigner } from "../../core/test-kit/log.ts";
import {
  type Clock,
  type Device,
  type DeviceOptions,
  type FinishedRecording,
  noAttester,
  openDevice,
  type SourceChunk,
  systemClock,
} from "../src/index.ts";

export interface TestDevice {
  readonly device: Device;
  /** The number of marks in each registered statement. */
  readonly registered: number[];
  readonly recorded: FinishedRecording[];
  readonly troubles: string[];
  readonly link: TestLink;
  /** Trust settings that name the device's notary. */
  readonly trust: Trust;
}

export interface TestLink {
  isCut: boolean;
  /** The simulated delay of a request to the notary and of its answer, in milliseconds. */
  delay: number;
}

export interface TestDeviceOptions extends Partial<Pick<DeviceOptions, "makeRoom" | "attester">> {
  readonly folder: string;
  readonly clock?: Clock;
  /** The log's time, in seconds. Default: `logTime`. */
  readonly time?: number;
  /** Called before and after each external action of the device. */
  step?(what: string, about?: string): void;
}

export const logTime = 1_790_000_000;

export function testDevice(options: TestDeviceOptions): TestDevice {
  const { folder, clock = systemClock, step = () => {}, makeRoom, attester = noAttester, time = logTime } = options;
  const log = testLog("log.example.gov/1", time);
  const signer = testSigner();
  const registered: number[] = [];
  const recorded: FinishedRecording[] = [];
  const troubles: string[] = [];
  const link: TestLink = { isCut: false, delay: 0 };
  const sign = (data: Uint8Array): Promise<Uint8Array> => {
    step("sign");
    return signer.sign(data);
  };
  const device = openDevice({
    name: "cam",
    folder,
    signedNameOf: (file) => file,
    attester,
    clock: {
      now: () => {
        step("clock");
        return clock.now();
      },
      elapsed: clock.elapsed,
    },
    identity: () => ({
      signer: { publicKey: signer.publicKey, sign },
      issuer: "https://police.example.gov",
    }),
    connection: {
      async register(statement) {
        step("register");
        await sleep(link.delay);
        if (link.isCut) throw new AttestryError("UNAVAILABLE_SERVER");
        const { recording, issuedAt = 0, subject } = parseStatement(statement);
        if (issuedAt > time + 300) throw new AttestryError("POLICY_CLAIMS"); // as a notary does
        const proof = await log.proof(log.append(statement));
        registered.push(recording?.size ?? 0);
        step("registered", `${subject} ${recording?.size}`);
        await sleep(link.delay);
        return proof;
      },
      time: async () => time,
    },
    newestCheckpoint: async () => undefined,
    writeProof(path, proof) {
      step("write");
      try {
        writeFileSync(`${path}.tmp`, proof);
      } catch (cause) {
        throw new AttestryError("UNAVAILABLE_STORAGE", undefined, { cause });
      }
      renameSync(`${path}.tmp`, path);
      step("written");
    },
    makeRoom: makeRoom ?? (async () => false),
    onProof: (one) => void recorded.push(one),
    onTrouble: (error) => void troubles.push(error.code),
  });
  return { device, registered, recorded, troubles, link, trust: log.trust };
}

/** Yields the content in chunks, with some milliseconds between them. */
export async function* piecesOf(content: Uint8Array, length: number, apart = 0): AsyncGenerator<SourceChunk> {
  for (let at = 0; at < content.length; at += length) {
    yield { bytes: content.subarray(at, at + length) };
    if (apart > 0) await sleep(apart);
  }
}
