/** The ledger network that the notary anchors on, and a form that makes a new one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, Submit } from "../../parts/button.tsx";
import { Failure } from "../../parts/failure.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { Mark } from "../../parts/icons.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { useReading } from "../../remote.ts";
import { forbidden, request } from "../../request.ts";
import type { Session } from "../../session.ts";
import { useCount } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import type { AdminContext, AdminWords } from "./context.ts";

interface Node {
  readonly name: string;
  readonly member: string;
  readonly region: string;
  readonly height: number | null;
  readonly peers: number | null;
  readonly healthy: boolean;
  readonly problem: string | null;
}

interface Kind {
  readonly name: string;
  readonly targets: readonly string[];
}

interface Advice {
  readonly nodes: readonly Pick<Node, "name" | "member" | "region">[];
  readonly spareNodes: number;
  readonly survivesRegion?: boolean;
  readonly warning?: string;
}

type Words = AdminWords["networks"];

const every = 5000;

export function NetworkSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.networks;
  const { value, problem } = useReading(
    async () => (await (await ask(context.session, "")).json()) as { kinds: Kind[]; nodes?: Node[] },
    () => every,
  );
  return (
    <>
      <p>{words.intro}</p>
      {problem && <Failure words={context.words} error={problem} />}
      {value && <Nodes words={words} nodes={value.nodes} />}
      {value && <Plan context={context} kinds={value.kinds} />}
    </>
  );
}

function Nodes({ words, nodes }: { readonly words: Words; readonly nodes: readonly Node[] | undefined }): VNode {
  const count = useCount();
  return (
    <>
      <h3>{words.nodes}</h3>
      {nodes === undefined && <p>{words.none}</p>}
      <ul class="listed">
        {nodes?.map(({ name, region, height, peers, healthy, problem }) => (
          <li key={name} class="listed__one">
            <div class="listed__words">
              <h4>{name}</h4>
              <p>{region}</p>
              {height !== null && <p>{words.block(count(height), count(peers ?? 0))}</p>}
              {problem !== null && (
                <p>
                  {words.why}: <span lang="en">{problem}</span>
                </p>
              )}
            </div>
            <Mark tone={healthy ? "good" : "warn"}>{healthy ? words.working : words.trouble}</Mark>
          </li>
        ))}
      </ul>
    </>
  );
}

/** An extra choice in the form: the Azure target, with a notary deployed next to the nodes. */
const withNotary = "azure-notary";

function Plan({ context, kinds }: { readonly context: AdminContext; readonly kinds: readonly Kind[] }): VNode {
  const words = context.words.networks;
  const [kind, setKind] = useState(kinds.find(({ name }) => name === "quorum")?.name ?? kinds[0]?.name ?? "");
  const [members, setMembers] = useState("");
  const [count, setCount] = useState("1");
  const [regions, setRegions] = useState("");
  const [target, setTarget] = useState("none");
  const [isChecked, setChecked] = useState(false);
  const [advice, setAdvice] = useState<Advice>();
  const { busy, error, run } = useAction();
  const targets = kinds.find(({ name }) => name === kind)?.targets ?? [];
  const offered = ["none", ...targets.flatMap((one) => (one === "azure" ? [one, withNotary] : [one]))];
  const chosen = offered.includes(target) ? target : "none";
  const wish = {
    kind,
    members: split(members),
    nodes: Number(count),
    ...(split(regions).length > 0 && { regions: split(regions) }),
    ...(chosen !== "none" && { target: chosen === withNotary ? "azure" : chosen }),
    ...(chosen === withNotary && { withNotary: true }),
  };
  const countIsWrong = !/^([1-9]|[1-4]\d|50)$/.test(count.trim());
  const isWrong = wish.members.length === 0 || countIsWrong;
  /** Wraps a setter so that each change clears the advice, which was for the previous plan. */
  const changing = (set: (value: string) => void) => (value: string) => {
    setAdvice(undefined);
    set(value);
  };
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setChecked(true);
    if (isWrong) return;
    await run(async () => setAdvice((await (await ask(context.session, "/plan", wish)).json()) as Advice));
  };
  const download = (): Promise<boolean> =>
    run(async () => saveFile(await (await ask(context.session, "/files", wish)).blob(), "network.tar.gz"));
  const known = (texts: Readonly<Record<string, string>>) => (name: string) => [name, texts[name] ?? name] as const;
  return (
    <form onSubmit={submit}>
      <h3>{words.make}</h3>
      <ChoiceField
        id="network-kind"
        label={words.kind}
        options={kinds.map(({ name }) => known(words.kinds)(name))}
        value={kind}
        onChange={changing(setKind)}
      />
      <TextField
        id="network-members"
        label={words.members}
        hint={words.membersHint}
        error={isChecked && wish.members.length === 0 ? words.membersWrong : undefined}
        value={members}
        onInput={changing(setMembers)}
      />
      <TextField
        id="network-count"
        label={words.count}
        error={isChecked && countIsWrong ? words.countWrong : undefined}
        value={count}
        onInput={changing(setCount)}
      />
      <TextField
        id="network-regions"
        label={words.regions}
        hint={words.regionsHint}
        value={regions}
        onInput={changing(setRegions)}
      />
      <ChoiceField
        id="network-target"
        label={words.target}
        options={offered.map(known(words.targets))}
        value={chosen}
        onChange={changing(setTarget)}
      />
      {error?.code === "MALFORMED_REQUEST" && (
        <p class="field__error" role="alert">
          {words.refused}: <span lang="en">{error.message}</span>
        </p>
      )}
      {error && error.code !== "MALFORMED_REQUEST" && <Failure words={context.words} error={error} />}
      <Submit label={words.advise} disabled={busy} />
      {advice && (
        <div role="status">
          <Said words={words} advice={advice} />
          <p>{words.keys}</p>
          <Button label={words.download} disabled={busy} onClick={download} />
        </div>
      )}
    </form>
  );
}

function Said({ words, advice }: { readonly words: Words; readonly advice: Advice }): VNode {
  const { nodes, spareNodes, survivesRegion, warning } = advice;
  const byRegion = Map.groupBy(nodes, ({ region }) => region);
  return (
    <>
      <h4>{words.plan}</h4>
      <ul>
        {[...byRegion].map(([region, own]) => (
          <li key={region}>
            {region}: {own.map(({ name }) => name).join(", ")}
          </li>
        ))}
      </ul>
      <p>
        {words.spare(spareNodes)} {survivesRegion !== undefined && words.region[survivesRegion ? "yes" : "no"]}
      </p>
      {warning !== undefined && (
        <Mark tone="warn">
          <span lang="en">{warning}</span>
        </Mark>
      )}
    </>
  );
}

const split = (text: string): string[] => text.split(",").map((part) => part.trim()).filter((part) => part !== ""); // biome-ignore format: one line

function ask({ csrf = "" }: Session, path: string, body?: object): Promise<Response> {
  const headers = { "content-type": "application/json", "x-attestry-csrf": csrf };
  const init = body && { method: "POST", headers, body: JSON.stringify(body) };
  return request(`/v1/network${path}`, { ...forbidden, 404: "NOT_FOUND" }, { ...init, signal: null }); // keys take long to make
}
