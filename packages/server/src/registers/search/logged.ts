/** Tells which stored steps the log has, so that the index counts none that somebody wrote into the database. */
import { equalBytes, sha256 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { parseIfStatement } from "@attestry/core/map";
import { stepContentType } from "@attestry/core/register";
import type { OwnState } from "../../log/map/own-state.ts";
import type { EntryRun } from "../../log/map/proved-entries.ts";
import { isLogged } from "../../log/state/documents.ts";
import type { StoredStep } from "../store.ts";

/** From this many steps on, and if few other entries lie between them, one proof for a run beats one for each. */
const [many, spread] = [100, 8];

/** The returned function takes steps in the order of the log. A damaged entry counts as none. */
export function createLoggedFilter(own: OwnState): (rows: readonly StoredStep[]) => Promise<StoredStep[]> {
  let run: EntryRun | undefined;

  async function isInRun({ entry, step }: StoredStep): Promise<boolean> {
    if (run?.entries[entry - run.from] === undefined)
      for await (const next of own.log.scan(entry)) {
        run = next;
        break;
      }
    const bytes = run?.entries[entry - run.from];
    const statement = bytes && parseIfStatement(bytes);
    if (statement?.contentType !== stepContentType || !(step instanceof Uint8Array)) return false;
    return own.isOwnKey(statement.key.thumbprint) && equalBytes(statement.digest, sha256(step));
  }

  async function byRuns(rows: readonly StoredStep[]): Promise<boolean[]> {
    const logged: boolean[] = [];
    for (const row of rows) logged.push(await isInRun(row));
    return logged;
  }

  const isDamage = hasCode("FATAL_CORRUPT");
  const oneByOne = (rows: readonly StoredStep[]): Promise<boolean[]> =>
    Promise.all(
      rows.map(({ entry, step }) => isLogged(own, entry, stepContentType, step).catch(fallbackIf(isDamage, false))),
    );

  return async (rows) => {
    await own.log.refresh();
    const [first = 0, last = 0] = [rows[0]?.entry, rows.at(-1)?.entry];
    const isDense = rows.length >= many && first >= 0 && last - first < spread * rows.length;
    const logged = (isDense && (await byRuns(rows).catch(fallbackIf(isDamage, undefined)))) || (await oneByOne(rows));
    return rows.filter((_, at) => logged[at]);
  };
}
