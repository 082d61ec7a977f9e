/**
 * Application events and their subscribers, in `registers.db`. Triggers write an event in the same transaction as the
 * application's state, so a crash loses none.
 */
import type { Delivery, Follow, NewsItem, NewsStore } from "../news-store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries } from "./queries.ts";

/** `record` is empty where somebody follows a whole register. */
export const newsTables = `
  CREATE TABLE IF NOT EXISTS news (id INTEGER PRIMARY KEY AUTOINCREMENT, register TEXT NOT NULL, record TEXT NOT NULL,
    application INTEGER NOT NULL, state TEXT NOT NULL, reason TEXT NOT NULL, time INTEGER NOT NULL) STRICT;
  CREATE UNIQUE INDEX IF NOT EXISTS news_by_application ON news (register, application, state);
  CREATE INDEX IF NOT EXISTS news_by_record ON news (register, record);
  CREATE TABLE IF NOT EXISTS follows (id TEXT PRIMARY KEY, url TEXT NOT NULL, time INTEGER NOT NULL) STRICT;
  CREATE TABLE IF NOT EXISTS followed (register TEXT, record TEXT, follow TEXT, PRIMARY KEY (register, record, follow))
    STRICT, WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS deliveries (id INTEGER PRIMARY KEY, follow TEXT NOT NULL, news INTEGER NOT NULL, due INTEGER NOT NULL,
    attempts INTEGER NOT NULL) STRICT;
  CREATE INDEX IF NOT EXISTS deliveries_by_due ON deliveries (due);

  CREATE TRIGGER IF NOT EXISTS news_of_kept AFTER INSERT ON applications WHEN NEW.state <> 'received' BEGIN
    INSERT INTO news (register, record, application, state, reason, time)
      SELECT NEW.register, NEW.record, NEW.number, NEW.state, iif(NEW.state = 'refused', NEW.reason, ''), unixepoch()
      WHERE NOT EXISTS (SELECT 1 FROM news WHERE register = NEW.register AND application = NEW.number AND state = NEW.state)
      AND (NEW.state = 'waiting' OR EXISTS (SELECT 1 FROM news WHERE register = NEW.register AND application = NEW.number));
  END;
  CREATE TRIGGER IF NOT EXISTS news_of_registered AFTER UPDATE OF state ON applications WHEN NEW.state = 'registered' BEGIN
    INSERT INTO news (register, record, application, state, reason, time)
      SELECT NEW.register, NEW.record, NEW.number, NEW.state, '', unixepoch()
      WHERE NOT EXISTS (SELECT 1 FROM news WHERE register = NEW.register AND application = NEW.number AND state = NEW.state);
  END;
  CREATE TRIGGER IF NOT EXISTS deliveries_of_news AFTER INSERT ON news BEGIN
    INSERT INTO deliveries (follow, news, due, attempts)
      SELECT DISTINCT follow, NEW.id, 0, 0 FROM followed WHERE register = NEW.register AND (record IN ('', NEW.record)
        OR record IN (SELECT record FROM also_about WHERE register = NEW.register AND number = NEW.application));
  END;
`;

export function newsMethods({ get, all, run, together }: Queries): AtOnce<NewsStore> {
  const ofRegister = all("SELECT * FROM news WHERE register = ? AND id > ? AND id < ? ORDER BY id DESC LIMIT ?");
  const ofRecord =
    all(`SELECT * FROM news WHERE register = ?1 AND id > ?3 AND id < ?4 AND (record = ?2 OR application IN
    (SELECT number FROM also_about WHERE register = ?1 AND record = ?2)) ORDER BY id DESC LIMIT ?5`);
  const read = get("SELECT * FROM news WHERE id = ?");
  const addFollow = run("INSERT INTO follows VALUES (?, ?, ?)");
  const addFollowed = run("INSERT OR IGNORE INTO followed VALUES (?, ?, ?)");
  const pass = run(
    `INSERT OR IGNORE INTO followed SELECT register, ?3, follow FROM followed WHERE register = ?1 AND record = ?2`,
  );
  const readFollow = get("SELECT * FROM follows WHERE id = ?");
  const ids = all("SELECT id FROM follows");
  const count = get("SELECT count(*) AS count FROM follows");
  const forget = ["follows WHERE id", "followed WHERE follow", "deliveries WHERE follow"].map((from) =>
    run(`DELETE FROM ${from} = ?`),
  );
  // One at a time for each subscriber, so that events arrive in order.
  const due = all(`SELECT * FROM deliveries WHERE due <= ?1 AND id IN (SELECT min(id) FROM deliveries GROUP BY follow)
    ORDER BY id LIMIT ?2`);
  const next = get(
    "SELECT min(due) AS due FROM deliveries WHERE id IN (SELECT min(id) FROM deliveries GROUP BY follow)",
  );
  const take = get("UPDATE deliveries SET due = ?1 WHERE id = ?2 AND due = ?3 RETURNING id");
  const delay = run("UPDATE deliveries SET due = ?, attempts = attempts + 1 WHERE id = ?");
  const done = run("DELETE FROM deliveries WHERE id = ?");
  return {
    listNews: (register, { record, after = 0, before = Number.MAX_SAFE_INTEGER }, limit) => {
      const rows =
        record === undefined
          ? ofRegister(register, after, before, limit)
          : ofRecord(register, record, after, before, limit);
      return rows as unknown as NewsItem[];
    },
    readNews: (id) => read(id) as unknown as NewsItem | undefined,
    addFollow: ({ id, url, time }, register, record = "") =>
      together(() => {
        addFollow(id, url, time);
        addFollowed(register, record, id);
      }),
    passOnFollows: (register, from, to) =>
      together(() => {
        for (const old of from) for (const successor of to) pass(register, old, successor);
      }),
    readFollow: (id) => readFollow(id) as unknown as Follow | undefined,
    listFollows: () => ids().map((row) => row["id"] as string),
    countFollows: () => count()?.["count"] as number,
    removeFollow: (id) =>
      together(() => {
        for (const remove of forget) remove(id);
      }),
    listDue: (now, limit) => due(now, limit) as unknown as Delivery[],
    nextDue: () => (next()?.["due"] as number | null) ?? undefined,
    take: ({ id, due }, until) => take(until, id, due) !== undefined,
    delay: (id, until) => delay(until, id),
    delivered: done,
  };
}
