/** The section with which Administration opens: what the office has set up, what it lacks, and how to get that. */
import type { VNode } from "preact";
import { AttentionList, useFacts } from "../../parts/attention-list.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useReloadable } from "../../use-remote.ts";
import type { AdminContext } from "./admin-context.ts";
import { type ChecklistItemProps, Remedy } from "./checklist-remedies.tsx";

/** The polling interval while a backup or a trial runs. */
const pollIntervalMs = 2000;

export function ChecklistSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.checklist;
  const { value, problem, reload } = useReloadable(
    // The jobs are read first, so that the list has the result of one that is over.
    async () => ({ backups: await context.access.backups(), ...(await context.access.checklist()) }),
    ({ backups }) => (backups.running === undefined ? undefined : pollIntervalMs),
  );
  const passedCount = value?.items.filter(({ result }) => result === "pass").length ?? 0;
  return (
    <>
      <AttentionList isBesideChecklist />
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <p role="status">
        <strong>
          {value &&
            (passedCount === value.items.length ? words.allDone : words.progress(passedCount, value.items.length))}
        </strong>
      </p>
      <ul class="listed">
        {value?.items.map((item, index, items) => (
          <ChecklistRow
            key={`${item.check} ${index - items.findIndex(({ check }) => check === item.check)}`}
            context={context}
            item={item}
            backups={value.backups}
            trustFile={value.trustFile}
            trustOmissions={value.trustOmissions}
            onChange={reload}
          />
        ))}
      </ul>
    </>
  );
}

const toneByResult = { pass: "good", warn: "warn", unknown: "warn", fail: "bad" } as const;

function ChecklistRow(props: ChecklistItemProps): VNode {
  const { context, item } = props;
  const words = context.words.checklist;
  const { check, code, result, problem } = item;
  const facts = useFacts(item, words.names);
  return (
    <li class="listed__one checklist__one" data-check={check}>
      <div class="listed__words">
        <h3>{words.checks[check].title}</h3>
        <p>
          <span class={`mark mark--${toneByResult[result]}`}>
            <Icon name={result === "pass" ? "check" : "warning"} size={20} /> {words.results[result]}
          </span>{" "}
          {words.codes[code](facts)} {problem !== undefined && <span lang="en">{problem}</span>}
        </p>
        {result !== "pass" && <p>{words.checks[check].why}</p>}
        <Remedy {...props} />
      </div>
    </li>
  );
}
