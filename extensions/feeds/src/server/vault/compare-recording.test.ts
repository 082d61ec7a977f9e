import { decodeHex } from "@attestry/core";
import { type Stub, stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { Vault } from "../../../../../packages/vault/src/vault.ts";
import type { FeedItem } from "../model/feed-target.ts";
import { type ComparisonDeps, compareRecording, hashFileList } from "./compare-recording.ts";
import type { FollowedRecording, RecordingState } from "./followed-recordings.ts";

/** By default, the export repeats what the feed has written: a video in the open case 1. */
interface Case {
  readonly isNew?: boolean;
  readonly item?: Partial<FeedItem>;
  readonly fields?: Record<string, string>;
  readonly state?: Partial<RecordingState>;
  readonly erased?: string;
  readonly exhibit?: Stub<Awaited<ReturnType<Vault["readExhibit"]>>>;
  readonly closedCase?: string;
  readonly staffedCase?: string;
}

const video = { path: "a.mp4", size: 1, sha256: "aa" };
const otherVideo = { ...video, sha256: "bb" };
const sidecar = { path: "a.srt", size: 1, sha256: "cc" };
const written = stub<FeedItem>({ files: [video], isRemoved: false, fingerprint: "row" });

function compare({ fields = { case: "1" }, ...given }: Case) {
  const objectOf = (id: string) =>
    ({ id, contentHash: decodeHex(id), state: id === given.erased ? "erased" : "whole" }) as const;
  const deps = stub<ComparisonDeps>({
    timeFormat: {},
    hasOwnStaff: async (number) => number === given.staffedCase,
    vault: {
      readObject: async (id) => objectOf(id),
      readExhibit: async () => ({
        object: { holds: [] },
        cases: [{ number: "1" }],
        redactedCopyIds: [],
        ...given.exhibit,
      }),
      findCase: async (number) => ({ isOpen: number !== given.closedCase }),
    },
  });
  const followed = stub<FollowedRecording>({
    object: objectOf(video.sha256),
    state: {
      values: { case: "1" },
      objectIds: [video.sha256, sidecar.sha256],
      versions: [{ row: written.fingerprint, files: hashFileList(written) }],
      isRemoved: false,
      ...given.state,
    },
  });
  const item = stub<FeedItem>({ ...written, record: { fields }, ...given.item });
  return compareRecording(deps, item, given.isNew ? undefined : followed);
}

testCases(
  "a new recording",
  async (given: Case) => {
    const comparison = await compare({ ...given, isNew: true });
    return comparison.kind === "refused" ? comparison.refusal.code : comparison.kind;
  },
  {
    "can be added": [{}, "absent"],
    "is refused if its content was erased": [{ erased: video.sha256 }, "erased"],
    "is refused without a file": [{ item: { files: [] } }, "file_missing"],
    "is refused for a bad value": [{ fields: { case: "-" } }, "value"],
    "needs no file if it is marked as deleted": [{ item: { files: [], isRemoved: true } }, "absent"],
  },
);

const swap = { item: { files: [otherVideo] } };
const withSidecar = { item: { files: [video, sidecar] } };
testCases(
  "a followed recording",
  async (given: Case) => {
    const comparison = await compare(given);
    if (comparison.kind === "different") return comparison.obstacle ?? comparison.refusal?.code ?? "may change";
    return comparison.kind === "same" && comparison.isErased ? "stays erased" : comparison.kind;
  },
  {
    "is unchanged": [{}, "same"],
    "may be removed": [{ item: { files: [], isRemoved: true } }, "may change"],
    "may get another file": [swap, "may change"],
    "may get an earlier sidecar": [withSidecar, "may change"],
    "gets no erased file": [{ ...swap, erased: otherVideo.sha256 }, "erased"],
    "gets no erased sidecar": [{ ...withSidecar, erased: sidecar.sha256 }, "erased"],
    "may change a value while the export keeps an erased sidecar": [
      {
        ...withSidecar,
        erased: sidecar.sha256,
        fields: { case: "2" },
        state: { versions: [{ row: "row", files: hashFileList(stub(withSidecar.item)) }] },
      },
      "may change",
    ],
    "gets no bad value": [{ fields: { case: "-" } }, "value"],
    "stays erased if the export still has it": [{ ...withSidecar, erased: video.sha256 }, "stays erased"],
    "stays erased if the export has no file": [{ erased: video.sha256, item: { files: [] } }, "stays erased"],
    "gets no other file once it is erased": [{ ...swap, erased: video.sha256 }, "erased"],
  },
);

testCases(
  "a move to another case needs a person",
  async (given: Case) => {
    const comparison = await compare({ fields: { case: "2" }, ...given });
    return comparison.kind === "different" ? comparison.mayDisclose : comparison.kind;
  },
  {
    "not between ordinary cases": [{}, false],
    "not to a first case": [{ state: { values: {} } }, false],
    "if no case is left": [{ fields: {} }, true],
    "under a hold": [{ exhibit: { object: { holds: ["hold"] } } }, true],
    "with a redacted copy": [{ exhibit: { redactedCopyIds: ["copy"] } }, true],
    "if staff have moved it": [{ exhibit: { cases: [{ number: "3" }] } }, true],
    "out of a closed case": [{ closedCase: "1" }, true],
    "into a closed case": [{ closedCase: "2" }, true],
    "into a case with its own staff": [{ staffedCase: "2" }, true],
    "a new title is no move": [{ fields: { case: "1", title: "Stop" }, closedCase: "1" }, false],
  },
);

const versions = [written, { ...written, files: [otherVideo], fingerprint: "later row" }].map((item) => ({
  row: item.fingerprint,
  files: hashFileList(item),
}));
testCases(
  "a row would undo a later version",
  async (item: Partial<FeedItem>) => {
    const comparison = await compare({ item, state: { values: { case: "2" }, versions } });
    return comparison.kind === "different" ? comparison.isEarlierVersion : comparison.kind;
  },
  {
    "if it was written before, with its file": [{}, true],
    "also without a file": [{ files: [] }, true],
    "not with another file": [{ files: [otherVideo] }, false],
    "not if it is new": [{ fingerprint: "new row" }, false],
  },
);
