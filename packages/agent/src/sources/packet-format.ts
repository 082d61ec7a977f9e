/** The packet format of a telemetry log, such as a flight log. It tells where the log can be split. */

export interface PacketFormat {
  /** Length of the packet that begins here; 0 when none does, undefined when more bytes are needed. */
  packetLength(bytes: Uint8Array): number | undefined;
  /** Milliseconds since any epoch; undefined when the packet has no time. */
  timeOf(packet: Uint8Array): number | undefined;
  /** File extension of this format, with the dot. */
  readonly extension: string;
}
