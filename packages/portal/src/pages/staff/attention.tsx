/** The items of the administrator's checklist that have not passed. */
import { createAccessClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";

const dictionaries = { en: () => import("../../words/en/admin.ts"), es: () => import("../../words/es/admin.ts") };

export function AttentionList(): VNode | null {
  const { language } = useShell();
  const { value, problem } = useRemote(
    () => Promise.all([createAccessClient({ url: location.origin }).checklist(), dictionaries[language]()]),
    language,
  );
  if (value === undefined) return problem ? <ProblemAlert error={problem} /> : null;
  const [{ items }, { words }] = value;
  const checks = [...new Set(items.filter(({ result }) => result !== "pass").map(({ check }) => check))];
  if (checks.length === 0) return <p>{words.checklist.allDone}</p>;
  return (
    <ul>
      {checks.map((check) => (
        <li key={check}>
          <a href="/admin/checklist">{words.checklist.checks[check].title}</a>
        </li>
      ))}
    </ul>
  );
}
