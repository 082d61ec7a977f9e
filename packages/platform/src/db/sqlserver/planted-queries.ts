/**
 * What can change, hide or keep the reads and writes of the notary's tables in SQL Server (Transact-SQL, "System catalog
 * views"). Each query gives rows as `findForeignCode` reads them. A definition is empty without the right VIEW DEFINITION.
 */
const tablesAlias = "sys.tables AS t";
const inOwnSchema = "t.schema_id = SCHEMA_ID('attestry')";
const qualifiedTableName = "'attestry.', QUOTENAME(t.name)";

export const plantedQueries: readonly string[] = [
  `SELECT 'trigger', x.name, t.name, COALESCE(OBJECT_DEFINITION(x.object_id), ''),
    CONCAT('DROP TRIGGER attestry.', QUOTENAME(x.name))
    FROM sys.triggers AS x JOIN ${tablesAlias} ON t.object_id = x.parent_id WHERE x.parent_class = 1 AND ${inOwnSchema}`,
  `SELECT 'policy', x.name, t.name, p.predicate_definition,
    CONCAT('DROP SECURITY POLICY IF EXISTS ', QUOTENAME(SCHEMA_NAME(x.schema_id)), '.', QUOTENAME(x.name))
    FROM sys.security_policies AS x JOIN sys.security_predicates AS p ON p.object_id = x.object_id
    JOIN ${tablesAlias} ON t.object_id = p.target_object_id WHERE ${inOwnSchema}`,
  `SELECT 'setting', 'system versioning', t.name, COALESCE(OBJECT_NAME(t.history_table_id), ''),
    CONCAT('ALTER TABLE ', ${qualifiedTableName}, ' SET (SYSTEM_VERSIONING = OFF)')
    FROM ${tablesAlias} WHERE t.temporal_type = 2 AND ${inOwnSchema}`,
  `SELECT 'foreign key', x.name, t.name, '', CONCAT('ALTER TABLE ', ${qualifiedTableName}, ' DROP CONSTRAINT ', QUOTENAME(x.name))
    FROM sys.foreign_keys AS x JOIN ${tablesAlias} ON t.object_id = x.parent_object_id WHERE ${inOwnSchema}
    AND (COALESCE(OBJECT_SCHEMA_NAME(x.referenced_object_id), '') <> 'attestry' OR x.update_referential_action > 0 OR x.delete_referential_action > 1)`,
  `SELECT 'view', t.name, t.name, COALESCE(OBJECT_DEFINITION(t.object_id), ''), CONCAT('DROP VIEW ', ${qualifiedTableName})
    FROM sys.views AS t WHERE ${inOwnSchema}`,
  `SELECT 'synonym', t.name, t.name, t.base_object_name, CONCAT('DROP SYNONYM ', ${qualifiedTableName})
    FROM sys.synonyms AS t WHERE ${inOwnSchema}`,
];
