import assert from "node:assert/strict";
import { test } from "node:test";
import { lacksEvidence, sample } from "../../test-kit/real-evidence.ts";
import { cameraPosition, globalPosition, heartbeat, vehiclePosition } from "../../test-kit/telemetry.ts";
import { maxTrackBytes, readTracks, readVideoTracks } from "./read-tracks.ts";
import { linesOf, type TrackBreaks } from "./track-lines.ts";

const textOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function rounded(content: Uint8Array): unknown[] {
  return readTracks(content).map(({ name, positions }) => [
    name,
    ...positions.map(({ latitude, longitude }) => `${latitude.toFixed(4)} ${longitude.toFixed(4)}`),
  ]);
}

const feed = vehiclePosition("1", 47, -122);
const camera = cameraPosition(Date.UTC(2009, 0, 12, 22, 8, 22), 60.1768, 128.4268);

test("sample files from other programs give the same positions as our test data", { skip: lacksEvidence }, () => {
  assert.deepEqual(readTracks(sample("gtfs/vehicle_position.pb")), readTracks(feed));
  const real = sample("klv/st0601.bin");
  assert.deepEqual(rounded(real), rounded(camera));
  assert.equal(readTracks(real)[0]?.positions[0]?.time, Date.UTC(2009, 0, 12, 22, 8, 22));
  assert.deepEqual(readTracks(sample("mavlink/battery_status.tlog")), []);
});

test("a feed's vehicles are found by name, message after message", () => {
  const two = new Uint8Array([...feed, ...feed]);
  const [track, ...more] = readTracks(two);
  assert.deepEqual([track?.name, track?.positions.length, more.length], ["1", 2, 0]);
  assert.deepEqual(track?.positions[1], { latitude: 47, longitude: -122, offset: feed.length, time: undefined });
});

test("a drone camera's metadata gives positions and times", () => {
  assert.deepEqual(rounded(new Uint8Array([...camera, 6, ...camera])), [["", "60.1768 128.4268", "60.1768 128.4268"]]);
  assert.equal(readTracks(camera)[0]?.positions[0]?.time, Date.UTC(2009, 0, 12, 22, 8, 22));
});

test("the same metadata is found inside a drone's video", async () => {
  const packet = (start: number, stream: number, payload: Uint8Array): Uint8Array => {
    const stuffing = 188 - 4 - payload.length; // an adaptation field fills what is left over
    const field = stuffing === 0 ? [] : [stuffing - 1, ...new Array(stuffing - 1).fill(0)];
    return Uint8Array.of(0x47, start * 0x40 + 1, stream, stuffing === 0 ? 0x10 : 0x30, ...field, ...payload);
  };
  const data = Uint8Array.of(0, 0, 1, 0xbd, 0, 0, 0x80, 0, 0, ...camera);
  const picture = packet(1, 0, Uint8Array.of(0, 0, 1, 0xe0, 0, 0, 0x80, 0, 0, ...camera.subarray(0, 100)));
  const video = [picture, packet(1, 1, data.subarray(0, 184)), picture, packet(0, 1, data.subarray(184)), picture];
  const [track] = readTracks(new Uint8Array(Buffer.concat(video)));
  assert.deepEqual([track?.positions.length, track?.positions[0]?.offset], [1, 188]);
  assert.equal(track?.positions[0]?.latitude.toFixed(4), "60.1768");

  const unit = new Uint8Array(Buffer.concat(video));
  const size = 20 * maxTrackBytes;
  let read = 0;
  const [long] = await readVideoTracks({
    size,
    async read(from, to) {
      read += to - from;
      return Buffer.alloc(to - from + unit.length, unit).subarray(from % unit.length, (from % unit.length) + to - from);
    },
  });
  assert.ok((long?.positions.at(-1)?.offset ?? 0) > 0.99 * size, "a long video's track reaches its end");
  assert.ok(read < 0.1 * size, `${read} bytes were read`);
});

test("a flight log's positions are found, also behind damaged bytes, and a log without any has no track", () => {
  assert.deepEqual(readTracks(heartbeat(1_790_000_000_000)), []);
  const log = [
    globalPosition(1_790_000_000_000, 40.4168, -3.7038),
    Buffer.from([1, 2, 3]),
    globalPosition(1_790_000_001_000, 40.417, -3.7035),
  ];
  assert.deepEqual(rounded(new Uint8Array(Buffer.concat(log))), [["1", "40.4168 -3.7038", "40.4170 -3.7035"]]);
  const bad = globalPosition(1_790_000_000_000, 40, -3);
  bad[20] = (bad[20] ?? 0) ^ 1;
  assert.deepEqual(readTracks(new Uint8Array(bad)), []);
});

test("points of GPX and GeoJSON are found, and bounding boxes are ignored", () => {
  const gpx = `<?xml version="1.0"?><gpx><trk><trkseg><trkpt lat="40.4" lon="-3.7"><time>2026-12-18T16:44:00Z</time></trkpt>
    <trkpt lon='-3.8' lat='40.5'/></trkseg></trk></gpx>`;
  assert.deepEqual(rounded(textOf(gpx)), [["", "40.4000 -3.7000", "40.5000 -3.8000"]]);
  assert.equal(readTracks(textOf(gpx))[0]?.positions[0]?.time, Date.UTC(2026, 11, 18, 16, 44));
  const json =
    '{"type":"Feature","bbox":[-4,40,-3,41],"geometry":{"type":"LineString","coordinates":[[-3.7,40.4],[-3.8, 40.5, 650.1]]}}';
  assert.deepEqual(rounded(textOf(json)), [["", "40.4000 -3.7000", "40.5000 -3.8000"]]);
});

test("positions are found in a vehicle's MQTT messages, whatever else they contain", () => {
  const payloads = [
    '{"gps":{"Lat":40.4,"Lng":-3.7,"speed":12}}',
    "doors open",
    '{"lat":"?"}',
    '{"lat":40.5,"lon":-3.8}',
  ];
  const lines = payloads.map((text) =>
    JSON.stringify({ time: "2026-12-18T16:44:00.000Z", topic: "bus/9/state", text }),
  );
  const [track] = readTracks(textOf(`${lines.join("\n")}\n`));
  assert.deepEqual([track?.name, track?.positions.length], ["bus/9/state", 2]);
  assert.equal(track?.positions[1]?.offset, lines.slice(0, 3).join("\n").length + 1);
});

test("an error page in a feed hides none of its messages", () => {
  const page = textOf("<!DOCTYPE html>\n<title>502 Bad Gateway</title>\n");
  for (const answers of [
    [feed, page, feed],
    [page, feed, feed],
  ])
    assert.deepEqual(rounded(new Uint8Array(Buffer.concat(answers))), [
      ["1", "47.0000 -122.0000", "47.0000 -122.0000"],
    ]);
});

test("positions are found in the subtitles of DJI's drones", () => {
  for (const text of [
    '<font size="28">FrameCnt: 1\n2026-12-18 16:44:00.000\n[iso: 100] [latitude: 40.416800] [longitude: -3.703800] [rel_alt: 1.3]</font>',
    "[latitude : 40.416800] [longtitude : -3.703800] [altitude: 650.1]",
    "HOME(-3.7000,40.4000) 2026.12.18 16:44:00\nGPS(-3.7038,40.4168,17) BAROMETER:1.9",
    "GPS(40.4168,-3.7038,0.0M) BAROMETER:0.3M",
  ])
    assert.deepEqual(rounded(textOf(`1\r\n00:00:00,000 --> 00:00:00,033\r\n${text}\r\n`)), [["", "40.4168 -3.7038"]]);
});

test("RTK cues and Autel's are read, and cues without a position are counted", () => {
  const texts = ["GPS (0.0, 0.0, 0)", "GPS (-3.7, 40.4, 17)", "RTK (-3.8, 40.5, 28), HOME (-3.7, 40.4, 9m)", "ISO 100"];
  const subRip = textOf(texts.map((text, at) => `${at}\n00:00:0${at},000 --> 00:00:0${at},900\n${text}\n\n`).join(""));
  assert.deepEqual(rounded(subRip), [["", "40.4000 -3.7000", "40.5000 -3.8000"]]);
  assert.equal(readTracks(subRip)[0]?.unreadCount, 2);
  const cue = "Dialogue: 0,0:00:01.50,0:00:02.00,,,0,0,0,,HOME(W: 3.1, N: 40.1)\\NGPS(W: 3.7, S: 40.4, 174.21m)";
  const autel = textOf(`[Script Info]\n[Events]\n${cue}\n`);
  assert.deepEqual(rounded(autel), [["", "-40.4000 -3.7000"]]);
  assert.equal(readTracks(autel)[0]?.positions[0]?.shownAtMs, 1500);
});

const noon = Date.UTC(2026, 11, 18, 12);
for (const [header, row, expected] of [
  ["Datetime (UTC),Latitude,Longitude,Altitude", "2026-12-18 12:00:00,40.4,-3.7,600", { time: noon }],
  ["\ufefflon;lat;time", "-3,7;40,4;2026-12-18T13:00:00+01:00", { time: noon }],
  ["note\ttimestamp\tgps_lat\tgps_lng", `\t${noon / 1000}\t40.4\t-3.7`, { time: noon }],
  ["home_lat,home_lon,time(ms),datetime(utc),lat,lon", "1,2,100,2026-12-18 12:00:00,40.4,-3.7", { time: noon }],
  ['"Street","Time","Lat","Long"', '"Main St, 7","12/18/2026 1:00:00 PM","40.4","-3.7"', { clockMs: 46_800_000 }],
  ["time,latitude,longitude", "2026-12-18 12:00:00,40.4,-3.7", { clockMs: 43_200_000 }],
  ["time (ms),latitude,longitude", "1500,40.4,-3.7", { clockMs: 1500 }],
] as const)
  test(`a table gives a route, and says UTC only if it knows: ${header}`, () => {
    const [track] = readTracks(textOf(`${header}\r\n${row}\r\nno fix\r\n\r\n`));
    const { latitude, longitude, time, clock } = track?.positions[0] ?? assert.fail();
    assert.deepEqual(
      { latitude, longitude, time, clockMs: clock?.ms, unreadCount: track?.unreadCount },
      { latitude: 40.4, longitude: -3.7, time: undefined, clockMs: undefined, unreadCount: 1, ...expected },
    );
  });

test("a table's vehicles are kept apart, its clock runs over midnight, and one without times is no route", () => {
  const table = textOf("Unit,Time,Lat,Lon\n7,23:59:59,40,-3\n9,23:59:59,41,-4\n7,00:00:01,40.1,-3\n");
  assert.deepEqual(rounded(table), [
    ["7", "40.0000 -3.0000", "40.1000 -3.0000"],
    ["9", "41.0000 -4.0000"],
  ]);
  assert.equal(readTracks(table)[0]?.positions[1]?.clock?.ms, 86_401_000);
  assert.deepEqual(readTracks(textOf("hydrant,lat,lon\n1,40,-3\n")), []);
});

const lengthsOf = (content: Uint8Array, breaks: TrackBreaks = []): number[] =>
  linesOf(readTracks(content)[0]?.positions ?? [], breaks).map(({ length }) => length);

test("a track's line ends at a gap, a cut and a pause, but not at a wrong time stamp", () => {
  const log = (...seconds: number[]): Uint8Array =>
    new Uint8Array(Buffer.concat(seconds.map((second) => globalPosition(second * 1000, 40, -3))));
  assert.deepEqual(lengthsOf(log(1, 2, 3, 5, 6)), [5]);
  assert.deepEqual(lengthsOf(log(1, 2, 3, 30, 31)), [3, 2]);
  assert.deepEqual(lengthsOf(log(1, 2, 86_403, 4, 5, 6, 7)), [7]);
  assert.deepEqual(lengthsOf(log(1, 2, 3, 5, 6), "unknown"), [3, 2], "a changed file lacks one position");

  assert.deepEqual(lengthsOf(log(1, 2, 3), [2 * log(1).length]), [2, 1]);

  const points = '<trkpt lat="40" lon="-3"/><trkpt lat="41" lon="-3"/>';
  const gpx = textOf(`<gpx><trk><trkseg>${points}</trkseg><trkseg>${points}</trkseg></trk></gpx>`);
  assert.deepEqual(lengthsOf(gpx), [2, 2]);
  assert.deepEqual(lengthsOf(gpx, "unknown"), [1, 1, 1, 1], "without times, nothing shows where it was cut");
  assert.deepEqual(lengthsOf(textOf('{"coordinates":[[[1,2],[1,3]], [ [2,2],[2,3],[2,4]]]}')), [2, 3]);
});
