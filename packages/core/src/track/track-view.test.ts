import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { testRecording } from "../../test-kit/recording.ts";
import { fleetMessage } from "../../test-kit/telemetry.ts";
import { concatBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { selectMarks } from "../recording/recording.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { signStatement } from "../statement/statement.ts";
import { readSourceTracks } from "./track-view.ts";

const time = 1_800_000_000;
const messages = [0, 1, 2, 3, 4, 5].map((second) =>
  fleetMessage((time + second) * 1000, [{ id: "bus", latitude: 47 + second / 1024, longitude: -122 }]),
);
const { content, recording, head } = testRecording(concatBytes(...messages), messages[0]?.length ?? 0);
const log = testLog("example.com/log", time);
const claims = { issuer: "depot", subject: "fleet.pb", issuedAt: time, digest: sha256(content), recording: head };
const proof = parseProofFile(await log.proof(log.append(await signStatement(claims, testSigner()))));

const cases = [
  { keptSeconds: [0, 1, 2, 3, 4, 5], lineStarts: [0] },
  { keptSeconds: [2, 3, 4], lineStarts: [2] },
  { keptSeconds: [0, 1, 3, 4, 5], lineStarts: [0, 3] },
  { keptSeconds: [1, 3, 5], lineStarts: [1, 3, 5] },
];

for (const { keptSeconds, lineStarts } of cases)
  test(`a clip of the seconds ${keptSeconds} begins its lines at ${lineStarts}`, () => {
    const clip = concatBytes(...messages.filter((_, second) => keptSeconds.includes(second)));
    const excerpt = selectMarks(recording, ({ index }) => keptSeconds.includes(index - 1)); // the first mark is the start
    const [track = assert.fail()] = readSourceTracks(clip, { ...proof, recording: excerpt });
    const secondOf = (position: { readonly time?: number | undefined }): number => Number(position.time) / 1000 - time;
    assert.deepEqual(track.positions.map(secondOf), keptSeconds);
    assert.deepEqual(track.positions.filter(({ beginsLine }) => beginsLine).map(secondOf), lineStarts);
  });
