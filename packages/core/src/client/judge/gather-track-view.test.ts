import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner } from "../../../test-kit/log.ts";
import { testRecording } from "../../../test-kit/recording.ts";
import { fleetMessage } from "../../../test-kit/telemetry.ts";
import { concatBytes, decodeUtf8, encodeHex, encodeUtf8 } from "../../bytes.ts";
import { keyThumbprint, thumbprintUri } from "../../cose/cose-key.ts";
import { sha256 } from "../../crypto/index.ts";
import { proofOfPart } from "../../frames/clip-recording.ts";
import { selectMarks } from "../../recording/recording.ts";
import { parseProofFile } from "../../statement/proof-file.ts";
import { signStatement } from "../../statement/statement.ts";
import { readSourceTracks, writeTrackView } from "../../track/track-view.ts";
import { judgeContent } from "./judge-content.ts";
import { contentOf } from "./read-content.ts";

const time = 1_800_000_000;
const log = testLog("example.com/log", time);
const signer = testSigner();
const claims = { issuer: thumbprintUri(keyThumbprint(signer.publicKey)), subject: "fleet.pb", issuedAt: time };
const messages = [0, 1, 2, 3, 4].map((second) =>
  fleetMessage((time + second) * 1000, [
    { id: "bus 4402", label: "=Downtown", latitude: 47.5 + second / 1024, longitude: -122.25 + second / 512 },
    { id: "<b>", latitude: 48, longitude: -122 },
  ]),
);
const { content: feed, recording, head } = testRecording(concatBytes(...messages), messages[0]?.length ?? 0);
const wholeProof = await log.proof(
  log.append(await signStatement({ ...claims, digest: sha256(feed), recording: head }, signer)),
);

/** A clip that leaves out the first and the fourth message. */
const kept = [1, 2, 4];
const source = {
  bytes: concatBytes(...messages.filter((_, index) => kept.includes(index))),
  proof: proofOfPart(parseProofFile(wholeProof), {
    recording: selectMarks(recording, ({ index }) => kept.includes(index - 1)),
  }),
};
const [bus = assert.fail(), other = assert.fail()] = readSourceTracks(source.bytes, parseProofFile(source.proof));
const [table, map] = [writeTrackView("csv", bus), writeTrackView("svg", bus)];

function judge(view: Uint8Array, beside: typeof source | null = source, proof?: Uint8Array) {
  const findSource = async () => (beside ? { content: contentOf(beside.bytes), proof: beside.proof } : undefined);
  const exhibit = { digest: sha256(view), content: contentOf(view), findSource, proof };
  return judgeContent(exhibit, { trust: log.trust, pins: { list: () => [], add() {} }, now: time });
}

const edit = (view: Uint8Array, from: string | RegExp, to: string): Uint8Array =>
  encodeUtf8(decodeUtf8(view).replace(from, to));

test("a table and a map keep their bytes, since verifiers of every version write them again", () => {
  assert.deepEqual(decodeUtf8(table).split("\r\n"), [
    "attestry-track/1 bus%204402",
    "vehicle,label,time (UTC),second of the video,latitude,longitude",
    "bus 4402,'=Downtown,2027-01-15T08:00:01.000Z,,47.500977,-122.248047",
    "bus 4402,'=Downtown,2027-01-15T08:00:02.000Z,,47.501953,-122.246094",
    "bus 4402,'=Downtown,2027-01-15T08:00:04.000Z,,47.503906,-122.242188",
    "",
  ]);
  assert.match(decodeUtf8(map), /<path d="M[\d. ]+L[\d. ]+h0M[\d. ]+h0"/, "no line crosses the cut");
  assert.doesNotMatch(decodeUtf8(writeTrackView("svg", other)), /<b>/);
  assert.equal(encodeHex(sha256(map)), "8d00b1a5e6701900e6b693f793d3da724eac76be5622efc7ac371082ab288d91");
});

test("a table or map has the verdict of its source, and none that is edited is verified", async () => {
  for (const view of [table, map]) {
    const { verdict, isTrackView, proof, sourceProof } = await judge(view);
    assert.deepEqual([verdict, isTrackView, proof], ["verified", true, undefined]);
    assert.ok(sourceProof, "for the outside signatures on it");
    assert.equal((await judge(edit(view, "47.500977", "47.600977"))).verdict, "altered");
    assert.equal((await judge(edit(view, "bus%204402", "bus%204403"))).verdict, "altered");
    assert.equal((await judge(edit(view, "track/1", "track/2"))).verdict, "altered");
    assert.equal((await judge(edit(view, "track/1", "track/4"))).reason?.code, "UNSUPPORTED_FORMAT");
    assert.equal((await judge(edit(view, "attestry", "other"))).verdict, "incomplete");
    assert.equal((await judge(view, null)).obstacle, "needs_source");
  }
  assert.equal((await judge(edit(table, /bus 4402.*\r\n$/, ""))).verdict, "altered", "a row is missing");
});

test("a table of version 1 keeps its verdict, and one of version 2 has RTK positions and counts the unread", async () => {
  const cues = ["GPS (-97.1, 32.5, 17)", "RTK (-97.2, 32.6, 28)", "GPS (n/a)"];
  const bytes = encodeUtf8(
    cues.map((text, at) => `${at}\n00:00:0${at},000 --> 00:00:0${at},900\n${text}\n\n`).join(""),
  );
  const proof = await log.proof(log.append(await signStatement({ ...claims, digest: sha256(bytes) }, signer)));
  const columns = "vehicle,label,time (UTC),second of the video,latitude,longitude\r\n";
  const firstRow = ",,,0.000,32.500000,-97.100000\r\n";
  const releasedTable = encodeUtf8(`attestry-track/1\r\n${columns}${firstRow}`);
  assert.equal((await judge(releasedTable, { bytes, proof })).verdict, "verified");

  const [track = assert.fail()] = readSourceTracks(bytes, parseProofFile(proof));
  const note = "Entries of the source without a readable position: 1";
  assert.equal(
    decodeUtf8(writeTrackView("csv", track)),
    `attestry-track/2\r\n${note}\r\n${columns}${firstRow},,,1.000,32.600000,-97.200000\r\n`,
  );
  for (const view of [writeTrackView("csv", track), writeTrackView("svg", track)]) {
    assert.equal((await judge(view, { bytes, proof })).verdict, "verified");
    assert.equal((await judge(edit(view, note, ""), { bytes, proof })).verdict, "altered");
  }
});

test("a table that follows from forged bytes is altered", async () => {
  const bytes = concatBytes(...messages.slice(0, 3));
  const [track = assert.fail()] = readSourceTracks(bytes, parseProofFile(source.proof));
  assert.equal((await judge(writeTrackView("csv", track), { ...source, bytes })).verdict, "altered");
});

test("registering an edited table does not make it verified", async () => {
  const edited = edit(table, "47.500977", "47.600977");
  const proof = await log.proof(log.append(await signStatement({ ...claims, digest: sha256(edited) }, signer)));
  assert.equal((await judge(edited, source, proof)).verdict, "altered");
  assert.equal((await judge(edited, null, proof)).verdict, "incomplete");
});

test("a table escapes a formula after a semicolon, and the table of an earlier version still verifies", async () => {
  const bytes = fleetMessage(time * 1000, [{ id: "7", label: "Smith;=5+6", latitude: 48, longitude: -122 }]);
  const proof = await log.proof(log.append(await signStatement({ ...claims, digest: sha256(bytes) }, signer)));
  const [track = assert.fail()] = readSourceTracks(bytes, parseProofFile(proof));
  const safeTable = writeTrackView("csv", track);
  assert.match(decodeUtf8(safeTable), /^attestry-track\/3 7\r\n.*\r\n7,"Smith;'=5\+6",/);
  const releasedTable = edit(edit(safeTable, "track/3", "track/1"), `"Smith;'=5+6"`, "Smith;=5+6");
  for (const view of [safeTable, releasedTable])
    assert.equal((await judge(view, { bytes, proof })).verdict, "verified");
});
