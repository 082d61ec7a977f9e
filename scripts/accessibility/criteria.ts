/** The 50 success criteria of WCAG 2.1, levels A and AA, and how each was evaluated. */

export interface Criterion {
  readonly number: string;
  readonly name: string;
  /** Without one, the criterion is supported if the report's tests checked it, and otherwise not evaluated. */
  readonly level?: "Supports" | "Partially Supports" | "Does Not Support" | "Not Applicable";
  /** Besides the checks that the report counts: a test of its own, or a reading of the source. */
  readonly methods?: readonly ("test" | "source")[];
  readonly remark?: string;
  /** What only a person with a screen reader can judge. */
  readonly forPerson?: string;
}

const supportedBySource = { level: "Supports", methods: ["source"] } as const;
const supportedByBoth = { level: "Supports", methods: ["source", "test"] } as const;
const storedMedia = {
  level: "Does Not Support",
  methods: ["source"],
  remark: "Stored recordings play as they are. Provide alternatives yourself.",
} as const;

export const wcagCriteria: readonly Criterion[] = [
  {
    number: "1.1.1",
    name: "Non-text Content (A)",
    level: "Partially Supports",
    methods: ["source"],
    remark: "Stored pictures and scanned pages have a name, but no description or text.",
    forPerson: "Whether the texts of maps and plots say enough.",
  },
  { number: "1.2.1", name: "Audio-only and Video-only, Prerecorded (A)", ...storedMedia },
  { number: "1.2.2", name: "Captions, Prerecorded (A)", ...storedMedia },
  { number: "1.2.3", name: "Audio Description or Media Alternative (A)", ...storedMedia },
  { number: "1.2.4", name: "Captions, Live (AA)", level: "Not Applicable", remark: "The portal broadcasts nothing." },
  { number: "1.2.5", name: "Audio Description, Prerecorded (AA)", ...storedMedia },
  {
    number: "1.3.1",
    name: "Info and Relationships (A)",
    forPerson: "Whether tables and long forms are clear when heard, also on a phone.",
  },
  {
    number: "1.3.2",
    name: "Meaningful Sequence (A)",
    remark: "The order on the screen is that of the document. Only the status page shows a figure above its term.",
  },
  {
    number: "1.3.3",
    name: "Sensory Characteristics (A)",
    ...supportedBySource,
    remark: "No instruction names a color or a shape. “Above” and “below” follow the reading order.",
  },
  {
    number: "1.3.4",
    name: "Orientation (AA)",
    methods: ["source"],
    remark: "Nothing asks for the orientation. The pages fit a phone that is held either way.",
  },
  {
    number: "1.3.5",
    name: "Identify Input Purpose (AA)",
    methods: ["source", "test"],
    remark: "Fields for the user’s own name and email address have `autocomplete`. A register’s own fields have none.",
  },
  {
    number: "1.4.1",
    name: "Use of Color (A)",
    remark: "axe-core checks only the links within text. Verdicts are given in words.",
  },
  {
    number: "1.4.2",
    name: "Audio Control (A)",
    ...supportedBySource,
    remark: "A recording plays only after the user asks for it, and can be paused.",
  },
  { number: "1.4.3", name: "Contrast, Minimum (AA)" },
  {
    number: "1.4.4",
    name: "Resize Text (AA)",
    remark: "Zooming is allowed, and the pages reflow as under 1.4.10. Enlarging only the text was not tried.",
  },
  {
    number: "1.4.5",
    name: "Images of Text (AA)",
    ...supportedBySource,
    remark: "The only ones are the agency’s seal and stored documents.",
  },
  {
    number: "1.4.10",
    name: "Reflow (AA)",
    level: "Supports",
    methods: ["test"],
    remark: "Every page fits 320 pixels. Tables, code and an enlarged scan may scroll within their own area.",
  },
  {
    number: "1.4.11",
    name: "Non-text Contrast (AA)",
    remark:
      "The edges of fields and the mark of the focus have 3:1. The lines of maps, plots and timelines were not measured.",
  },
  { number: "1.4.12", name: "Text Spacing (AA)", remark: "The wider spacing cuts off no text." },
  {
    number: "1.4.13",
    name: "Content on Hover or Focus (AA)",
    ...supportedBySource,
    remark: "Only the browser’s own tooltips appear, and the link that skips the menu.",
  },
  {
    number: "2.1.1",
    name: "Keyboard (A)",
    methods: ["source"],
    remark: "Whatever is dragged also moves with the arrow keys.",
    forPerson: "Whether the arrow keys reach a redaction’s box while a screen reader runs.",
  },
  { number: "2.1.2", name: "No Keyboard Trap (A)", ...supportedBySource, remark: "No page intercepts Tab or Escape." },
  {
    number: "2.1.4",
    name: "Character Key Shortcuts (A)",
    ...supportedBySource,
    remark: "Only the editor for redactions has them, and only while it has the focus.",
  },
  {
    number: "2.2.1",
    name: "Timing Adjustable (A)",
    level: "Partially Supports",
    methods: ["test"],
    remark:
      "Staff are warned two minutes before an idle session ends, and any key extends it. After 12 hours a session ends in any case; they then sign in on the same page, and lose no input.",
  },
  {
    number: "2.2.2",
    name: "Pause, Stop, Hide (A)",
    ...supportedByBoth,
    remark:
      "The page Accessibility, which every page links to, pauses the lists that refresh themselves. The status page has its own button. The progress of a running job still shows.",
  },
  {
    number: "2.3.1",
    name: "Three Flashes or Below Threshold (A)",
    level: "Partially Supports",
    methods: ["source"],
    remark: "Nothing of the portal’s own flashes. Stored video is not screened for flashes.",
  },
  { number: "2.4.1", name: "Bypass Blocks (A)" },
  { number: "2.4.2", name: "Page Titled (A)" },
  {
    number: "2.4.3",
    name: "Focus Order (A)",
    methods: ["test"],
    remark:
      "The focus follows the document. After an action it goes to the result, to the error, or back to the button.",
    forPerson: "Whether the place is kept after a change of page, a dialog or an action.",
  },
  { number: "2.4.4", name: "Link Purpose, In Context (A)" },
  {
    number: "2.4.5",
    name: "Multiple Ways (AA)",
    ...supportedByBoth,
    remark: "Pages are reached by the menu and by links in other pages, and records also by search.",
  },
  {
    number: "2.4.6",
    name: "Headings and Labels (AA)",
    ...supportedByBoth,
    remark: "Each page has one main heading, with the words of its item in the menu.",
    forPerson: "Whether headings and labels are clear when they are heard as a list.",
  },
  { number: "2.4.7", name: "Focus Visible (AA)" },
  {
    number: "2.5.1",
    name: "Pointer Gestures (A)",
    ...supportedBySource,
    remark:
      "Nothing needs two fingers or a path. A box can follow the pointer through a video, or be placed at single moments. The map has only links.",
  },
  {
    number: "2.5.2",
    name: "Pointer Cancellation (A)",
    ...supportedByBoth,
    remark:
      "Controls act on release. A redaction’s box can be undone or removed. Pressing a timeline only moves the playhead.",
  },
  { number: "2.5.3", name: "Label in Name (A)", methods: ["source"] },
  {
    number: "2.5.4",
    name: "Motion Actuation (A)",
    level: "Not Applicable",
    methods: ["source"],
    remark: "The portal reads no motion.",
  },
  { number: "3.1.1", name: "Language of Page (A)" },
  {
    number: "3.1.2",
    name: "Language of Parts (AA)",
    forPerson:
      "How names and an office’s English texts sound on a Spanish page. What users typed has no mark of its language.",
  },
  { number: "3.2.1", name: "On Focus (A)", methods: ["source"] },
  {
    number: "3.2.2",
    name: "On Input (A)",
    ...supportedBySource,
    remark:
      "Only a link or a button opens another page. Choosing a file to check starts the check, and its verdict takes the focus.",
  },
  {
    number: "3.2.3",
    name: "Consistent Navigation (AA)",
    remark: "Menu and footer have the same links, in the same order, on every page.",
  },
  {
    number: "3.2.4",
    name: "Consistent Identification (AA)",
    level: "Supports",
    methods: ["test"],
    remark: "The texts are checked against a list of one word for each thing.",
  },
  {
    number: "3.3.1",
    name: "Error Identification (A)",
    ...supportedByBoth,
    remark: "An error is a text at its field or form, and takes the focus.",
    forPerson: "Whether each error is heard, and only once.",
  },
  { number: "3.3.2", name: "Labels or Instructions (A)" },
  {
    number: "3.3.3",
    name: "Error Suggestion (AA)",
    ...supportedBySource,
    remark: "A field’s error says what to enter.",
  },
  {
    number: "3.3.4",
    name: "Error Prevention: Legal, Financial, Data (AA)",
    ...supportedBySource,
    remark:
      "An application is previewed before it is signed. The counter checks the input, shows the fees first, and allows corrections. Erasing and revoking need a second step.",
  },
  {
    number: "4.1.1",
    name: "Parsing (A)",
    level: "Not Applicable",
    remark: "W3C's errata count it as always satisfied for HTML.",
  },
  {
    number: "4.1.2",
    name: "Name, Role, Value (A)",
    forPerson: "The sliders of recordings, the boxes of redactions, and the map’s links.",
  },
  {
    number: "4.1.3",
    name: "Status Messages (AA)",
    level: "Partially Supports",
    methods: ["source"],
    remark:
      "Results, progress and errors have the role `status` or `alert`. Many such elements appear together with their text, which not every screen reader announces.",
    forPerson: "Which messages are announced.",
  },
];
