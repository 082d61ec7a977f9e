/** What the notary's checks warn of, the worst first. For those who may manage access. */
import { type CheckItem, createAccessClient } from "@attestry/core/client";
import type { VNode } from "preact";
import type { Language } from "../language.ts";
import { useShell } from "../shell.ts";
import { useRegisterTitles } from "../use-profiles.ts";
import { useRemote } from "../use-remote.ts";
import type { attention } from "../words/en/admin-attention.ts";
import type { checklist, Facts } from "../words/en/checklist.ts";
import { Icon } from "./icons.tsx";
import { ProblemAlert } from "./problem-alert.tsx";
import { formatIsoDate, formatTime } from "./time.tsx";

interface Words {
  readonly attention: typeof attention;
  readonly checklist: typeof checklist;
}

async function loadWords(language: Language): Promise<Words> {
  const [{ attention }, { checklist }] = await Promise.all(
    language === "es"
      ? [import("../words/es/admin-attention.ts"), import("../words/es/checklist.ts")]
      : [import("../words/en/admin-attention.ts"), import("../words/en/checklist.ts")],
  );
  return { attention, checklist };
}

/** @param isBesideChecklist leaves out what the checklist shows, and has a heading of its own */
export function AttentionList({ isBesideChecklist = false }: { readonly isBesideChecklist?: boolean }): VNode | null {
  const { language } = useShell();
  const { value: words } = useRemote(() => loadWords(language), language);
  const { value, problem } = useRemote(() => createAccessClient({ url: location.origin }).checks(), "checks");
  if (words === undefined) return null;
  if (problem !== undefined) return <ProblemAlert error={problem} />;
  if (value === undefined) return null;
  const items = value.items.filter(({ check }) => !(isBesideChecklist && check in words.checklist.checks));
  const shown = [
    ...items.filter(({ result }) => result === "fail"),
    ...items.filter(({ result, code }) => result === "warn" || code === "not-checked"),
  ];
  if (shown.length === 0) return isBesideChecklist ? null : <p>{words.attention.allWell}</p>;
  const failureCount = shown.filter(({ result }) => result === "fail").length;
  const openCount = isBesideChecklist ? shown.length : Math.max(failureCount, minOpenItems);
  const renderList = (listedItems: typeof shown): VNode => (
    <ul class="listed">
      {listedItems.map((item) => (
        <AttentionRow key={`${item.check} ${item.message}`} words={words} item={item} />
      ))}
    </ul>
  );
  return (
    <>
      {isBesideChecklist && <h2>{words.attention.heading}</h2>}
      {renderList(shown.slice(0, openCount))}
      {shown.length > openCount && (
        <details>
          <summary>{words.attention.more(shown.length - openCount)}</summary>
          {renderList(shown.slice(openCount))}
        </details>
      )}
    </>
  );
}

/** The home page folds further warnings away, so that the queues below stay in sight. It never folds a failure. */
const minOpenItems = 3;

const registerChecks = ["officers", "deputies", "recovery", "holidays"];

/** A finding's facts, as the reader's language writes them. */
export function useFacts(item: Omit<CheckItem, "message">, nameWords: Readonly<Record<string, string>>): Facts {
  const { language } = useShell();
  const { check, about = "", names = [], count = 0, time, deadlineDay = "" } = item;
  const isAboutRegister = registerChecks.includes(check);
  const titleOf = useRegisterTitles(isAboutRegister ? [about] : []);
  const translate = (name: string): string => (Object.hasOwn(nameWords, name) ? (nameWords[name] ?? name) : name);
  return {
    about: isAboutRegister ? titleOf(about) : about,
    names: new Intl.ListFormat(language).format(names.map(translate)),
    count,
    time: time === undefined ? "" : formatTime(new Date(time), language),
    // The same day as in the mail and in the settings.
    day: formatIsoDate(deadlineDay, language) ?? deadlineDay,
  };
}

function AttentionRow({ words, item }: { readonly words: Words; readonly item: CheckItem }): VNode {
  const { check, code, result, message, cure, problem } = item;
  const facts = useFacts(item, words.checklist.names);
  const sentences: Partial<Record<CheckItem["code"], (facts: Facts) => string>> = {
    ...words.checklist.codes,
    ...words.attention.codes,
  };
  return (
    <li class="listed__one" data-attention={check}>
      <div class="listed__words">
        <p>
          <span class={`mark mark--${result === "fail" ? "bad" : "warn"}`}>
            <Icon name="warning" size={20} /> {words.checklist.results[result]}
          </span>{" "}
          {sentences[code]?.(facts) ?? <span lang="en">{message}</span>}
        </p>
        {check in words.checklist.checks ? (
          <a href="/admin/checklist">{words.attention.checklist}</a>
        ) : (
          <details>
            <summary>{words.attention.advice}</summary>
            <p lang="en">
              {problem === undefined ? "" : message} {cure}
            </p>
          </details>
        )}
      </div>
    </li>
  );
}
