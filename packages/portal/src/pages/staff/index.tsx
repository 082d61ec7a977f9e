/** The page `staff`: signs a member of staff in, and then is their home. */
import type { VNode } from "preact";
import type { PageProps } from "../../page-props.ts";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { SignIn } from "../../parts/sign-in.tsx";
import { useViewer } from "../../use-viewer.ts";
import type { words as en } from "../../words/en/staff.ts";
import { Home } from "./home.tsx";
import "../../style/registers.scss";
import "../../style/marks.scss";
import "../../style/home.scss";

export function Page({ words }: PageProps<typeof en>): VNode {
  const { value: viewer, problem } = useViewer();
  if (viewer?.session.signedIn) return <Home words={words} {...viewer} />;
  return (
    <div class="registers">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {problem && <ProblemAlert error={problem} />}
      {!viewer && !problem && <p role="status">{words.loading}</p>}
      {viewer && (
        <>
          <SignIn text={words.signIn} session={viewer.session} />
          <p>
            <a href="/notarize">{words.sealWithKey}</a>
          </p>
        </>
      )}
    </div>
  );
}
