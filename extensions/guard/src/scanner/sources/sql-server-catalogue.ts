/** Reads the catalogue of a database on SQL Server, with a few statements for all tables. It needs VIEW DEFINITION. */
import { usageError } from "../guard-settings.ts";
import { indexMentions } from "./mentions.ts";
import {
  createFaultyTable,
  createTableFault,
  type Definition,
  qualifiedNameOf,
  type Relation,
  type Row,
  type ServerCatalogue,
} from "./snapshot.ts";

export type SqlServerQuery = (text: string, ...values: string[]) => Promise<Row[]>;

/** Each statement's first column is an object's id, and each value is a text. */
const toTextSql = (value: string): string => `CONVERT(nvarchar(20), ${value})`;
const statements = {
  objects: `SELECT ${toTextSql("o.object_id")}, SCHEMA_NAME(o.schema_id), o.name, ${toTextSql("RTRIM(o.type)")},
      COALESCE(OBJECT_DEFINITION(o.object_id), s.base_object_name)
    FROM sys.objects o LEFT JOIN sys.synonyms s ON s.object_id = o.object_id
    WHERE o.type IN ('U', 'V', 'SN', 'FN', 'IF', 'TF', 'P') AND o.is_ms_shipped = 0 ORDER BY 2, 3`,
  columns: `SELECT ${toTextSql("c.object_id")}, c.name, COALESCE(TYPE_NAME(c.system_type_id), TYPE_NAME(c.user_type_id), N'') +
      CONCAT(N'(', c.max_length, N',', c.precision, N',', c.scale, N')'), ${toTextSql("k.key_ordinal")}, ${toTextSql("c.is_masked")},
      ${toTextSql("c.column_id")}, ${toTextSql("c.is_computed")},
      ${toTextSql("HAS_PERMS_BY_NAME(QUOTENAME(SCHEMA_NAME(o.schema_id)) + N'.' + QUOTENAME(o.name), 'OBJECT', 'SELECT', c.name, 'COLUMN')")},
      CONCAT(c.is_nullable, N' ', OBJECT_DEFINITION(c.default_object_id), N' ', m.definition)
    FROM sys.columns c JOIN sys.objects o ON o.object_id = c.object_id AND o.type IN ('U', 'V')
    LEFT JOIN sys.computed_columns m ON m.object_id = c.object_id AND m.column_id = c.column_id
    LEFT JOIN sys.indexes i ON i.object_id = c.object_id AND i.is_primary_key = 1
    LEFT JOIN sys.index_columns k ON k.object_id = i.object_id AND k.index_id = i.index_id AND k.column_id = c.column_id
    ORDER BY c.object_id, c.column_id`,
  policies: `SELECT ${toTextSql("f.target_object_id")}, p.name, ${toTextSql("f.predicate_type")}, ${toTextSql("p.is_enabled")},
      ${toTextSql("f.operation")}, f.predicate_definition
    FROM sys.security_predicates f JOIN sys.security_policies p ON p.object_id = f.object_id ORDER BY 2, 3, 5`,
  triggers: `SELECT ${toTextSql("parent_id")}, name, CONCAT(is_disabled, N' ', OBJECT_DEFINITION(object_id)) FROM sys.triggers`,
  constraints: `SELECT ${toTextSql("parent_object_id")}, name, CONCAT(is_disabled, N' ', definition) FROM sys.check_constraints
    UNION ALL SELECT ${toTextSql("parent_object_id")}, name, CONCAT(is_disabled, N' ', delete_referential_action, N' ',
      update_referential_action) FROM sys.foreign_keys`,
};

/** @throws USAGE */
export async function readSqlServerCatalogue(query: SqlServerQuery): Promise<ServerCatalogue> {
  const hasPermission = async (permission: string): Promise<boolean> =>
    (
      await query(`SELECT ${toTextSql("HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', @1)")}`, permission)
    )[0]?.[0] === "1";
  if (!(await hasPermission("VIEW DEFINITION")))
    throw usageError("The login cannot tell whether row security hides rows from it. GRANT VIEW DEFINITION to it.");
  const mayUnmask = await hasPermission("UNMASK");
  const queryByObject = async (statement: string): Promise<Map<unknown, Row[]>> =>
    Map.groupBy(await query(statement), ([id]) => id);
  const objects = (await query(statements.objects)).map(([id, schema, name, type, definitionText = null]) => ({
    id: String(id),
    schema: String(schema),
    name: String(name),
    type,
    text: type === "U" ? "" : definitionText, // null if it is encrypted
  }));
  const columns = await queryByObject(statements.columns);
  const policies = await queryByObject(statements.policies);
  const triggers = await queryByObject(statements.triggers);
  const constraints = await queryByObject(statements.constraints);
  const otherDatabases = (await query("SELECT name FROM sys.databases WHERE name <> DB_NAME()")).map(([name]) =>
    String(name),
  );
  // Views cannot call procedures.
  const selectableMentions = indexMentions(objects.filter(({ type }) => type !== "P"));

  /** Why a reader may not see all of an object's rows and values. Filters and masks apply at a view's base tables. */
  function describeHiddenDataRisk(object: (typeof objects)[number]): string | undefined {
    const filter = policies.get(object.id)?.find(([, , type, isEnabled]) => type === "0" && isEnabled === "1");
    if (filter !== undefined)
      return `has row security (${filter[1]}), which could hide rows from the guard. Guard an export or a copy without the policy.`;
    if (!mayUnmask && columns.get(object.id)?.some((column) => column[4] === "1"))
      return "has masked columns, whose changes would not show. GRANT UNMASK to the login.";
    const unquotedText = ` ${object.text?.replace(/[[\]"]/g, "").replace(/\s*\.\s*/g, ".")}`.toLowerCase();
    const qualifiers = new Set(unquotedText.match(/[^\s(),.]+(?=\.[^\s(),.]*\.)/g));
    const otherDatabase = otherDatabases.find((name) => qualifiers.has(name.toLowerCase().split(" ").at(-1) ?? ""));
    return (
      otherDatabase &&
      `reads the database ${otherDatabase}, whose row security cannot be checked from here. Guard the tables there.`
    );
  }

  function faultOf(relation: Relation): string | undefined {
    const object = objects.find(({ id }) => id === relation.id) as (typeof objects)[number];
    for (const candidate of [object, ...(relation.isView ? selectableMentions.dependenciesOf([object.text]) : [])]) {
      const risk = describeHiddenDataRisk(candidate);
      if (risk === undefined) continue;
      if (candidate !== object)
        return `The view ${qualifiedNameOf(relation)} shows ${qualifiedNameOf(candidate)}, which ${risk}`;
      return `The table ${qualifiedNameOf(relation)} ${risk}`;
    }
    return undefined;
  }

  return {
    relations: objects
      .filter(({ type }) => type === "U" || type === "V")
      .map(({ id, schema, name, type }) => ({
        id,
        schema,
        name,
        isInDefaultSchema: schema === "dbo",
        isView: type === "V",
      })),
    describe(relation) {
      const fault = faultOf(relation);
      if (fault !== undefined) return createFaultyTable(relation, createTableFault(fault));
      const columnRows = columns.get(relation.id) ?? [];
      const key = columnRows
        .filter(([, , , keyOrdinal]) => Number(keyOrdinal) > 0)
        .sort((a, b) => Number(a[3]) - Number(b[3]));
      const definitionsOfKind = (kind: Definition["kind"], rowsByObject: Map<unknown, Row[]>): Definition[] =>
        [...Map.groupBy(rowsByObject.get(relation.id) ?? [], ([, name]) => String(name))].map(([name, rows]) => ({
          kind,
          name,
          text: rows.flatMap((row) => row.slice(2)).join("\n"),
        }));
      return {
        ...relation,
        key: key.map(([, name]) => String(name)),
        columns: columnRows.map(([, name, type, , , id, isComputed, mayRead]) => ({
          name: String(name),
          type: String(type),
          isGenerated: isComputed === "1",
          isWithheld: mayRead === "0",
          id: relation.isView ? undefined : String(id), // a view numbers its columns anew when it is altered
        })),
        definitions: [
          ...columnRows.map(
            (column): Definition => ({ kind: "column", name: String(column[1]), text: String(column[8]) }),
          ),
          ...[
            definitionsOfKind("policy", policies),
            definitionsOfKind("trigger", triggers),
            definitionsOfKind("constraint", constraints),
          ].flat(),
        ],
      };
    },
    relatedDefinitions(tables) {
      const ids = new Set(tables.map(({ id }) => id));
      const dependents = selectableMentions.dependentsOf(tables.map(({ name }) => name));
      const views = objects.filter(
        (candidate) =>
          /^(V|SN)$/.test(`${candidate.type}`) && (ids.has(candidate.id) || dependents.includes(candidate)),
      );
      const texts = [...views, ...tables.flatMap(({ definitions }) => definitions)].map((candidate) => candidate.text);
      const routines = indexMentions(objects.filter(({ type }) => !/^(U|V|SN)$/.test(`${type}`))).dependenciesOf(texts);
      return [...views, ...routines].map((candidate) => ({
        kind: views.includes(candidate) ? "view" : "function",
        name: qualifiedNameOf(candidate),
        text: candidate.text ?? "encrypted",
      }));
    },
  };
}
