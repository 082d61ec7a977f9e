/** Says on a mortgage's or lien's page that its release is recorded. */
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import { recordHref } from "../register-hrefs.ts";
import type { CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";

interface ReleaseNoticeProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly number: string;
}

export function ReleaseNotice({ words, register, number }: ReleaseNoticeProps): VNode {
  const { value, problem } = useRemote(() => registers.standing(register, number), number);
  const release = value?.ended?.reason === "released" ? value.ended.instrument : undefined;
  if (release === undefined) return <CounterError words={words} error={problem} />;
  return (
    <Alert tone="warning" isStatic heading={words.releasing.heading} text={words.releasing.text}>
      <a href={recordHref(register, release)}>{words.releasing.open(release)}</a>
    </Alert>
  );
}
