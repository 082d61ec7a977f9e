/** Telemetry for tests: a drone's flight log and camera, and a feed of vehicles. */

/** GLOBAL_POSITION_INT in MAVLink 2, preceded by its time stamp. @param time milliseconds of Unix time */
export function globalPosition(time: number, latitude: number, longitude: number): Buffer {
  const payload = Buffer.alloc(28, 1);
  payload.writeInt32LE(Math.round(latitude * 1e7), 4);
  payload.writeInt32LE(Math.round(longitude * 1e7), 8);
  return mavlinkPacket(time, { id: 33, checksumSeed: 104 }, payload);
}

/** HEARTBEAT, a packet without a position. */
export function heartbeat(time: number): Buffer {
  return mavlinkPacket(time, { id: 0, checksumSeed: 50 }, Buffer.alloc(9, 1));
}

/** A GTFS-realtime feed message with one vehicle. */
export function vehiclePosition(name: string, latitude: number, longitude: number): Uint8Array {
  const field = (number: number, content: readonly number[]): number[] => [number * 8 + 2, content.length, ...content];
  const float = (number: number, value: number): number[] => {
    const bytes = Buffer.alloc(4);
    bytes.writeFloatLE(value);
    return [number * 8 + 5, ...bytes];
  };
  const vehicle = field(4, field(2, [...float(1, latitude), ...float(2, longitude)]));
  const header = field(1, field(1, [...Buffer.from("2.0")]));
  return Uint8Array.of(...header, ...field(2, [...field(1, [...Buffer.from(name)]), ...vehicle]));
}

/** A MISB ST 0601 set without a checksum. A long mission name makes it span two packets of a transport stream. */
export function cameraPosition(time: number, latitude: number, longitude: number): Uint8Array {
  const values = Buffer.alloc(16);
  values.writeBigUInt64BE(BigInt(time) * 1000n);
  values.writeInt32BE(Math.round((latitude / 90) * (2 ** 31 - 1)), 8);
  values.writeInt32BE(Math.round((longitude / 180) * (2 ** 31 - 1)), 12);
  const item = (tag: number, value: Uint8Array): number[] => [tag, value.length, ...value];
  const items = [
    ...item(2, values.subarray(0, 8)),
    ...item(3, Buffer.alloc(100, "mission ")),
    ...item(10, Buffer.alloc(80, "platform ")),
    ...item(13, values.subarray(8, 12)),
    ...item(14, values.subarray(12)),
  ];
  return Uint8Array.of(...Buffer.from("060e2b34020b01010e01030101000000", "hex"), 0x81, items.length, ...items);
}

/**
 * `cameraPosition` as two packets of a transport stream (MISB ST 1402).
 * @param count how many positions came before this one
 */
export function cameraPackets(count: number, position: Uint8Array): Buffer {
  const data = Buffer.of(0, 0, 1, 0xbd, 0, position.length + 3, 0x80, 0, 0, ...position);
  const rest = data.subarray(184);
  const stuffing = [183 - rest.length, 0, ...Buffer.alloc(182 - rest.length, 0xff)];
  const counter = (2 * count) % 16;
  return Buffer.of(
    0x47,
    0x41,
    0x40,
    0x10 + counter,
    ...data.subarray(0, 184),
    0x47,
    1,
    0x40,
    0x31 + counter,
    ...stuffing,
    ...rest,
  );
}

function mavlinkPacket(time: number, kind: { id: number; checksumSeed: number }, payload: Buffer): Buffer {
  const head = Buffer.of(payload.length, 0, 0, 7, 1, 1, kind.id, 0, 0);
  const sum = Buffer.alloc(2);
  sum.writeUInt16LE(checksum(Buffer.concat([head, payload, Buffer.of(kind.checksumSeed)])));
  const stamp = Buffer.alloc(8);
  stamp.writeBigUInt64BE(BigInt(time) * 1000n);
  return Buffer.concat([stamp, Buffer.of(0xfd), head, payload, sum]);
}

/** CRC-16/MCRF4XX, bit by bit. */
function checksum(bytes: Uint8Array): number {
  let sum = 0xffff;
  for (const byte of bytes) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? (sum >> 1) ^ 0x8408 : sum >> 1;
  }
  return sum;
}

export interface FleetVehicle {
  readonly id: string;
  readonly label?: string;
  readonly latitude: number;
  readonly longitude: number;
}

/** A GTFS-realtime feed message. @param time milliseconds of Unix time */
export function fleetMessage(time: number, vehicles: readonly FleetVehicle[]): Uint8Array {
  const varint = (value: number): number[] =>
    value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];
  const field = (number: number, content: Iterable<number>): number[] => {
    const bytes = [...content];
    return [number * 8 + 2, ...varint(bytes.length), ...bytes];
  };
  const float = (number: number, value: number): number[] => [
    number * 8 + 5,
    ...new Uint8Array(Float32Array.of(value).buffer),
  ];
  const entities = vehicles.flatMap(({ id, label, latitude, longitude }, index) => {
    const descriptor = [...field(1, Buffer.from(id)), ...(label ? field(2, Buffer.from(label)) : [])];
    const vehicle = [...field(2, [...float(1, latitude), ...float(2, longitude)]), ...field(8, descriptor)];
    return field(2, [...field(1, Buffer.from(String(index))), ...field(4, vehicle)]);
  });
  return Uint8Array.from([...field(1, [...field(1, Buffer.from("2.0")), 24, ...varint(time / 1000)]), ...entities]);
}

/** A cue of DJI's subtitles that lasts one second, in which the drone flies north-east on a curve. */
export function droneCue(second: number): string {
  const timeOf = (seconds: number): string => `${new Date(seconds * 1000).toISOString().slice(11, 19)},000`;
  const [latitude, longitude] = [40.4 + second / 10_000, -3.7 + (second * second) / 100_000];
  const position = `[latitude: ${latitude.toFixed(6)}] [longitude: ${longitude.toFixed(6)}]`;
  return `${second + 1}\n${timeOf(second)} --> ${timeOf(second + 1)}\n[iso: 100] ${position} [rel_alt: 30.1]\n\n`;
}
