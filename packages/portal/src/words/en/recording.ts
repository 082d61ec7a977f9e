/** English words for the state of a recording's parts. */
export const recording = {
  heading: "The recording from its beginning to its end",
  partHeading: "A part of a recording",
  whole: (span: string): string => `${span}: everything that was recorded is here, exactly as signed.`,
  wholeBytes: (span: string): string =>
    `${span}: everything that was signed is here. It was signed as a plain file, so it may have been damaged or incomplete before it was signed.`,
  part: (spans: string, name: string): string =>
    `This is ${spans} of the recording “${name}”. Nothing in it was changed.`,
  changed: "This is not the recording as it was signed. What is different:",
  noMatch:
    "No part of this file matches the signed recording: it was converted or changed throughout, or the proof belongs to another file.",
  recipe: {
    heading: "What was hidden, according to the signer",
    throughout: "throughout",
    end: "the end",
    released: (when: string): string => `Only this part was released: ${when}.`,
    omitted: {
      picture: (track: string): string => `Left out: all video from one camera (track ${track}).`,
      sound: (track: string): string => `Left out: a whole sound track (track ${track}).`,
      data: (track: string): string => `Left out: other data, such as subtitles or positions (track ${track}).`,
    },
    dropped: (seconds: string): string => `Left out: ${seconds} seconds of sound before the first picture.`,
    cut: (when: string): string => `Cut out: ${when}.`,
    solid: (percent: string, when: string): string => `Covered in black, up to ${percent}% of the picture: ${when}.`,
    blur: (percent: string, when: string): string => `Blurred, up to ${percent}% of the picture: ${when}.`,
    muted: (when: string): string => `Muted: ${when}.`,
    unchanged: (track: string): string => `Nothing in track ${track} is covered or muted.`,
    converted: "The whole recording was re-encoded. None of it is proven to be original.",
    reencoded: (track: string): string =>
      `Track ${track} was completely re-encoded. None of it is proven to be original.`,
    edits: {
      covered: (pages: string, count: number): string =>
        `Parts are blacked out on ${count === 1 ? "page" : "pages"} ${pages} of the original.`,
      removed: (pages: string, count: number): string =>
        `Left out: ${count === 1 ? "page" : "pages"} ${pages} of the original.`,
      elsewhere: (_pages: string, _count: number): string =>
        "The signer says it was redacted with another program. Nothing shows that it was made from that original, or what was changed.",
    },
    reason: "Reason:",
  },
  redacted: {
    heading: "What is original in this redacted recording",
    meaning: "Someone changed parts of a recording, and then signed the file as it is here.",
    original: (name: string, signer: string): string =>
      `Original, from the recording “${name}” as ${signer} signed it:`,
    changed: (signer: string): string => `Changed by ${signer}, who signed this file:`,
    reason: (signer: string): string => `The reason that ${signer} signed:`,
    added: (signer: string): string => `Added by ${signer}, who signed this file:`,
  },
  pictureOutages: "The device itself signed that it recorded only sound or data here, and no picture:",
  gaps: "The device itself signed that it recorded nothing here:",
  range: (from: string, to: string): string => `${from} to ${to}`,
  channel: (number: string, span: string): string => `${span} of channel ${number}`,
  tracks: { picture: "picture", sound: "sound", data: "data" },
  remuxed:
    "All pictures and all sound that were recorded are here, as they were signed, in another container. A container can change how they are played, such as their colors or loudness, so prefer the signed file.",
  playback: {
    turned: (channel: number): string => `The picture of channel ${channel} is turned or mirrored.`,
    stretched: (channel: number): string => `The picture of channel ${channel} is stretched.`,
    cropped: (channel: number): string => `The picture of channel ${channel} is cropped differently.`,
    speed: (channel: number): string => `Channel ${channel} plays at a different speed throughout.`,
    length: (channel: number): string =>
      `Channel ${channel} has a different length, so players may end it early or hold its last frame.`,
    subtitles: (channel: number): string => `Subtitles were added, as channel ${channel}. They were not recorded.`,
    added: (channel: number): string => `A track or attachment was added, as channel ${channel}. It was not recorded.`,
    off: (channel: number): string => `Channel ${channel} is switched off, so players leave it out.`,
  },
  byte: (number: string): string => `byte ${number}`,
  lasted: (time: string): string => `for ${time}`,
  more: (count: string): string => `and ${count} more`,
  began: "The device began to sign it on",
  ownClock: "by its own clock",
  position: "Position in the recording",
  kinds: {
    signed: "As signed",
    missing: "Missing",
    altered: "Altered",
    moved: "Out of order",
    repeated: "Repeated",
    added: "Inserted",
    gap: "Nothing recorded",
  },
  meanings: {
    missing: "It was recorded and signed, and was cut out of this file.",
    altered: "It was replaced by something else.",
    moved: "It is in this file, but somewhere else.",
    repeated: "It is in this file again.",
    added: "There is content here that the device did not record.",
  },
  reasons: {
    silence: "No data: the camera or sensor was off or disconnected.",
    interrupted:
      "The device did not record: its power was cut, or its program stopped. It may have recorded the first few seconds of this gap. Anything that it had not yet signed appears after the gap.",
    "disk-full": "The device’s disk was full.",
  },
  sameName: {
    earlier: "Earlier, the device signed other content under this file name:",
    later: "Later, the device signed other content under this file name:",
    unknown: "It is not known whether the device used this file name again: the agency’s system could not say.",
  },
  map: {
    gapsNote: "No line is drawn where positions are missing.",
    unread: (count: number): string =>
      `Entries of this file without a readable position: at least ${count}. The map and the table leave them out.`,
    label: "Track of the recording, with the position selected in the strip",
    note: "Drawn from the positions that the device recorded.",
    none: "There are no positions in it that this page can read. Export it to open it with another program.",
    north: "N",
    table: "Positions",
    downsampled: (shown: string, all: string): string => `${shown} of ${all} positions:`,
    time: "Time, by the device’s clock",
    name: "Name",
    latitude: "Latitude",
    longitude: "Longitude",
  },
};
