/** What an administrator does to a guarded PostgreSQL, honestly or not. Each move works after any of the others. */

/** The present names and types, and counters for new names and for the rows to forge. */
export interface Model {
  table: string;
  price: string;
  type: string;
  serial: number;
  forged: number;
}

export function newModel(): Model {
  return { table: "deeds", price: "price", type: "int", serial: 0, forged: 0 };
}

const partition = (year: number): string => `CREATE TABLE fees_${year} PARTITION OF fees FOR VALUES IN (${year})`;

export const schema: string = `CREATE SCHEMA other; CREATE TYPE kind AS ENUM ('deed');
  CREATE TABLE deeds (id int PRIMARY KEY, owner varchar(40), price int, signed date, kind kind, old text, updated_at timestamp);
  INSERT INTO deeds SELECT i, 'owner', i, '2020-01-01', 'deed', 'x' FROM generate_series(1, 100) i;
  CREATE TABLE fees (id int, year int, paid int, PRIMARY KEY (id, year)) PARTITION BY LIST (year);
  ${[0, 1, 2, 3, 4].map(partition).join("; ")};
  INSERT INTO fees SELECT i, year, i FROM generate_series(1, 100) i, generate_series(0, 4) year WHERE year = 0 OR i < 5;
  CREATE TABLE audit (line text); INSERT INTO audit VALUES ('opened'), ('opened');
  CREATE TABLE kinds (code text PRIMARY KEY, since int NOT NULL); INSERT INTO kinds VALUES ('deed', 1);
  CREATE PUBLICATION guard FOR TABLE deeds, fees, kinds WITH (publish_via_partition_root)`;

type Move = (model: Model) => string | string[];

const alter =
  (what: string): Move =>
  ({ table, price }) =>
    `ALTER TABLE ${table} ${what.replaceAll("PRICE", price)}`;

/** Runs the move, and then changes the model. */
const changing =
  (move: Move, change: (model: Model) => Partial<Model>): Move =>
  (model) => {
    const statements = move(model);
    Object.assign(model, change(model));
    return statements;
  };

const retype = (type: string): Move => changing(alter(`ALTER PRICE TYPE ${type}`), () => ({ type }));
const detach = "ALTER TABLE fees DETACH PARTITION fees_0";
const attach = "ALTER TABLE fees ATTACH PARTITION fees_0 FOR VALUES IN (0)";

export const upkeep: readonly Move[] = [
  changing(alter("RENAME PRICE TO amount"), () => ({ price: "amount" })),
  changing(alter("RENAME TO titles"), ({ table }) => ({ table: table.replace("deeds", "titles") })),
  changing(alter("SET SCHEMA other"), ({ table }) => ({ table: `other.${table}` })),
  ...["bigint", "numeric(12, 2)", "numeric(14, 4)"].map(retype),
  ...["ALTER id TYPE bigint", "ALTER owner TYPE text", "ALTER signed TYPE timestamptz", "DROP old"].map(alter),
  ...["ADD book int DEFAULT 1", "ADD lot float8 DEFAULT random()", "ADD one int GENERATED ALWAYS AS (1) STORED"].map(
    alter,
  ),
  ...["ALTER PRICE SET DEFAULT 0", "ALTER PRICE SET NOT NULL", "ALTER PRICE SET STATISTICS 50"].map(alter),
  ...[
    "ALTER owner SET STORAGE MAIN",
    "ADD CHECK (PRICE > -100)",
    "ADD UNIQUE (id, owner)",
    "SET (fillfactor = 70)",
  ].map(alter),
  ...["REPLICA IDENTITY FULL", "ENABLE ROW LEVEL SECURITY", "OWNER TO pg_monitor", "CLUSTER ON deeds_pkey"].map(alter),
  ({ table }) => [`VACUUM FULL ${table}, fees`, `REINDEX TABLE ${table}`],
  () => "ALTER TYPE kind ADD VALUE 'lien'",
  () => "ALTER TABLE kinds DROP CONSTRAINT kinds_pkey, ADD PRIMARY KEY (code, since)",
  () => ["ALTER TABLE audit RENAME line TO entry", "ALTER TABLE audit ADD at date"],
  () =>
    "CREATE TABLE later (id int PRIMARY KEY); INSERT INTO later VALUES (1); ALTER PUBLICATION guard ADD TABLE later",
  () => [partition(5), "INSERT INTO fees VALUES (1, 5, 1)"],
  () =>
    "CREATE TABLE fees_6 (LIKE fees); INSERT INTO fees_6 VALUES (1, 6, 1); ALTER TABLE fees ATTACH PARTITION fees_6 FOR VALUES IN (6)",
  () => "TRUNCATE fees_1",
  () => "DROP TABLE fees_2",
  () => "ALTER TABLE fees DETACH PARTITION fees_3",
  () => "ALTER TABLE fees_4 RENAME TO fees_four",
  () => [detach, attach],
];

export interface Forgery {
  readonly table: "deeds" | "fees" | "audit";
  /** Whether the row has its true value again afterwards. */
  readonly isUndone: boolean;
  make(model: Model, id: number): string[];
}

/** Each sets a row's price, or what was paid, to a value. The true one is its id. */
const ways: Record<"deeds" | "fees", ((model: Model, id: number, value: number) => string[])[]> = {
  deeds: [
    ({ table, price }, id, value) => [
      `SET session_replication_role = replica; UPDATE ${table} SET ${price} = ${value} WHERE id = ${id}`,
    ],
    ({ table, price }, id, value) => [
      `ALTER TABLE ${table} RENAME ${price} TO p; UPDATE ${table} SET p = ${value}, owner = 'typo' WHERE id = ${id};
       ALTER TABLE ${table} RENAME p TO ${price}`,
    ],
    ({ table, price, type }, id, value) => [
      `ALTER TABLE ${table} ALTER ${price} TYPE ${type} USING CASE id WHEN ${id} THEN ${value} ELSE ${price} END`,
    ],
    ({ table, price }, id, value) => [
      `DELETE FROM ${table} WHERE id = ${id}`,
      `INSERT INTO ${table} (id, ${price}) VALUES (${id}, ${value})`,
    ],
    ({ table, price }, id, value) => [
      `ALTER PUBLICATION guard DROP TABLE ${table}`,
      `UPDATE ${table} SET ${price} = ${value} WHERE id = ${id}`,
      `ALTER PUBLICATION guard ADD TABLE ${table}`,
    ],
  ],
  fees: [
    (_, id, value) => [detach, `UPDATE fees_0 SET paid = ${value} WHERE id = ${id}`, attach],
    (_, id, value) => [
      "ALTER TABLE fees_0 SET UNLOGGED",
      `UPDATE fees_0 SET paid = ${value} WHERE id = ${id}`,
      "ALTER TABLE fees_0 SET LOGGED",
    ],
  ],
};

export const forgeries: readonly Forgery[] = [
  { table: "audit", isUndone: false, make: () => ["DELETE FROM audit WHERE ctid = (SELECT min(ctid) FROM audit)"] },
  ...(["deeds", "fees"] as const).flatMap((table) =>
    ways[table].flatMap((set): Forgery[] => [
      { table, isUndone: false, make: (model, id) => set(model, id, 0) },
      { table, isUndone: true, make: (model, id) => [...set(model, id, 0), ...set(model, id, id)] },
    ]),
  ),
];
