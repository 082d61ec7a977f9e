/** English words of working copies, and of what can go wrong in decoding a recording. */

const install = "Ask the person who runs the system to install the program ffmpeg on its server.";

export const workingCopy = {
  making: "Preparing a working copy…",
  waiting: "Waiting for other working copies…",
  madeOnce: "This is done once, and continues if you leave the page.",
  retry: "Try again",
  notOriginal: "This is a working copy for viewing, not the stored file itself. Exports contain the stored file.",
  mayMislead: "A browser may leave out sound or pictures of this file, or play them at the wrong time.",
  switchFrom: { file: "Is picture or sound missing? Play a working copy", copy: "Play the stored file itself" },
  withoutFfmpeg: `A browser cannot play or show every file, and may leave out its sound without a warning. To view all files and to redact them, one more program is needed. ${install}`,
  trackLabels: { picture: "Camera", sound: "Sound track" },
  trackNames: {
    picture: (number: number): string => `Camera ${number}`,
    sound: (number: number): string => `Sound track ${number}`,
  },
  oneOf: {
    picture: (count: number): string => `The file has ${count} cameras. The others are left out here.`,
    sound: (count: number): string => `The file has ${count} sound tracks. The others are left out here.`,
  },
  locked: "To choose another, discard the boxes and ranges.",
  undecodable: (name: string): string => `${name} cannot be decoded, and is left out.`,
  unseen: (names: string): string =>
    `Play or show each redacted copy before you hand it out. You have not looked at: ${names}.`,
  problems: {
    no_ffmpeg: `This needs one more program. ${install}`,
    format: "This file is not a video, sound or photo that the system can decode.",
    damaged: "The file cannot be decoded: it is damaged, or its format is unusual.",
    unfit: "The original has no sound to mute, or nothing at the times that you gave. Check the ranges.",
    too_large: "This file is too large. If it is a recording, release a shorter part.",
    too_slow: "This took too long. Release the recording in parts.",
    redacted: "This is a redacted copy already. Redact its original.",
    PUSHBACK: "Too many recordings are waiting. Try again later.",
    UNAVAILABLE_STORAGE: "The system’s disk is full or cannot be written. Tell the person who runs it.",
    CONFLICT_EXISTS: "Your last copy of this is still being created. Wait for it, or cancel it.",
  },
};
