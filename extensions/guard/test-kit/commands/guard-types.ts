/** The column types of each real server, with values that are hard to convert, and the widenings that offices often make. */

export interface SampleType {
  readonly type: string;
  /** Literals in SQL: the rows' values, and one that a forger writes. */
  readonly values: readonly string[];
  readonly forged: string;
  /** A text takes the values of the type that it becomes, or the server would refuse most conversions. */
  readonly isText?: boolean;
}

export interface ServerTypes {
  readonly types: readonly SampleType[];
  /** Beside these, a forgery must be named. */
  readonly widenings: readonly (readonly [from: string, to: string])[];
}

function sampleTypes(
  types: readonly string[],
  values: readonly string[],
  forged: string,
  isText = false,
): SampleType[] {
  const quote = (text: string): string => (/^[xb]'/.test(text) ? text : `'${text}'`);
  return types.map((type) => ({ type, values: values.map(quote), forged: quote(forged), isText }));
}

const integers = ["1", "007", "-3", "120"];
const fractions = ["1.1", "12.50", "-3.456", "12345.678", "0.00001"];
const words = ["due", "Paid ", "Peña ß", "a longer text", "Łódź"];
const days = ["2020-01-02", "2021-07-30", "1950-03-04"];
const moments = ["2020-01-02 00:00:00", "2020-01-02 06:00:00", "2021-07-30 23:59:59.75", "1999-03-04 05:06:07.123456"];
const times = ["10:00:00", "23:59:58.75", "05:06:07.123456"];
const uuids = ["A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a12"];
const forgedUuid = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a99";
const documents = ['{"b": 1,  "a": 2}', "[1.0]", "7"];

export const postgresSetup = `CREATE EXTENSION citext; CREATE TYPE status AS ENUM ('due', 'paid', 'void');
  CREATE DOMAIN amount AS numeric(9, 2);
  CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1', deterministic = false)`;

export const postgresTypes: ServerTypes = {
  types: [
    ...sampleTypes(["smallint", "integer"], integers, "55"),
    ...sampleTypes(["bigint"], [...integers, "9007199254740993"], "55"),
    ...sampleTypes(["numeric", "numeric(9,2)", "numeric(14,4)", "amount", "money"], fractions, "55"),
    ...sampleTypes(["real", "double precision"], [...fractions, "1234567"], "55"),
    ...sampleTypes(["boolean"], ["true", "false"], "false"),
    ...sampleTypes(
      ["char(40)", "varchar(40)", "text", "citext", "text COLLATE loose", 'text COLLATE "C"'],
      words,
      "eve",
      true,
    ),
    ...sampleTypes(["char(4)", "varchar(4)"], ["due", "a b", "c "], "eve"),
    ...sampleTypes(["bytea"], ["due", "\\x00ff"], "eve"),
    ...sampleTypes(["date"], days, "2001-02-03"),
    ...sampleTypes(["timestamp(0)", "timestamp", "timestamptz(3)", "timestamptz"], moments, "2001-02-03 04:05:06"),
    ...sampleTypes(["time(0)", "time", "timetz", "interval"], times, "04:05:06"),
    ...sampleTypes(["uuid"], uuids, forgedUuid),
    ...sampleTypes(["json", "jsonb"], documents, "55"),
    ...sampleTypes(["status"], ["due", "paid"], "void"),
    ...sampleTypes(["inet", "cidr"], ["10.0.0.1", "10.1.0.0/16"], "10.0.0.55"),
    ...sampleTypes(["bit(4)", "varbit"], ["0101", "1100"], "1111"),
    ...sampleTypes(["integer[]", "bigint[]", "numeric(9,2)[]", "text[]"], ["{1,2}", "{}"], "{55}"),
  ],
  widenings: [
    ["smallint", "integer"],
    ["integer", "bigint"],
    ["integer", "numeric(9,2)"],
    ["integer", "double precision"],
    ["integer", "text"],
    ["numeric(9,2)", "numeric(14,4)"],
    ["numeric(9,2)", "numeric"],
    ["money", "numeric"],
    ["real", "double precision"],
    ["boolean", "integer"],
    ["varchar(4)", "varchar(40)"],
    ["char(4)", "char(40)"],
    ["char(4)", "text"],
    ["varchar(40)", "text"],
    ["text", "citext"],
    ["text", "text COLLATE loose"],
    ["char(4)", "text COLLATE loose"],
    ["date", "timestamp"],
    ["timestamp(0)", "timestamp"],
    ["timestamptz(3)", "timestamptz"],
    ["time(0)", "time"],
    ["uuid", "text"],
    ["integer[]", "bigint[]"],
  ],
};

const collations = ["utf8mb4_bin", "utf8mb4_unicode_ci", "utf8mb4_general_nopad_ci", "latin1_swedish_ci"];

export const mariadbTypes: ServerTypes = {
  types: [
    ...sampleTypes(["tinyint", "int", "int unsigned", "int(5) zerofill", "year"], [...integers, "300"], "55"),
    ...sampleTypes(["bigint"], [...integers, "9007199254740993"], "55"),
    ...sampleTypes(["decimal(9,2)", "decimal(14,4)", "decimal(4,1) zerofill"], fractions, "55"),
    ...sampleTypes(["float", "float(9,2)", "double", "double(12,3)"], [...fractions, "1234567"], "55"),
    ...sampleTypes(["bit(8)"], ["b'1'", "b'110001'"], "b'111'"),
    ...sampleTypes(["char(40)", "varchar(40)", "text"], words, "eve", true),
    ...sampleTypes(
      collations.map((collation) => `varchar(40) COLLATE ${collation}`),
      words,
      "eve",
      true,
    ),
    ...sampleTypes(["char(4)", "varchar(4)"], ["due", "a b", "c "], "eve"),
    ...sampleTypes(["binary(8)", "varbinary(40)", "blob"], ["due", "x'00ff00'", "12"], "eve"),
    ...sampleTypes(["date"], days, "2001-02-03"),
    ...sampleTypes(
      ["datetime", "datetime(3)", "datetime(6)", "timestamp", "timestamp(6)"],
      moments,
      "2001-02-03 04:05:06",
    ),
    ...sampleTypes(["time", "time(3)"], [...times, "-100:00:00"], "04:05:06"),
    ...sampleTypes(["enum('due','paid')"], ["due", "paid"], "paid"),
    ...sampleTypes(["enum('due','paid','void')", "enum('void','Paid','due')"], ["due", "paid"], "void"),
    ...sampleTypes(["set('due','paid')", "set('due','paid','void')", "set('paid','due')"], ["due", "due,paid"], "paid"),
    ...sampleTypes(["uuid"], uuids, forgedUuid),
    ...sampleTypes(["json"], documents, "55"),
  ],
  widenings: [
    ["tinyint", "int"],
    ["int", "bigint"],
    ["int", "decimal(14,4)"],
    ["int", "varchar(40)"],
    ["int(5) zerofill", "int unsigned"],
    ["bit(8)", "int"],
    ["decimal(9,2)", "decimal(14,4)"],
    ["float(9,2)", "decimal(9,2)"],
    ["float", "double"],
    ["varchar(4)", "varchar(40)"],
    ["char(4)", "varchar(40)"],
    ["varchar(40)", "text"],
    ["varchar(40) COLLATE latin1_swedish_ci", "varchar(40)"],
    ["varchar(40)", "varchar(40) COLLATE utf8mb4_bin"],
    ["varbinary(40)", "blob"],
    ["date", "datetime"],
    ["datetime", "datetime(3)"],
    ["datetime", "datetime(6)"],
    ["timestamp", "timestamp(6)"],
    ["time", "time(3)"],
    ["enum('due','paid')", "enum('due','paid','void')"],
    ["enum('due','paid')", "varchar(40)"],
    ["set('due','paid')", "set('due','paid','void')"],
  ],
};

const sqliteValues = [
  "1",
  "'007'",
  "2.0",
  "0.30000000000000004",
  "9007199254740993",
  "1e300",
  "'due'",
  "' 5'",
  "x'00ff'",
];
const sqliteTypeNames = [
  "INT",
  "BIGINT",
  "NUMERIC",
  "DECIMAL(9,2)",
  "REAL",
  "DATETIME",
  "VARCHAR(4)",
  "TEXT",
  "BLOB",
  "",
];

export const sqliteTypes: ServerTypes = {
  types: [
    ...sqliteTypeNames.map((type) => ({ type, values: sqliteValues, forged: "55" })),
    ...sampleTypes(["TEXT COLLATE NOCASE", "TEXT COLLATE RTRIM"], words, "eve"),
  ],
  widenings: [
    ["INT", "BIGINT"],
    ["INT", "DECIMAL(9,2)"],
    ["VARCHAR(4)", "TEXT"],
    ["TEXT", "TEXT COLLATE NOCASE"],
    ["TEXT", "BLOB"],
  ],
};
