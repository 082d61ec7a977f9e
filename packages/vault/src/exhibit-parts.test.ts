import assert from "node:assert/strict";
import { test } from "node:test";
import { access, openTestVault, sampleContent, sampleSubtitles } from "../test-kit/sample-vault.ts";

const september = "2025-09-14T10:00:00.000Z";
const december = "2025-12-02T10:00:00.000Z";
const afternoon = "2025-12-02T16:00:00.000Z";
const threeDaysLater = "2025-12-05T10:00:00.000Z";
const minuteMs = 60_000;
const dayMs = 1440 * minuteMs;

type File = readonly [extension: string, modifiedAt?: string, beside?: readonly File[]];

const pairs: readonly (readonly [name: string, first: File, pauseMs: number, second: File, isJoined: boolean])[] = [
  ["another card's photo", ["JPG", september], minuteMs, ["MP4", december], false],
  ["a photo of the same moment", ["MP4", december], 0, ["DNG", december], false],
  ["a transcript that came with its video", ["MP4", december], 0, ["pdf", december], false],
  ["a report, just before its video", ["DOCX", december], minuteMs, ["MP4", december], false],
  ["another card's subtitles, before the video", ["SRT", september], minuteMs, ["MP4", december], false],
  ["another card's subtitles, after the video", ["MP4", september], 10 * minuteMs, ["SRT", december], false],
  ["subtitles of its date, a week before", ["SRT", december], 7 * dayMs, ["MP4", december], true],
  ["a flight table of its date, a week later", ["MP4", december], 7 * dayMs, ["csv", december], true],
  ["a table that was made later, and came with it", ["MP4", september], minuteMs, ["csv", december], true],
  ["an exported table, just before its video", ["CSV", threeDaysLater], minuteMs, ["MP4", december], true],
  ["an exported table, a day before a video", ["CSV", threeDaysLater], dayMs, ["MP4", december], false],
  [
    "a table that the video found beside it",
    ["CSV", december, []],
    minuteMs,
    ["MP4", september, [["CSV", december]]],
    true,
  ],
  ["a table that was left in the dock", ["CSV", september, []], dayMs, ["MP4", december, [["CSV", september]]], false],
  ["a removed card's table", ["CSV", september, []], minuteMs, ["MP4", december, []], false],
  ["subtitles after a removed card's video", ["MP4", september, []], minuteMs, ["SRT", december, []], false],
  ["subtitles beside another video", ["MP4", december, []], minuteMs, ["SRT", afternoon, [["MOV", afternoon]]], false],
  ["a video beside other subtitles", ["SRT", december, []], minuteMs, ["MP4", afternoon, [["SRT", afternoon]]], false],
  ["notes, just before their video", ["txt", december], 0, ["MP4", december], false],
  ["a log in an unknown format", ["MP4", december], 0, ["DAT", december], false],
  ["a thumbnail", ["MP4", december], 0, ["THM", december], false],
  ["undated subtitles before a slow upload", ["SRT"], 30 * minuteMs, ["MP4"], true],
  ["undated subtitles of the day before", ["SRT"], dayMs, ["MP4"], false],
  ["undated subtitles of the day after", ["MP4"], dayMs, ["SRT"], false],
];

test("an exhibit's parts are decided when they are stored", async (t) => {
  const vault = await openTestVault(t, { clock: { now: Date.now() - 100 * dayMs } });
  let seed = 0;
  async function upload(stem: string, [extension, modifiedAt, neighbors]: File): Promise<() => Promise<string>> {
    const content = /^(SRT|CSV)$/i.test(extension) ? sampleSubtitles(++seed) : sampleContent(50, ++seed);
    const { id } = await vault.beginUpload({ ...access, size: content.length });
    await vault.appendToUpload(id, 0, [content]);
    const beside = neighbors?.map(([other, date]) => ({ name: `DJI_0001.${other}`, size: 50, modifiedAt: date }));
    await vault.addLabel(id, { file: { name: `DJI_0001.${extension}`, modifiedAt, ...(beside && { beside }) } });
    const statement = await vault.statementOf(content, `dock/${stem}.${extension}`);
    await vault.notary.register([statement], { addPage: true }); // cards reuse names
    return async () => (await vault.commitUpload(id, statement, access)).id;
  }
  const store = async (stem: string, file: File): Promise<string> => (await upload(stem, file))();
  const exhibitOf = async (id: string): Promise<string> => (await vault.readExhibit(id)).object.id;

  for (const [name, first, pauseMs, second, isJoined] of pairs)
    await t.test(`${name}: ${isJoined ? "one exhibit" : "two exhibits"}`, async () => {
      const firstId = await store(name, first);
      vault.clock.now += pauseMs;
      const secondId = await store(name, second);
      const [video, other] = first[0] === "MP4" ? [firstId, secondId] : [secondId, firstId];
      assert.equal(await exhibitOf(other), isJoined ? video : other);
      await vault.erase(video, "order 1", access);
      assert.equal((await vault.readObject(other)).state, isJoined ? "erased" : "whole");
    });

  for (const [keep, free] of [
    ["addCase", "removeCase"],
    ["hold", "release"],
  ] as const)
    await t.test(`a file stays by itself after ${keep}, also after ${free} and a repeated request`, async () => {
      const subtitles = await store(keep, ["SRT", december]);
      await vault[keep](subtitles, "7", access);
      const commitVideo = await upload(keep, ["MP4", december]);
      assert.deepEqual((await vault.readExhibit(await commitVideo())).parts, []);
      await vault[free](subtitles, "7", access);
      await commitVideo();
      assert.equal(await exhibitOf(subtitles), subtitles);
    });

  await t.test("a later recording of the same name takes no part from an earlier one", async () => {
    const video = await store("taken", ["MP4", december]);
    vault.clock.now += dayMs;
    const subtitles = await store("taken", ["SRT", december]);
    await store("taken", ["MP4", december]);
    assert.equal(await exhibitOf(subtitles), video);
  });

  const partsOf = async (id: string) => (await vault.readExhibit(id)).parts.map((part) => part.id);

  await t.test("the morning's and the afternoon's recording in two formats each have their own subtitles", async () => {
    const first = [await store("day", ["MP4", december]), await store("day", ["SRT", december])] as const;
    const second = [await store("day", ["MOV", afternoon]), await store("day", ["SRT", afternoon])] as const;
    for (const [video, subtitles] of [first, second]) assert.deepEqual(await partsOf(video), [subtitles]);
  });

  await t.test("sound and video of one moment share their subtitles, until one of them is in a case", async () => {
    const [sound, subtitles] = [await store("both", ["WAV", december]), await store("both", ["SRT", december])];
    assert.deepEqual(await partsOf(await store("both", ["MP4", december])), [subtitles]);
    await vault.addCase(sound, "A", access);
    assert.deepEqual(await partsOf(await store("both", ["MOV", december])), []);
  });

  await t.test("files that are stored at the same moment find each other", async () => {
    const [commitVideo, commitTable] = [await upload("race", ["MP4"]), await upload("race", ["csv"])];
    const [video, table] = await Promise.all([commitVideo(), commitTable()]);
    assert.equal(await exhibitOf(table), video);
  });

  await t.test("a part that arrives after the approval of a disposal is not erased unapproved", async () => {
    const video = await store("late", ["MP4", december]);
    await vault.approveDisposal(video, access);
    await store("late", ["SRT", december]);
    vault.clock.now += 8 * dayMs;
    assert.equal(await vault.disposeApproved(), 0);
  });
});
