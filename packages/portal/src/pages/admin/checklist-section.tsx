/** The section with which Administration opens: what the office has set up, what it lacks, and how to get that. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { AttentionList, useFacts } from "../../parts/attention-list.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useReloadable } from "../../use-remote.ts";
import type { AdminContext } from "./admin-context.ts";
import { type ChecklistItemProps, Remedy } from "./checklist-remedies.tsx";
import { type ChecklistTask, listTasks } from "./checklist-tasks.ts";

/** The polling interval while a backup or a trial runs. */
const pollIntervalMs = 2000;

export function ChecklistSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.checklist;
  const { value, problem, reload } = useReloadable(
    // The jobs are read first, so that the list has the result of one that is over.
    async () => ({ backups: await context.access.backups(), ...(await context.access.checklist()) }),
    ({ backups }) => (backups.running === undefined ? undefined : pollIntervalMs),
  );
  const tasks = value === undefined ? [] : listTasks(value.items, value.backups);
  const doneCount = tasks.filter(({ items: [worst] }) => worst.result === "pass").length;
  return (
    <>
      <AttentionList isBesideChecklist />
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <p role="status">
        <strong>
          {value && (doneCount === tasks.length ? words.allDone : words.progress(doneCount, tasks.length))}
        </strong>
      </p>
      <ol class="checklist">
        {value &&
          tasks.map((task) => (
            <TaskRow
              key={task.check}
              context={context}
              task={task}
              awaitedStep={tasks.findIndex(({ check }) => check === task.waitsFor) + 1}
              item={task.items[0]}
              items={value.items}
              backups={value.backups}
              trustFile={value.trustFile}
              trustOmissions={value.trustOmissions}
              onChange={reload}
            />
          ))}
      </ol>
    </>
  );
}

interface TaskRowProps extends ChecklistItemProps {
  readonly task: ChecklistTask;
  /** The number of the task that it waits for. */
  readonly awaitedStep: number;
}

const classByResult = { pass: "mark mark--good", warn: "mark", unknown: "mark mark--warn", fail: "mark mark--bad" };

/** One line, which unfolds. A failure is unfolded from the start. */
function TaskRow({ task: { check, items, waitsFor }, awaitedStep, ...props }: TaskRowProps): VNode {
  const words = props.context.words.checklist;
  const { result } = props.item;
  const [startsOpen] = useState(result === "fail");
  return (
    <li class="checklist__one" data-check={check}>
      <details open={startsOpen}>
        <summary>
          <h3>{words.checks[check].title}</h3>{" "}
          {waitsFor === undefined ? (
            <span class={classByResult[result]}>
              {result !== "warn" && <Icon name={result === "pass" ? "check" : "warning"} size={20} />}{" "}
              {words.results[result]}
            </span>
          ) : (
            <span>{words.after(awaitedStep)}</span>
          )}
        </summary>
        <div class="listed__words">
          {items.map((item) => (
            <ItemSentence key={`${item.code} ${item.about}`} context={props.context} item={item} />
          ))}
          {result !== "pass" && <p>{words.checks[check].why}</p>}
          {waitsFor === undefined && <Remedy {...props} />}
        </div>
      </details>
    </li>
  );
}

function ItemSentence({ context, item }: Pick<ChecklistItemProps, "context" | "item">): VNode {
  const words = context.words.checklist;
  const facts = useFacts(item, words.names);
  return (
    <p>
      {words.codes[item.code](facts)} {item.problem !== undefined && <span lang="en">{item.problem}</span>}
    </p>
  );
}
