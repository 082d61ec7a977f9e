/** The schemas of the feeds' routes. */

import { badRowCodes, tableFaultCodes } from "@attestry/intake/feed";
import { defineResource } from "@attestry/platform/internal/http";
import { ledgerWaitSchema, optionalFlag, optionalText, strict, timeSchema } from "@attestry/registers/internal/routes";
import { type TInteger, Type } from "typebox";
import { unreadCodes } from "../sources/export-source.ts";

const countSchema = Type.Integer({ minimum: 0 });
const count = (description: string): TInteger => Type.With(countSchema, { description });
const nameSchema = Type.String({
  pattern: "^[a-z0-9]+([- ][a-z0-9]+)*$",
  maxLength: 64,
  description: "A feed's name: lower-case letters, digits, hyphens and single spaces. A register's feed has its name",
});
const idSchema = Type.String({ pattern: "^[0-9a-f]{32}$", description: "An id of 32 hexadecimal digits" });
const numberSchema = optionalText("Absent if the row has none, or the caller may not know it");

export const feedParams = Type.Object({ feed: nameSchema }, strict);
export const feedItemParams = Type.Object({ feed: nameSchema, id: idSchema }, strict);

export const settingsSchema = defineResource(
  "FeedSettings",
  "Where a feed's exports come from, and how they are read",
  {
    target: Type.Enum(["register", "cases"], {
      description: "Where its records go: the register of its name, or the vault's cases",
    }),
    publishes: Type.Optional(
      Type.Enum(["proofs", "records"], {
        description:
          "What the public gets of the register. `proofs` (recommended): whoever has a file can check it, and nothing can be searched or downloaded. `records`: what the register's own rules show. If it is absent, a public register changes to `proofs`",
      }),
    ),
    folder: Type.Optional(
      Type.String({
        pattern: "^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$",
        description: "The name of a folder in the notary's folder for feeds: letters, digits, hyphens and underscores",
      }),
    ),
    sender: Type.Optional(Type.String({ maxLength: 64, description: "The id of the token that may send exports" })),
    overdueHours: Type.Optional(
      Type.Integer({ minimum: 1, maximum: 9000, description: "After how many hours an export is missing. Default 36" }),
    ),
    repeatsFiles: optionalFlag("Whether each export has the files of all its rows, so that a missing one is an alarm"),
    mapping: Type.Unknown({ description: "The tables and their columns (docs/format/feed.md)" }),
  },
  strict,
);

const refusalSchema = defineResource("FeedRefusal", "Why a row was not taken. It quotes no value", {
  code: Type.Enum([
    ...badRowCodes,
    "no_names",
    "file_missing",
    "file_unreadable",
    "value",
    "state",
    "not_own",
    "erased",
    "rules",
  ]),
  table: Type.Optional(count("The table's position in the mapping, from 0")),
  row: Type.Optional(count("The line in that table, from 1")),
  column: Type.Optional(Type.String()),
  field: Type.Optional(Type.String()),
  detail: optionalText("What the register's rules say, in English"),
});

const exportProblems = [
  "export_unreadable",
  "export_unfinished",
  "export_incomplete",
  "export_merged",
  "export_lost",
] as const;

const openRefusalSchema = defineResource(
  "FeedOpenRefusal",
  "A row, an export, a folder or an archive that was not taken",
  {
    id: idSchema,
    night: { ...idSchema, description: "The last night that had it" },
    name: Type.String({ description: "The name of its export" }),
    since: timeSchema,
    count: count("How many it stands for"),
    number: numberSchema,
    refusal: Type.Optional(refusalSchema),
    awaitsFile: optionalFlag("The row is kept, and is taken once its file comes"),
    problem: Type.Optional(
      Type.Enum([...exportProblems, ...unreadCodes, "unlisted", "lost"], {
        description:
          "Set unless it is a row. `unlisted`: rows beyond the first 10,000. `lost`: the stored list is gone. `export_lost`: a restore may have lost the exports since its backup",
      }),
    ),
    file: optionalText("The table, folder or archive that the problem is about"),
  },
);

export const refusalPageSchema = defineResource("FeedRefusalPage", "A page of a feed's open refusals", {
  refusals: Type.Array(openRefusalSchema),
  count: count("How many are open in all"),
  version: Type.String({ description: "Changes whenever the list does" }),
});

const countsSchema = defineResource("FeedCounts", "What has become of an export's records", {
  added: countSchema,
  corrected: countSchema,
  unchanged: countSchema,
  refused: countSchema,
  alarming: count("Differences that wait for a person"),
  rejected: count("Differences that a person has rejected before"),
  outdated: count("Rows of an older export that later versions have replaced"),
});

export const nightSchema = defineResource("FeedNight", "One export, and what has become of it", {
  id: idSchema,
  name: Type.String({ description: "The name of the export's folder" }),
  state: Type.Enum(["running", "taken", "older", "unreadable"], {
    description: "`older`: a later export was taken before, so this one changes no record",
  }),
  exportedAt: Type.String({ description: "When its tables were written. ISO 8601" }),
  startedAt: timeSchema,
  endedAt: Type.Optional(timeSchema),
  counts: countsSchema,
  missingColumn: Type.Optional(Type.Object({ file: Type.String(), column: Type.String() })),
  unreadableTable: Type.Optional(Type.Object({ file: Type.String(), code: Type.Enum([...tableFaultCodes]) })),
});

const lineSchema = defineResource("FeedLine", "A record of a night that was not just unchanged", {
  outcome: Type.Enum(["added", "corrected", "refused", "alarming", "rejected", "outdated"]),
  number: numberSchema,
  changed: Type.Optional(Type.Array(Type.String(), { description: "The parts that differ, such as `field kind`" })),
  refusal: Type.Optional(refusalSchema),
  alarm: Type.Optional(idSchema),
});

export const nightReportSchema = defineResource("FeedNightReport", "A night with its lists", {
  night: nightSchema,
  lines: Type.Optional(
    Type.Array(lineSchema, {
      description: "The first 1,000 of each outcome. Absent while it runs, or if they are lost",
    }),
  ),
});

const differenceSchema = defineResource("FeedDifference", "One way in which an export differs from a record", {
  part: Type.Enum(["field", "entry", "holder", "parcel", "reference", "state", "file", "record"], {
    description: "`record`: its values differ, and cannot be compared one by one",
  }),
  name: optionalText("The field, or the kind of entry"),
  before: Type.Optional(Type.String()),
  after: Type.Optional(Type.String()),
});

const obstacleSchema = defineResource("FeedObstacle", "Why an alarm cannot be accepted now", {
  code: Type.Enum(["signed", "erased", "pending", "rules", "outdated", "lost"], {
    description:
      "Somebody has `signed` a step since; values were `erased` or shielded; an application is `pending`; the `rules` do not allow the change; the feed has changed the record since (`outdated`); the alarm's details are `lost`",
  }),
});

const newScanSchema = Type.Optional(
  Type.Object(
    { id: Type.String(), pages: countSchema },
    { description: "The export's image at a counter, if it differs and the caller may see its pages" },
  ),
);

export const alarmSchema = defineResource("FeedAlarm", "A difference that a person must accept or reject", {
  id: idSchema,
  kind: Type.Enum(["changed", "file", "vanished"]),
  state: Type.Enum(["open", "accepted", "rejected"]),
  night: { ...idSchema, description: "The night that raised it" },
  raisedAt: timeSchema,
  lastSeenAt: Type.Optional({ ...timeSchema, description: "The start of the last night that had this difference" }),
  count: Type.Optional(count("Set if it is a group, which stands for that many records")),
  isUniform: optionalFlag(
    "The group's records all differ in the same way, so accepting it changes them all. Accepting another group raises an alarm for each of 1,000",
  ),
  sample: Type.Optional(
    Type.Array(
      Type.Object({ number: Type.String(), differences: Type.Array(differenceSchema), newScan: newScanSchema }),
      {
        description:
          "Up to five records of a group that is not accepted, chosen at random, as far as the caller may see them",
      },
    ),
  ),
  remainingCount: Type.Optional(
    count(
      "With `count`: how many records it still stands for. If it is accepted, they wait for an export that has them",
    ),
  ),
  reviewCount: Type.Optional(
    count("With `count`: how many of those records it keeps under review now. Absent if the alarm has no list of them"),
  ),
  isLoss: optionalFlag("The export merely lacks a row, an image or values"),
  isRestored: optionalFlag(
    "Later exports have what was missing, or have raised single alarms for it. It puts nothing under review, and cannot be accepted",
  ),
  number: optionalText("Absent if the caller may not know it"),
  differences: Type.Array(differenceSchema, { description: "With values, if the caller may see them" }),
  newScan: newScanSchema,
  obstacle: Type.Optional(obstacleSchema),
  adoption: Type.Optional(
    Type.Enum(["possible", "unapproved"], {
      description: "Set if a birth's parent differs: whether the register's rules let it be accepted as an adoption",
    }),
  ),
  decided: Type.Optional(Type.Object({ who: Type.String(), reason: Type.String(), time: timeSchema })),
});

const progressSchema = defineResource("FeedProgress", "How far a notary is with a feed's export", {
  phase: Type.Enum(["reading", "taking", "finishing"], {
    description: "It reads the export, then takes the new records, and last makes corrections and raises alarms",
  }),
  done: count("How many records it has read, or taken"),
  total: Type.Optional(count("While `taking`: the records that may need a change")),
  secondsLeft: Type.Optional(count("An estimate for `taking` the rest. Absent while it is not known")),
});

export const feedSchema = defineResource("FeedState", "A feed", {
  name: Type.String(),
  settings: Type.Optional(settingsSchema),
  proposed: Type.Optional(
    Type.Object(
      {
        settings: settingsSchema,
        ledgerWait: Type.Optional(ledgerWaitSchema),
        proposal: optionalText(
          "The change of the register's rules; absent if it has lapsed. For cases, the settings' hash",
        ),
      },
      { description: "Settings that are not approved yet. Until then, `settings` apply, if there are any" },
    ),
  ),
  publication: Type.Optional(
    Type.Object(
      {
        shows: Type.Enum(["nothing", "proofs", "records", "images"], { description: "`images` includes the records" }),
        needsChoice: Type.Boolean({ description: "The settings do not say, or the rules contradict them" }),
      },
      { description: "What the public gets of the register, by the rules in force. Absent for cases" },
    ),
  ),
  counter: Type.Optional(
    Type.Enum(["open", "unused", "closed"], {
      description:
        "For a register with a counter. `closed`: it gives out no numbers, since they may be the followed system's. `unused`: its numbers are its own, and it has given out none this year or last",
    }),
  ),
  lastNight: Type.Optional(nightSchema),
  progress: Type.Optional(progressSchema),
  overdueSince: Type.Optional({
    ...timeSchema,
    description: "If an export is late: when its oldest table was written",
  }),
  openAlarms: countSchema,
  openRefusals: Type.Optional(count("The rows, exports, folders and archives that are neither taken nor dismissed")),
  unread: Type.Optional(
    Type.Array(
      Type.Object({
        path: Type.String(),
        code: Type.Enum(unreadCodes),
        isListed: Type.Boolean({ description: "It is among the open refusals, where it can be dismissed" }),
      }),
      { description: "The first folders and archives whose files the feed does not see" },
    ),
  ),
  rejectedRecords: Type.Optional(count("The records whose rejected changes are still exported")),
  awaitedRecords: Type.Optional(count("The records of accepted groups that wait for an export that has them")),
  waiting: Type.Optional(
    Type.Object(
      {
        name: Type.String(),
        code: Type.Enum(["no_folder", "no_table", "no_done_file", "changing", "failed"], {
          description: "`failed`: an error has cut it off, or has kept the notary from looking",
        }),
        file: Type.Optional(Type.String()),
      },
      { description: "An export that is not complete, as this notary has last seen it" },
    ),
  ),
});
