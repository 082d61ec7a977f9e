/** Asks MySQL or MariaDB which texts are equal under a column's collation. */
import type { ValueLabeler } from "../snapshot.ts";
import { createQuery, type MysqlSession, translateMysqlError } from "./mysql-session.ts";
import { quoteIdentifier, toSqlLiteral } from "./mysql-values.ts";

const textsPerQuery = 200;
/** A character may count as several, as ß does as ss. */
const maxWeightsPerCharacter = 18;

export function createMysqlLabeler(
  connect: () => Promise<MysqlSession>,
  table: string,
  { charset, collation }: { readonly charset: string; readonly collation: string },
): ValueLabeler {
  const valueSql = (text: string): string =>
    `CONVERT(${toSqlLiteral(text)} USING ${quoteIdentifier(charset)}) COLLATE ${quoteIdentifier(collation)}`;
  return async (texts) => {
    const session = await connect().catch((error: unknown) => Promise.reject(translateMysqlError(error)));
    const select = async (expressions: readonly string[]): Promise<string[]> =>
      (await Array.fromAsync(session.stream(`SELECT ${expressions.join()} LIMIT 1`))).flat().map(String);
    try {
      await createQuery(session)("SET NAMES utf8mb4, sql_mode = ''");
      // Most collations compare texts as if spaces filled both to one length.
      const [isPadded] = await select([`${valueSql("a")} = ${valueSql("a ")}`]);
      const length = maxWeightsPerCharacter * texts.reduce((longest, text) => Math.max(longest, text.length), 1);
      // MariaDB fills each level of weights. MySQL fills the text, so an ignored character leaves it one weight short.
      const weightsSql = (text: string): string =>
        isPadded === "1"
          ? `TRIM(TRAILING WEIGHT_STRING(${valueSql(" ")}) FROM WEIGHT_STRING(${valueSql(text)} AS CHAR(${length})))`
          : `WEIGHT_STRING(${valueSql(text)})`;
      const labels: string[] = [];
      for (let start = 0; start < texts.length; start += textsPerQuery) {
        const batch = texts.slice(start, start + textsPerQuery);
        labels.push(...(await select(batch.map((text) => `SHA2(${weightsSql(text)}, 256) AS w`))));
      }
      return labels;
    } catch (error) {
      throw translateMysqlError(error, table);
    } finally {
      session.close();
    }
  };
}
