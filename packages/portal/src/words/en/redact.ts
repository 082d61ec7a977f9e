/** English words of the editor of redactions. */

const unchanged = "Nothing was released, and your boxes and ranges are kept.";

export const redact = {
  heading: "Make a redacted copy",
  instructions: {
    video:
      "Drag over a face to draw a box. Then go to a later moment and move the box: between such moments it follows by itself. Play the recording to check it. The original does not change.",
    audio: "Play the recording, and mark what is to be muted. The original does not change.",
    image: "Drag over a face to draw a box. The original does not change.",
  },
  keyboardHelp:
    "With the keyboard: add a box, then move it with the arrow keys. Shift and the arrow keys change its size.",
  unplayable: "This browser cannot show the original, so no box can be placed on it. Try another browser.",
  original: "The original",
  copy: "The redacted copy",
  play: "Play",
  pause: "Pause",
  position: "Moment in the recording",
  muted: "muted",
  addBox: "Add a box",
  addMute: "Mute from here",
  seeThrough: "See through the boxes",
  showFilled: "Show the boxes filled",
  box: (number: number): string => `Box ${number}`,
  mute: (number: number): string => `Muted range ${number}`,
  boxPosition: (left: string, top: string, width: string, height: string): string =>
    `${left} % from the left, ${top} % from the top, ${width} % wide, ${height} % high`,
  releasedRange: "Part to release",
  reason: "Reason",
  from: "From",
  to: "To",
  emptyHints: { from: "Empty: the beginning", to: "Empty: the end" },
  atCurrentPosition: { from: "Begin at this moment", to: "End at this moment" },
  fill: "Fill",
  fills: { solid: "Solid black", blur: "Blurred" },
  blurHint: "A blur still shows colors and movement.",
  moments: "Moments at which the box was placed",
  placedAt: (time: string): string => `Placed at ${time}`,
  undoMoment: (time: string): string => `Undo ${time}`,
  remove: (name: string): string => `Remove ${name.toLowerCase()}`,
  errors: {
    reason: "Give a reason, such as “a minor”.",
    time: "Type a time like 1:15 or 1:15.5.",
    order: "The end must come after the beginning.",
    late: "The recording has ended by then.",
    empty: "Nothing is covered, muted or cut yet.",
  },
  publicNotice:
    "Your name, the boxes, the times and the reasons are signed, and are public for good. Put no personal data into a reason. The copy has only the picture and sound that play here: no position, captions or thumbnail.",
  createCopy: "Make the redacted copy",
  discard: "Discard the boxes and ranges",
  waiting: "Waiting for other redactions…",
  rendering: "Making the copy…",
  keepPageOpen: "Keep this page open.",
  cancel: "Cancel",
  done: "The redacted copy is filed with its original",
  reviewNote: "Check all of it before you hand it out. If something still shows, correct it above and make a new copy.",
  open: "Open the copy’s page",
  problems: {
    no_ffmpeg: `The server needs the program ffmpeg for this. Ask the person who runs it to install that. ${unchanged}`,
    format:
      "This file cannot be redacted. Only MP4, MOV, MPEG-TS, WAV, MP3, JPEG and PNG can, unless their picture is cropped or tilted by the player.",
    damaged: `The original cannot be decoded and encoded again: it is damaged, or its codec is unusual. ${unchanged}`,
    unfit: "The original has no sound to mute, or nothing at the times that you gave. Check the ranges.",
    jump: "The recording’s clock jumps ahead, and one of your times lies where nothing was recorded. Move it.",
    backwards: `The recording’s clock runs backwards, so a box could miss its moment. Have it converted to MP4, and store that copy. ${unchanged}`,
    USAGE_FILE: `The original’s sound or picture cannot be encoded again in its own format. ${unchanged}`,
    too_large: "This file is too large to be redacted. Of a recording, release a shorter part.",
    too_slow: `Making the copy took too long. Release the recording in parts. ${unchanged}`,
    redacted: "This is a redacted copy already. Redact its original.",
    PUSHBACK: `Too many redactions are waiting. Try again later. ${unchanged}`,
    UNAVAILABLE_STORAGE: `The server’s disk is full or cannot be written. Tell the person who runs it. ${unchanged}`,
    UNAVAILABLE:
      "The system stopped answering. Your boxes and ranges are kept. Unless the copy is listed with its original, make it again.",
  },
};
