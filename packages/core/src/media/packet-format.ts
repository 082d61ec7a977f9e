/** The packet format of a telemetry log, such as a flight log. It tells where the log can be split. */

export interface PacketFormat {
  /** Length of the packet that begins here; 0 when none does, undefined when more bytes are needed. */
  packetLength(bytes: Uint8Array): number | undefined;
  /** Milliseconds since any epoch; undefined when the packet has no time. */
  timeOf(packet: Uint8Array): number | undefined;
  /** File extension of this format, with the dot. */
  readonly extension: string;
}

export interface LoggedPacket {
  readonly bytes: Uint8Array;
  readonly offset: number;
  /** False for data between packets. An interrupted logger restarts in the middle of a packet. */
  readonly isPacket: boolean;
}

/** Yields the whole packets, and the data between them. It ends where more bytes are needed. */
export function* splitLoggedPackets(log: Uint8Array, { packetLength }: PacketFormat): Generator<LoggedPacket> {
  for (let offset = 0; ;) {
    const rest = log.subarray(offset);
    let length = packetLength(rest);
    if (length === undefined || length > rest.length) return;
    const isPacket = length > 0;
    if (!isPacket) for (length = 1; packetLength(rest.subarray(length)) === 0;) length += 1;
    yield { bytes: rest.subarray(0, length), offset, isPacket };
    offset += length;
  }
}
