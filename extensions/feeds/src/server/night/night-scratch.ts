/** What a night must remember of each record, on a disk, so that memory stays flat. */
import type { FeedAlarm } from "@attestry/core/client";
import type { FeedMapping, RowSpool } from "@attestry/intake/feed";
import { openScratchDatabase } from "../sources/scratch-database.ts";
import { createFileIndex, fileIndexTables, hasCellAfterWildcard } from "./file-index.ts";

export const pageSize = 1000;

/** Lists of JSON values, by name. */
export type ListName =
  | "candidates"
  | "found"
  | "corrections"
  | FeedAlarm["kind"]
  | `${"withdrawn" | "other" | "uncovered"} ${FeedAlarm["kind"]}`
  | `${"accepted" | "done"} ${string}`
  | "repeated-alarms";

export interface NightScratch extends Disposable {
  readonly spool: RowSpool;
  addFile(path: string): void;
  /** The export's files that a table names, in the order of their pages. */
  findFiles(pattern: string): string[];
  /**
   * Notes that the feed follows a record.
   * @param fingerprint of a row, with its files, that needs no change; empty if none is known
   */
  follow(number: string, fingerprint: string): void;
  forgetFingerprint(number: string): void;
  unfollow(number: string): void;
  unfollowAll(): void;
  unfollowUnseen(): void;
  /** Undefined unless the record is followed. */
  readFingerprint(number: string): string | undefined;
  /** By number. */
  listFollowed(): Iterable<readonly [number: string, fingerprint: string]>;
  /** Notes that the export has a record. Returns false if that was noted before; the number then `isRepeated`. */
  markSeen(number: string): boolean;
  isSeen(number: string): boolean;
  isRepeated(number: string): boolean;
  /** The followed records that the export lacks. */
  listUnseen(): Iterable<string>;
  /** Notes that a group stands for a difference. A later group takes the place of an earlier one. */
  addMember(difference: string, groupId: string): void;
  findGroupId(difference: string): string | undefined;
  push(list: ListName, value: unknown): void;
  countOf(list: ListName): number;
  readAll<T>(list: ListName): IteratorObject<T>;
  readPages<T>(list: ListName): Iterable<T[]>;
}

/** @param mapping says how files will be looked up */
export function openNightScratch(mapping: Pick<FeedMapping, "tables"> = { tables: [] }): NightScratch {
  const database = openScratchDatabase(`
    ${fileIndexTables};
    create table parts (id text, content text);
    create table followed (number text primary key, fingerprint text) without rowid;
    create table seen (number text primary key) without rowid;
    create table repeated (number text primary key) without rowid;
    create table members (difference text primary key, alarm text) without rowid;
    create table lists (name text, position integer, content text, primary key (name, position))`);
  function prepare(sql: string) {
    const statement = database.prepare(sql);
    statement.setReturnArrays(true);
    return {
      run: (...values: (string | number)[]) => Number(statement.run(...values).changes),
      get: (...values: string[]) => (statement.get(...values) as unknown as string[] | undefined)?.[0],
      list: (...values: (string | number)[]) =>
        statement.iterate(...values) as unknown as IteratorObject<[string, string]>,
    };
  }
  const files = createFileIndex(database, hasCellAfterWildcard(mapping));
  const addPart = prepare("insert into parts values (?, ?)");
  const listParts = prepare("select id, content from parts order by id, rowid");
  const follow = prepare("insert or replace into followed values (?, ?)");
  const forgetFingerprint = prepare("update followed set fingerprint = '' where number = ?");
  const unfollow = prepare("delete from followed where number = ?");
  const readFingerprint = prepare("select fingerprint from followed where number = ?");
  const listFollowed = prepare("select number, fingerprint from followed order by number");
  const markSeen = prepare("insert or ignore into seen values (?)");
  const findSeen = prepare("select number from seen where number = ?");
  const markRepeated = prepare("insert or ignore into repeated values (?)");
  const findRepeated = prepare("select number from repeated where number = ?");
  const listUnseen = prepare("select number from followed where number not in seen");
  const addMember = prepare("insert or replace into members values (?, ?)");
  const findGroupId = prepare("select alarm from members where difference = ?");
  const push = prepare("insert into lists values (?, ?, ?)");
  const readPage = prepare("select content from lists where name = ? and position >= ? order by position limit ?");
  const counts = new Map<ListName, number>();
  const countOf = (list: ListName): number => counts.get(list) ?? 0;

  function* readPages<T>(list: ListName): Generator<T[]> {
    for (let start = 0; start < countOf(list); start += pageSize)
      yield Array.from(readPage.list(list, start, pageSize), ([content]) => JSON.parse(content));
  }

  return {
    spool: {
      add: (id, text) => void addPart.run(id, text),
      *listGroups() {
        let group: string[] = [];
        let groupId: string | undefined;
        for (const [id, text] of listParts.list()) {
          if (id !== groupId && group.length > 0) {
            yield group;
            group = [];
          }
          groupId = id;
          group.push(text);
        }
        if (group.length > 0) yield group;
      },
    },
    addFile: files.add,
    findFiles: files.find,
    follow: (number, fingerprint) => void follow.run(number, fingerprint),
    forgetFingerprint: (number) => void forgetFingerprint.run(number),
    unfollow: (number) => void unfollow.run(number),
    unfollowAll: () => database.exec("delete from followed"),
    unfollowUnseen: () => database.exec("delete from followed where number not in seen"),
    readFingerprint: readFingerprint.get,
    listFollowed: listFollowed.list,
    markSeen(number) {
      if (markSeen.run(number) > 0) return true;
      markRepeated.run(number);
      return false;
    },
    isSeen: (number) => findSeen.get(number) !== undefined,
    isRepeated: (number) => findRepeated.get(number) !== undefined,
    listUnseen: () => listUnseen.list().map(([number]) => number),
    addMember: (difference, groupId) => void addMember.run(difference, groupId),
    findGroupId: findGroupId.get,
    push(list, value) {
      push.run(list, countOf(list), JSON.stringify(value));
      counts.set(list, countOf(list) + 1);
    },
    countOf,
    readAll: <T>(list: ListName) => readPages<T>(list).flatMap((page) => page.values()),
    readPages,
    [Symbol.dispose]: () => database.close(),
  };
}
