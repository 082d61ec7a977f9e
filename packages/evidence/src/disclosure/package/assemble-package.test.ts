// What goes into a package and what stays out, and what its papers say.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { encodeProofFile, maxProofFileLength, parseProofFile } from "@attestry/core";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import type { ExhibitList } from "@attestry/core/internal/package";
import { override } from "../../../../server/test-kit/bare-features.ts";
import type { Exhibit, VaultObject } from "../../../../vault/src/vault.ts";
import { sampleSubtitles } from "../../../../vault/test-kit/sample-vault.ts";
import { openDisclosureFixture } from "../../../test-kit/disclosure-fixture.ts";
import { readArchive } from "./archive.ts";
import { assemblePackage } from "./assemble-package.ts";
import { html, renderLabelTable } from "./html.ts";
import { inspectExhibits } from "./inspect-exhibits.ts";

const actor = { who: "Ana", purpose: "a test" };
const request = { purpose: "Trial", language: "en", page: "http://localhost" } as const;

test("a package", async (t) => {
  const { deps, issuer, store } = await openDisclosureFixture(t);
  const { vault, notary } = deps;
  const examineAll = (...objects: VaultObject[]) =>
    inspectExhibits(deps, { ...request, exhibits: objects.map(({ id }) => id) }, { read: 0, size: 0 }, t.signal);
  /** Makes the package. The function gives the text of one of its papers, with a "|" for each run of tags. */
  async function readPapers(
    objects: VaultObject[],
    by = deps,
    language: "en" | "es" = "en",
  ): Promise<(path: string) => Promise<string>> {
    const about = { ...request, language, exhibits: [], id: randomBytes(10).toString("hex"), by: "Ana" };
    const archive = await assemblePackage(by, about, await examineAll(...objects), { isShown: () => true });
    return async (name) => {
      const { offset, size } = archive.files.find(({ path }) => path === name) ?? assert.fail(name);
      const page = await text(readArchive(archive, vault, { start: offset, end: offset + size }));
      return page.replaceAll(/(<[^>]*>)+/g, "|");
    };
  }
  const [video, report] = [await store("unit-1/A.MP4"), await store("report")];
  const track = await store("unit-1/A.GPX", sampleSubtitles());
  /** Gives the video these parts. */
  async function setParts(t: TestContext, parts: Exhibit["parts"]): Promise<void> {
    const exhibit = await vault.readExhibit(video.id);
    t.mock.method(vault, "readExhibitToDisclose", async () => ({ ...exhibit, parts }));
  }

  await t.test("numbers its exhibits in the given order, each once, with its sidecars", async () => {
    const exhibits = await examineAll(report, video, report);
    assert.deepEqual(
      exhibits.map(({ files }) => files.map(({ name }) => name)),
      [["001-report.bin"], ["002-unit-1-A.mp4", "002-unit-1-A.gpx"]],
    );
  });

  await t.test("cuts a long name to what file systems allow", async () => {
    const [exhibit] = await examineAll(await store("x".repeat(80), randomBytes(1), "Text/Plain; charset=utf-8"));
    assert.equal(exhibit?.files[0]?.name, `001-${"x".repeat(56)}.txt`);
  });

  await t.test("finds an ending for a file whose record number has none", async () => {
    async function endingOf(start: string, contentType?: string, name?: string): Promise<string | undefined> {
      const content = Buffer.concat([Buffer.from(start, "latin1"), randomBytes(20)]);
      const object = await store(`scan ${randomBytes(32).toString("hex")}`, content, contentType);
      if (name !== undefined) await vault.addLabel(object.id, { file: { name } });
      const [exhibit] = await examineAll(object);
      return exhibit?.files[0]?.name.replace(/^001-[0-9a-f]{16}/, "");
    }
    assert.deepEqual(
      [
        await endingOf("Message-ID: ", "message/rfc822", "deed.pdf"),
        await endingOf("?", "audio/vnd.wave"),
        await endingOf("?", undefined, "Flight over Doe's house.TLOG"),
        await endingOf("%PDF-1.7"),
        await endingOf("II*\0", "application/octet-stream"),
        await endingOf("\0\0\0\x18ftypheic"),
        await endingOf("\0\0\0\x18ftypisom"),
        await endingOf("MZ", undefined, "deed.pdf.exe"),
      ],
      [".eml", ".wav", ".tlog", ".pdf", ".tif", ".heic", ".mp4", ".bin"],
    );
  });

  await t.test("does not take a recording because its sidecar was named", async () => {
    await assert.rejects(examineAll(report, track), { code: "MALFORMED_REQUEST" });
  });

  await t.test("refuses an erased exhibit before it reads any other", async (t) => {
    const erased = await store();
    await vault.erase(erased.id, "an order", actor);
    const read = t.mock.method(vault, "readWithoutLogging");
    await assert.rejects(examineAll(report, erased), { code: "POLICY_ERASED" });
    assert.equal(read.mock.callCount(), 0);
  });

  await t.test("refuses a recording or a sidecar that is not what was registered", async (t) => {
    const { readWithoutLogging } = vault;
    for (const damaged of [video, track]) {
      const swap: typeof readWithoutLogging = (id, ...range) =>
        readWithoutLogging(id === damaged.id ? report.id : id, ...range);
      const read = t.mock.method(vault, "readWithoutLogging", swap);
      await assert.rejects(examineAll(video), { code: "FATAL_CORRUPT", message: new RegExp(damaged.id) });
      read.mock.restore();
    }
  });

  await t.test("leaves out erased parts, and proofs that are too large to be one", async (t) => {
    const { readWithoutLogging } = vault;
    t.mock.method(vault, "readWithoutLogging", (id: string) => readWithoutLogging(id, 0, 10));
    await setParts(t, [
      { ...track, role: "sidecar", state: "erased" },
      { ...track, role: "proof", state: "erased" },
      { ...track, role: "proof", size: maxProofFileLength + 1 },
      { ...report, role: "proof", size: maxProofFileLength },
    ]);
    const [exhibit] = await examineAll(video);
    assert.deepEqual([exhibit?.objectIds, exhibit?.files.length], [[video.id, report.id], 1]);
  });

  await t.test("adds a stored proof's evidence only to the file that it proves", async (t) => {
    const later = [await notary.proofFile(report.entryIndex)];
    const old = encodeProofFile({ ...parseProofFile(await notary.proofFile(track.entryIndex)), receipts: [], later });
    await setParts(t, [
      { ...track, role: "sidecar" },
      { ...report, role: "proof" },
      { ...(await store("a stored proof", old)), role: "proof" },
    ]);
    const [exhibit] = await examineAll(video);
    assert.deepEqual(
      exhibit?.files.map(({ proof }) => parseProofFile(proof).later.length),
      [0, 1],
    );
  });

  await t.test("says of a file that was only stored that nobody has certified it", async (t) => {
    const { entry } = notary;
    t.mock.method(notary, "entry", async (index: number) => {
      const found = await entry(index);
      if (index !== report.entryIndex) return found;
      return { ...found, statement: { ...found.statement, issuer: storedFileIssuer } };
    });
    const read = await readPapers([report, video], deps, "es");
    const { exhibits }: ExhibitList = JSON.parse(await read("exhibits.json"));
    assert.deepEqual(
      exhibits.map(({ files: [file] }) => [file?.standing, file?.isOnlyStored]),
      [
        ["in_force", true],
        ["in_force", undefined],
      ],
    );
    const index = await read("index.html");
    assert.equal(index.match(/Stored, not certified|Guardado, sin certificar/g)?.length, 2);
    assert.ok(!index.includes(storedFileIssuer));
  });

  await t.test("shows an exhibit's title and officer, but neither its notes nor its file's name", async () => {
    const [titled, plain] = [await store("record 1"), await store("record 2")];
    for (const { id } of [titled, plain]) await vault.addLabel(id, { file: { name: "informant.mp4" } });
    await vault.setNotes(titled.id, { title: "The stop", officer: "T. Ortiz", notes: "names the informant" });
    const paper = await readPapers([titled, plain]);
    const index = await paper("index.html");
    assert.deepEqual(index.match(/Exhibit \d: \|[^|]*|Officer\|[^|]*/g), [
      "Exhibit 1: |The stop",
      "Officer|T. Ortiz",
      "Exhibit 2: |record 2",
    ]);
    for (const name of ["index.html", "declaration.html", "exhibit-002/custody-report.html"])
      assert.doesNotMatch(await paper(name), /informant/);
  });

  await t.test("reports the whole custody of a recording and of each sidecar", async () => {
    const [order, recipient] = [`Disclosure ${"0".repeat(20)}`, "J. Roe"];
    await vault.logDisclosure(video.id, { who: "Ben", purpose: "Appeal" }, { action: "exported" });
    await vault.logDisclosure(track.id, actor, { action: "disclosed", order, recipient });
    const custody = await (await readPapers([video]))("exhibit-001/custody-report.html");
    assert.match(custody, /A\.mp4.*Stored.*Record class\|general/s);
    assert.match(custody, /Exported.*By\|Ben\|For\|Appeal.*A\.gpx.*Stored.*Recipient\|J\. Roe\|Order\|Disclosure 0/s);
  });

  await t.test("names the agency as the signer of what its own key signed, and of nothing else", async () => {
    const own = await store();
    async function entry(index: number) {
      const found = await notary.entry(index);
      const claims = index === own.entryIndex && { issuer: deps.access.notaryIssuer.name };
      return { ...found, statement: Object.assign({ ...found.statement }, claims) };
    }
    const paper = await readPapers([report, own], { ...deps, notary: override(notary, { entry }) });
    assert.deepEqual((await paper("index.html")).match(/(?<=Signed by\|)[^|]*/g), [
      (await notary.entry(report.entryIndex)).statement.issuer,
      `The records system of ${deps.agencyName}`,
    ]);
  });

  await t.test("warns of each file that is not in force, and says which is a redacted copy", async () => {
    const [revoked, redacted] = [await store(), await store()];
    const relation = {
      kind: "revokes",
      target: (await notary.entry(revoked.entryIndex)).leafHash,
      reason: "error",
    } as const;
    await notary.register([await issuer.statement({ relation })]);
    async function entry(index: number) {
      const found = await notary.entry(index);
      const claims = index === redacted.entryIndex && { redaction: { subject: "room-2" }, recipe: { by: "T. Ortiz" } };
      return { ...found, statement: Object.assign({ ...found.statement }, claims) };
    }
    const paper = await readPapers([report, revoked, redacted], { ...deps, notary: override(notary, { entry }) });
    for (const name of ["index.html", "declaration.html"])
      assert.deepEqual((await paper(name)).match(/Exhibit \d|(Warning|Redacted [^|]*)\|[^|]*/g), [
        "Exhibit 1",
        "Exhibit 2",
        "Warning|Its registration was revoked.",
        "Exhibit 3",
        "Redacted copy of|room-2",
        "Redacted by (the signer’s word)|T. Ortiz",
      ]);
  });

  await t.test("warns of a redacted copy whose original is no longer in force", async (t) => {
    const [original, copy] = [await store(), await store()];
    await vault.fileWithSource(copy.id, original.id, actor);
    const { entry, statusesOf } = notary;
    const { leafHash: source, statement } = await entry(original.entryIndex);
    t.mock.method(notary, "entry", async (index: number) => {
      const found = await entry(index);
      const claims = index === copy.entryIndex && { redaction: { source, subject: statement.subject } };
      return { ...found, statement: Object.assign({ ...found.statement }, claims) };
    });
    let originalStatus = "in_force";
    t.mock.method(notary, "statusesOf", async (...args: Parameters<typeof statusesOf>) =>
      args[0][0]?.index === original.entryIndex ? [originalStatus] : statusesOf(...args),
    );
    for (const [status, warning] of [
      ["issuer_revoked", /Warning\|Its original was registered after/],
      ["revoked", /Warning\|Its original’s registration was revoked/],
    ] as const) {
      originalStatus = status;
      const paper = await readPapers([copy]);
      const { exhibits }: ExhibitList = JSON.parse(await paper("exhibits.json"));
      assert.equal(exhibits[0]?.files[0]?.standing, status);
      for (const name of ["index.html", "declaration.html"]) assert.match(await paper(name), warning);
    }
  });
});

test("what people typed is text in a paper, in lists and attributes too", () => {
  const typed = `"><b>&"`;
  const escaped = "&#34;&#62;&#60;b&#62;&#38;&#34;";
  assert.equal(html`<a title="${typed}">${[typed, html`<i>`]}`.markup, `<a title="${escaped}">${escaped}<i>`);
});

test("a paper leaves out what has no value, but not a zero", () => {
  assert.equal(html`${undefined}${false}${0}`.markup, "0");
  assert.equal(
    renderLabelTable(["Officer", undefined], ["Warning", false], ["Bytes", 0]).markup,
    renderLabelTable(["Bytes", 0]).markup,
  );
  assert.match(renderLabelTable(["Bytes", 0]).markup, /Bytes.*0/);
});
