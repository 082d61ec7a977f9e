/** Receives an export from a command: for each file a line of JSON, and then its content if that is sent. */
import { createHash } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { textMatching, tryParseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { type ExportSource, type SourceFile, type Unread, unreadCodes } from "./export-source.ts";
import { openScratchDatabase } from "./scratch-database.ts";

const maxLineBytes = 4096;
const maxArchives = 100_000;
const lineSchema = v.union([
  v.object({
    path: v.string(),
    size: wholeNumber(0),
    sha256: textMatching(/^[0-9a-f]{64}$/, "a hash"),
    modifiedAtMs: wholeNumber(0),
    hasContent: v.boolean(),
    archive: v.optional(v.string()),
    unread: v.optional(v.picklist(unreadCodes)),
  }),
  v.object({
    isEnd: v.literal(true),
    unread: v.optional(
      v.array(v.object({ path: v.string(), code: v.picklist(unreadCodes), size: v.optional(wholeNumber(0)) })),
    ),
  }),
]);

const malformedError = (problem: string): AttestryError =>
  new AttestryError("MALFORMED_REQUEST", `The export was not taken: ${problem}. Send it again.`);

function createByteReader(body: AsyncIterable<Uint8Array>) {
  const chunks = body[Symbol.asyncIterator]();
  let rest: Uint8Array = new Uint8Array();
  /** At least one byte, and at most as many as `lengthOf` says. */
  async function take(lengthOf: (bytes: Uint8Array) => number): Promise<Uint8Array> {
    while (rest.length === 0) {
      const { done, value } = await chunks.next();
      if (done) throw malformedError("it ends early");
      rest = value;
    }
    const bytes = rest.subarray(0, lengthOf(rest));
    rest = rest.subarray(bytes.length);
    return bytes;
  }
  return {
    readUpTo: (length: number) => take(() => length),
    async readLine(): Promise<Uint8Array> {
      let line = new Uint8Array();
      while (line.at(-1) !== 0x0a) {
        line = Buffer.concat([line, await take((bytes) => bytes.indexOf(0x0a) + 1 || bytes.length)]);
        if (line.length > maxLineBytes) throw malformedError("a file's description is too long");
      }
      return line;
    },
    async checkEnd(): Promise<void> {
      if (rest.length > 0 || !(await chunks.next()).done) throw malformedError("it goes on after its end");
    },
  };
}

/** @throws MALFORMED_REQUEST */
export async function receiveExport(
  name: string,
  body: AsyncIterable<Uint8Array>,
): Promise<ExportSource & { close(): void }> {
  const database = openScratchDatabase(`
    create table files (path text primary key, size, sha256, modifiedAtMs, firstChunk, chunkCount, archive) without rowid;
    create table chunks (id integer primary key, bytes blob)`);
  const addFile = database.prepare("insert or replace into files values (?, ?, ?, ?, ?, ?, ?)");
  const addChunk = database.prepare("insert into chunks values (?, ?)");
  const reader = createByteReader(body);
  const archives = new Set<string>();
  let nextChunk = 0;
  const unread: Unread[] = [];
  try {
    for (;;) {
      const file = tryParseJson(await reader.readLine(), lineSchema);
      if (file === undefined) throw malformedError("a file's description cannot be read");
      if ("isEnd" in file) {
        unread.unshift(...(file.unread ?? []));
        break;
      }
      if (file.unread !== undefined && unread.length < maxArchives)
        unread.push({ path: file.path, code: file.unread, size: file.size });
      if (file.archive !== undefined && archives.size < maxArchives) archives.add(file.archive);
      const firstChunk = nextChunk;
      const hasher = file.hasContent ? createHash("sha256") : undefined;
      for (let left = hasher === undefined ? 0 : file.size; left > 0;) {
        const bytes = await reader.readUpTo(left);
        hasher?.update(bytes);
        addChunk.run(nextChunk++, bytes);
        left -= bytes.length;
      }
      if (hasher !== undefined && hasher.digest("hex") !== file.sha256)
        throw malformedError("a file has changed while it was sent");
      const chunkCount = file.hasContent ? nextChunk - firstChunk : null;
      addFile.run(file.path, file.size, file.sha256, file.modifiedAtMs, firstChunk, chunkCount, file.archive ?? null);
    }
    await reader.checkEnd();
  } catch (error) {
    database.close();
    throw error;
  }
  const describe = database.prepare(
    "select path, size, sha256, modifiedAtMs, 0 as changedAtMs from files where path = ?",
  );
  const locate = database.prepare("select firstChunk, chunkCount from files where path = ? and chunkCount is not null");
  const readChunk = database.prepare("select bytes from chunks where id = ?");
  const findArchive = database.prepare("select archive from files where path = ?");
  const findBelow = database.prepare("select path from files where path > ? and path < ? limit 1");
  return {
    name,
    listUnread: () => unread,
    hasRead: (path) => archives.has(path) || findBelow.get(`${path}/`, `${path}0`) !== undefined,
    findArchive: (path) => (archives.size > 0 && (findArchive.get(path)?.["archive"] as string | null)) || undefined,
    *listFiles() {
      const statement = database.prepare("select path from files");
      for (const { path } of statement.iterate()) yield String(path);
    },
    describe: async (path) => describe.get(path) as SourceFile | undefined,
    async *read(path) {
      const place = locate.get(path) as { firstChunk: number; chunkCount: number } | undefined;
      if (place === undefined) throw new AttestryError("USAGE_FILE", `The content of ${path} was not sent.`);
      for (let index = 0; index < place.chunkCount; index++)
        yield readChunk.get(place.firstChunk + index)?.["bytes"] as Uint8Array;
    },
    close: () => database.close(),
  };
}
