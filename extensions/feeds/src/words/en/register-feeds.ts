/** English words of the pages about feeds, which people know as nightly exports. */

import { mappingWords, publication, refusalWords } from "@attestry/portal/internal/words-en";
import { progress } from "./feed-progress.ts";

type Waiting = (name: string, file: string) => string;

export const words = {
  title: "Nightly exports",
  intro:
    "Your agency keeps its own system. Its nightly export is imported here, and any change that is not marked as a correction raises an alarm.",
  loading: "One moment…",
  signIn: "Nightly exports are for the agency’s staff.",
  forbidden: {
    heading: "Your account has no access to this page",
    text: "An administrator sets up a nightly export. Registrars, custodians and auditors see each night’s results.",
  },
  errors: {
    NOT_FOUND: "No nightly export is set up for this.",
    POLICY_FORBIDDEN: "Your account may not do this, or the nightly export is stopped or not approved.",
    CONFLICT_EXISTS: "The settings have changed meanwhile. Reload the page, and review them.",
  },
  mapping: mappingWords as typeof mappingWords,
  refusal: refusalWords as typeof refusalWords,
  none: "No nightly export is set up.",
  newRegisterOfDeeds: "Recorded deeds and liens (first create their register)",
  setUpFor: "Set one up for",
  columns: { target: "For", state: "Status", lastNight: "Last export" },
  states: {
    working: "Up to date",
    awaitingFirst: "Awaiting the first export",
    running: "The last export is not finished",
    stopped: "Stopped",
    unapproved: "Awaiting approval",
    overdue: "An export is missing",
    unreadable: "The last export cannot be read",
    differs: "A rejected change is still exported",
    alarms: (count: number): string => `Open alarms: ${count}`,
    awaited: (count: number): string => `Accepted records waiting for an export: ${count}`,
  },
  heading: (title: string): string => `Nightly export: ${title}`,
  progress: progress as typeof progress,
  publication: publication as typeof publication,
  conditions: {
    stopped: "This nightly export is stopped. Its records stay.",
    awaitsMembers: (count: number, names: string): string =>
      `The new settings await the approval of ${count} more of these agencies, which share the register’s ledger: ${names}.`,
    unapproved: "The new settings await the officers’ approval. They apply from then on.",
    lapsed:
      "The new settings were not approved in time, or the rules have changed since. An administrator must save them again.",
    overdue: (time: string): string =>
      `No complete export has arrived since ${time}. Check that the agency’s system still writes every table.`,
    unanswered:
      "A deleted file may not raise an alarm. An administrator must choose “Change the settings”, and say whether each export repeats all files.",
    awaited: (count: number): string =>
      `Accepted records waiting for an export that contains them: ${count}. If the next export will not contain their rows and images, deliver the export that raised the alarm again. If their alarm was accepted by mistake, reject it under “Accepted earlier”.`,
    differs: "The last export still has changes that were rejected. Correct them in the agency’s own system.",
    waiting: {
      no_folder: ((name) => `The folder “${name}” does not exist yet.`) as Waiting,
      no_table: ((name, file) => `The export “${name}” is waiting for its table ${file}.`) as Waiting,
      no_done_file: ((name, file) => `The export “${name}” is waiting for its last file, ${file}.`) as Waiting,
      changing: ((name) => `The export “${name}” is processed once it has stopped changing.`) as Waiting,
      failed: ((name) =>
        `An error interrupted the export “${name}”. Ask your IT staff. If it came from another computer, it must be sent again.`) as Waiting,
    },
  },
  toApprovals: "See what awaits approval",
  older: "Show older ones",
  settings: "Settings",
  howRead: "How the export is read",
  change: "Change the settings",
  takeNow: "Process the exports now",
  takeNowText: "Exports are processed automatically. If you know that an export is complete, you do not have to wait.",
  stop: "Stop this nightly export",
  stopNow: "Stop it",
  stopText: "No more exports are processed, and these settings are deleted. The records, nights and alarms stay.",
  delivery: {
    folder: (name: string): string =>
      `Have the agency’s system write each export into the folder “${name}”, or into a new folder within it. “${name}” is in the folder for nightly exports, which your IT staff chose with the setting “feeds”.`,
    command: "On the computer that writes the export, run this as the last step of the nightly job:",
    folderWord: "EXPORT-FOLDER",
  },
  approval: {
    intro: "This lets the agency’s own system enter and correct records, each night and unattended.",
    signIn: "Before you approve, sign in as a registrar or an auditor to read how the export is processed.",
    replaced: "These are not the settings that were saved last, so they would import nothing. Do not approve them.",
    heading: "Awaiting approval",
    byCustodian: "A custodian who did not save these settings approves them.",
    approve: "Approve these settings",
  },
  summary: {
    counter:
      "The recording desk closes, unless your system’s numbers turn out to differ in format from the desk’s numbers. Clerks can still shield names and issue copies.",
    adds: "Each new row becomes a record. Records that were created here are never changed.",
    corrections:
      "A row that the export marks as a correction usually changes its record at once. It raises an alarm if, for example, it could hide or disclose the record, or changes a parent. A mark excuses one change, and then nothing until an export has the row without it. Anyone who can write the export can set that mark. The record’s history shows the change.",
    noCorrections: "No column marks a correction, so every changed row raises an alarm.",
    alarms: "Any other change, and any changed image or file, waits until an officer accepts or rejects it.",
    scopes: {
      full: "Each export has every record, so a missing one raises an alarm.",
      changes: "Each export has only new and changed records, so a missing one is not noticed.",
    },
    repeatsFiles: {
      true: "Each row comes with its files, so a deleted file raises an alarm.",
      false: "A file is exported only when it is new or has changed, so a deleted file is not noticed.",
    },
    fileOptional: "A new record is imported even if its file is missing.",
    fromFolder: (name: string): string => `Exports are read from the folder “${name}”.`,
    fromSender: "Exports are sent by another computer, which has its own access token.",
    table: (file: string): string => `The table ${file}`,
    quoted: (text: string): string => `“${text}”`,
    or: (other: string): string => `, or else ${other}`,
    anyText: (source: string): string => `${source} has any text`,
    marks: (source: string, marks: string): string => `${source} has ${marks}`,
    others: (meaning: string): string => `any other = ${meaning}`,
    othersRefused: "any other is refused",
  },
  night: {
    heading: "Nights",
    none: "No export has been processed yet.",
    folder: (name: string): string => `Export “${name}”.`,
    outcomes: {
      added: "New",
      corrected: "Corrected",
      refused: "Refused",
      alarming: "Raised an alarm",
      unchanged: "Unchanged",
      rejected: "Rejected before",
      outdated: "Replaced by a later version",
    },
    states: {
      running:
        "It is not finished yet. If it was interrupted, for example by a full disk, it continues at the next attempt.",
      older: "A later export was processed first, so this one changed no records.",
      unreadable: "Nothing in it was imported.",
    },
    missingColumn: (file: string, column: string): string =>
      `The table ${file} has no column “${column}”. Correct the export, or the settings.`,
    linesLost: "This night’s lists are no longer kept.",
    hidden: "Records that your role may not read are counted but not listed.",
  },
  alarm: {
    heading: "Alarms",
    none: "No alarm is open.",
    open: (count: number): string =>
      `Open alarms: ${count}. A record stays unchanged until you decide its alarm. While it is under review, only staff get its image or a copy.`,
    kinds: {
      changed: "Changed in the agency’s system",
      file: "Another image or file",
      vanished: "Gone from the agency’s system",
    },
    effects: {
      changed: "Accepting makes the export’s values a new version. Rejecting keeps the record as it is.",
      file: "Accepting makes the export’s file the current one, and keeps the earlier. Rejecting keeps the record as it is.",
      vanished:
        "Accepting notes that it was removed, and erases nothing. The public then sees at most its number. Rejecting keeps the record as it is.",
    },
    many: (count: number): string => `Records affected: ${count}.`,
    groupEffects: {
      mixed:
        "They cannot all be accepted at once, and so many alarms may mean that the export is wrong. Reject them all, or have an alarm raised for each.",
      changed: "They all differ in the same way, and in nothing else. Accepting gives each a new version.",
      file: "Only their files differ, as after an upgrade of the agency’s system. Attestry cannot tell whether the files show the same content, so look at the sample. Accepting makes the new files the current ones, and the earlier files stay valid.",
      withheld:
        "Accepting notes that their files are gone, and withholds any public images. The copies here are kept. If the export was just incomplete, reject, and export again.",
      vanished:
        "Accepting notes them all as removed, and their documents are no longer in force. If the export was just incomplete, reject, and export again.",
    },
    sample: "A sample, chosen at random",
    acceptAll: (count: number): string => `Accept all ${count}`,
    decideEach: "Decide each on its own",
    remaining: (count: number): string => `Still waiting for an export that has them: ${count}.`,
    manyRestored: "Later exports contain what was missing. Anything still missing has its own alarm.",
    manyUnderReview: (count: number): string =>
      `Under review now: ${count}. Rejecting ends the review, and the public gets their earlier images and values again.`,
    manyNotUnderReview: "This alarm puts them under review only once you accept it.",
    filesMissing: "Images or files are missing or empty",
    restored: "A later export has what was missing, so this alarm no longer puts any record under review.",
    rejectToClose: "Reject the alarm to close it.",
    imageAwaitsClerk:
      "After you reject, the image stays withheld until a clerk releases it on the record’s page. First compare it with the agency’s own system, which may have blacked out more.",
    hidden: "Your role does not let you see which record it is.",
    part: "What differs",
    before: "On record",
    after: "In the export",
    wholeRecord: "The record",
    compareFiles: "This page cannot show the new file. Look at it in the agency’s own system before you decide.",
    imageWithheld:
      "The export no longer has this record’s image. Accepting withholds it from the public here too, and only staff can then check that file. Rejecting publishes it again.",
    fileLost:
      "The export no longer has this record’s file. The copy here is kept either way. Accept if the agency deleted the file on purpose. Otherwise reject, and have it restored.",
    imageGone: "Image or file missing",
    marks: "Differences are highlighted while both sides show the same page. Faint ones may be missed, so read both.",
    noImage: "The record has no image.",
    reason: "Reason for your decision",
    needsReason: "Say why, in a few words. The reason is kept with your name.",
    adoption: {
      possible:
        "A parent has changed. After a correction, staff still see the earlier names. An adoption seals the original, so that only a court can open it. Neither can be undone.",
      unapproved:
        "A parent has changed. If this is an adoption, do not accept it yet, because the original would not be sealed. First an administrator saves this export’s settings again, and the officers approve them.",
      reasonHint: "Other staff can read the reason, so do not name anyone or mention an adoption.",
      accept: "Accept as an adoption",
      acceptCorrection: "Accept as a correction",
    },
    accept: "Accept",
    reject: "Reject",
    done: { accepted: "The change is accepted.", rejected: "The change is rejected." },
    earlier: { accepted: "Accepted earlier", rejected: "Rejected earlier" },
    noneDecided: "There are none.",
    decidedBy: (name: string): string => `Decided by ${name}`,
    oldRemovalRules:
      "It cannot be accepted yet: the approved rules do not remove a record in this state. Leave the alarm open. An administrator saves the settings again under “Change the settings”, and the officers approve them.",
    obstacles: {
      signed:
        "It cannot be accepted: someone has signed a change of this record here. Change it with the register’s own forms.",
      erased:
        "It cannot be accepted: parts of this record were erased or shielded. Change it with the register’s own forms.",
      pending: "It cannot be accepted until the pending application on this record is decided.",
      rules: "It cannot be accepted: the register’s rules do not allow this change. Correct the agency’s own system.",
      outdated: "It cannot be accepted: a later export has changed this record.",
      lost: "It cannot be accepted: its details are lost. Reject it, or wait for the next export.",
    },
    errors: {
      CONFLICT_EXISTS: "Someone has decided this meanwhile, or the record cannot take the change. Reload the page.",
      POLICY_FORBIDDEN:
        "Only an officer who may see the whole record can decide this, and only while the nightly export is approved.",
      MALFORMED_REQUEST: "Write the reason in one line of plain text.",
    },
  },
  setUp: {
    heading: (title: string): string => `Set up the nightly export: ${title}`,
    intro:
      "Choose one night’s export as a sample. This page guesses what the columns mean, and you check the result. You do this once.",
    changeIntro: "These are the saved choices. Choose a night’s export to preview the result.",
    steps: {
      sample: "1. Choose a sample night",
      columns: "2. Check what the columns mean",
      night: "3. Describe the export",
      result: "4. Check the result",
      delivery: "5. Choose how it arrives",
      publication: "6. Choose what the public gets",
    },
    drop: "Drop the export’s folder here or",
    pick: "choose its files",
    dropHint: "The sample stays on this computer. Only the file names of images are read.",
    pickFolder: "Or choose the whole folder",
    found: (tables: number, files: number): string => `Tables: ${tables}. Other files: ${files}.`,
    fileNames: (names: string): string => `They are named like ${names}.`,
    noTables: "No table was found. A table is a text file or a workbook (.xlsx), and may be in a ZIP file.",
    unreadable: "The sample cannot be read. Choose it again.",
    firstTable: "This table has one row for each record.",
    otherTable: "This table adds to the records.",
    notInSample: "Choose a sample with this table to see all its columns.",
    layout: "The file’s name and layout",
    fileName: "Name of the file",
    fileNameHint: "Write * for a part that changes each night, such as the date.",
    tabs: "Tabs separate the cells",
    separator: "Character between the cells",
    hasHeader: "The first line names the columns",
    hasQuotes: "Cells may be in quotation marks",
    sheet: "Sheet",
    skipLines: "Lines to skip at the top",
    skipLinesHint: "Such as a count of the rows. Titles above the columns’ names are skipped anyway.",
    isOptional: "Some nights lack this table",
    startOver: "Start again with another table",
    leaveOut: "Leave this table out",
    use: (file: string): string => `Also use ${file}`,
    useFirst: (file: string): string => `${file} has one row for each record`,
    askForMark: "Choose the column that marks a correction",
    scope: "What does each export have?",
    scopes: { full: "Every record", changes: "Only new and changed records" },
    repeatsFiles: "Does each export repeat the files of all its rows?",
    seal: "What each text in the column of sealed records means, or that no record is sealed",
    noSeal: "No export ever has a sealed record",
    repeatsFilesAnswers: { true: "Yes, also the old files", false: "No, only new and changed files" },
    encoding: "Accented letters are written in",
    encodings: { "utf-8": "Unicode (UTF-8)", "windows-1252": "Windows (Western)" },
    doneFile: "File that is written last (optional)",
    doneFileHint: "Without one, an export is processed once it has stopped changing.",
    noSample: "Choose a sample night to see its records.",
    result: (records: number, corrections: number, badRows: number): string =>
      `Records: ${records}. Marked as corrections: ${corrections}. Refused rows: ${badRows}.`,
    onlyStart: "Only the start of each long table was read, so a record may lack some of its lines here.",
    withoutFile: (count: number, name: string): string =>
      `Records whose file is not in the sample: ${count}. The first should be named ${name}.`,
    way: "The export arrives",
    ways: { folder: "In a folder on this server", sender: "From another computer" },
    noFolder:
      "This server has no folder for nightly exports. Your IT staff can name one with the setting “feeds”. Or send it from another computer.",
    newToken: "Create a new access token for that computer",
    overdue: "Warn if nothing arrives for",
    overdueHint: "Choose 84 hours if weekends have no export.",
    hours: (count: number): string => `${count} hours`,
    changeNote: "If the new choices read a record differently, the next night raises an alarm for it.",
    save: "Save",
    refused: "These choices cannot be used.",
    saved: "The choices are saved",
    inForce: "They apply from now on.",
    secret: "On that computer, save this access token as the file feed.token. It is shown only now.",
    toFeed: "See the nights and alarms",
  },
};
