/** The queues that the extensions have for a member of staff. */
import { officeRegisters } from "../../office.ts";
import { useExtensions } from "../../portal-extension.ts";
import type { Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useRemote } from "../../use-remote.ts";
import type { TallySource } from "./tallies.tsx";

interface QueueSection {
  readonly heading: string;
  readonly sources: readonly TallySource[];
}

/** One section for each extension that has a queue for this person. */
export function useExtensionQueues(session: Session): QueueSection[] {
  const { language } = useShell();
  const titleOf = useRegisterTitles(officeRegisters);
  const groups = useExtensions().flatMap(({ queues }) => queues ?? []);
  const { value: lists, problem } = useRemote(() => Promise.all(groups.map((group) => group.list(session))), "queues");

  const sections = groups.map(({ href, label }, index): QueueSection => {
    const heading = label[language];
    // Alarms that cannot be counted must not look like none.
    if (problem !== undefined)
      return { heading, sources: [{ title: heading, href, load: () => Promise.reject(problem) }] };

    const queues = lists?.[index] ?? [];
    return { heading, sources: queues.map((queue) => ({ ...queue, title: queue.titleIn(language, titleOf) })) };
  });
  return sections.filter(({ sources }) => sources.length > 0);
}
