/** The ledger network that the notary anchors on, and a form that makes a new one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { forbiddenCodes, requestNotary } from "../../notary-request.ts";
import { Button, SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { StatusBadge } from "../../parts/icons.tsx";
import { PreviewLabel } from "../../parts/preview-label.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { csrfOf, type Session } from "../../session.ts";
import { useNumberFormat } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useReloadable } from "../../use-remote.ts";
import type { AdminContext, AdminWords } from "./admin-context.ts";

interface LedgerNode {
  readonly name: string;
  readonly member: string;
  readonly region: string;
  readonly height: number | null;
  readonly peers: number | null;
  readonly healthy: boolean;
  readonly problem: string | null;
}

interface NetworkKind {
  readonly name: string;
  readonly targets: readonly string[];
}

interface NetworkAdvice {
  readonly nodes: readonly Pick<LedgerNode, "name" | "member" | "region">[];
  readonly spareNodes: number;
  readonly survivesRegion?: boolean;
  readonly warning?: string;
}

type Words = AdminWords["networks"];

const pollIntervalMs = 5000;

export function NetworkSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.networks;
  const { value, problem } = useReloadable(
    async () =>
      (await (await requestNetwork(context.session, "")).json()) as { kinds: NetworkKind[]; nodes?: LedgerNode[] },
    () => pollIntervalMs,
  );
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      {value && <NodeList words={words} nodes={value.nodes} />}
      {value && <PlanForm context={context} kinds={value.kinds} />}
    </>
  );
}

function NodeList({
  words,
  nodes,
}: {
  readonly words: Words;
  readonly nodes: readonly LedgerNode[] | undefined;
}): VNode {
  const formatNumber = useNumberFormat();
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
              {height !== null && <p>{words.nodeStatus(formatNumber(height), formatNumber(peers ?? 0))}</p>}
              {problem !== null && (
                <p>
                  {words.problemLabel}: <span lang="en">{problem}</span>
                </p>
              )}
            </div>
            <StatusBadge tone={healthy ? "good" : "warn"}>{healthy ? words.working : words.trouble}</StatusBadge>
          </li>
        ))}
      </ul>
    </>
  );
}

/** An extra choice in the form: the Azure target, with a notary deployed next to the nodes. */
const azureWithNotaryTarget = "azure-notary";

function PlanForm({
  context,
  kinds,
}: {
  readonly context: AdminContext;
  readonly kinds: readonly NetworkKind[];
}): VNode {
  const words = context.words.networks;
  const draft = useDraft("network");
  const [kind, setKind] = useDraftState(
    draft,
    "kind",
    kinds.find(({ name }) => name === "quorum")?.name ?? kinds[0]?.name ?? "",
  );
  const [members, setMembers] = useDraftState(draft, "members", "");
  const [count, setCount] = useDraftState(draft, "count", "");
  const [regions, setRegions] = useDraftState(draft, "regions", "");
  const [target, setTarget] = useDraftState(draft, "target", "none");
  const [isSubmitted, setSubmitted] = useState(false);
  const [advice, setAdvice] = useState<NetworkAdvice>();
  const { busy, error, run } = useAction();
  const targets = kinds.find(({ name }) => name === kind)?.targets ?? [];
  const targetOptions = [
    "none",
    ...targets.flatMap((targetName) => (targetName === "azure" ? [targetName, azureWithNotaryTarget] : [targetName])),
  ];
  const selectedTarget = targetOptions.includes(target) ? target : "none";
  const planRequest = {
    kind,
    members: splitList(members),
    ...(count.trim() !== "" && { nodes: Number(count) }),
    ...(splitList(regions).length > 0 && { regions: splitList(regions) }),
    ...(selectedTarget !== "none" && { target: selectedTarget === azureWithNotaryTarget ? "azure" : selectedTarget }),
    ...(selectedTarget === azureWithNotaryTarget && { withNotary: true }),
  };
  const isCountInvalid = !/^([1-9]|[1-4]\d|50)?$/.test(count.trim());
  const isInvalid = planRequest.members.length === 0 || isCountInvalid;
  /** Wraps a setter so that each change clears the advice, which was for the previous plan. */
  const withAdviceReset = (set: (value: string) => void) => (value: string) => {
    setAdvice(undefined);
    set(value);
  };
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setSubmitted(true);
    if (isInvalid) return;
    await run(async () =>
      setAdvice((await (await requestNetwork(context.session, "/plan", planRequest)).json()) as NetworkAdvice),
    );
  };
  const download = (): Promise<boolean> =>
    run(async () => {
      saveFile(await (await requestNetwork(context.session, "/files", planRequest)).blob(), "network.tar.gz");
      draft.discard();
    });
  const toOption = (texts: Readonly<Record<string, string>>) => (name: string) => [name, texts[name] ?? name] as const;
  return (
    <form onSubmit={submit}>
      <h3>{words.newNetwork}</h3>
      <ChoiceField
        id="network-kind"
        label={words.kind}
        options={kinds.map(({ name }) => toOption(words.kinds)(name))}
        value={kind}
        onChange={withAdviceReset(setKind)}
      />
      {kind === "quorum" && <PreviewLabel feature="besu" />}
      {kind === "fabric" && <PreviewLabel feature="fabric" />}
      <TextField
        id="network-members"
        label={words.members}
        hint={words.membersHint}
        error={isSubmitted && planRequest.members.length === 0 ? words.membersInvalid : undefined}
        value={members}
        onInput={withAdviceReset(setMembers)}
      />
      <TextField
        id="network-count"
        label={words.nodeCount}
        hint={words.nodeCountHint}
        error={isSubmitted && isCountInvalid ? words.nodeCountInvalid : undefined}
        value={count}
        onInput={withAdviceReset(setCount)}
      />
      <TextField
        id="network-regions"
        label={words.regions}
        hint={words.regionsHint}
        value={regions}
        onInput={withAdviceReset(setRegions)}
      />
      <ChoiceField
        id="network-target"
        label={words.target}
        options={targetOptions.map(toOption(words.targets))}
        value={selectedTarget}
        onChange={withAdviceReset(setTarget)}
      />
      {selectedTarget !== "none" && <PreviewLabel feature="networkDeployment" />}
      {error?.code === "MALFORMED_REQUEST" && (
        <p class="field__error" role="alert">
          {words.refused}: <span lang="en">{error.message}</span>
        </p>
      )}
      {error && error.code !== "MALFORMED_REQUEST" && <FailureAlert words={context.words} error={error} />}
      <SubmitButton label={words.showPlan} disabled={busy} />
      {advice && (
        <div role="status">
          <AdviceSummary words={words} advice={advice} />
          <p>{words.keys}</p>
          <Button label={words.download} disabled={busy} onClick={download} />
        </div>
      )}
    </form>
  );
}

function AdviceSummary({ words, advice }: { readonly words: Words; readonly advice: NetworkAdvice }): VNode {
  const { nodes, spareNodes, survivesRegion, warning } = advice;
  const byRegion = Map.groupBy(nodes, ({ region }) => region);
  return (
    <>
      <h4>{words.plan}</h4>
      <ul>
        {[...byRegion].map(([region, regionNodes]) => (
          <li key={region}>
            {region}: {regionNodes.map(({ name }) => name).join(", ")}
          </li>
        ))}
      </ul>
      <p>
        {words.spareNodes(spareNodes)}{" "}
        {survivesRegion !== undefined && words.survivesRegion[survivesRegion ? "yes" : "no"]}
      </p>
      {warning !== undefined && (
        <StatusBadge tone="warn">
          <span lang="en">{warning}</span>
        </StatusBadge>
      )}
    </>
  );
}

const splitList = (text: string): string[] =>
  text
    .split(",")
    .map((part) => part.trim())
    .filter((part) => part !== "");

function requestNetwork(session: Session, path: string, body?: object): Promise<Response> {
  const headers = { "content-type": "application/json", "x-attestry-csrf": csrfOf(session) };
  const init = body && { method: "POST", headers, body: JSON.stringify(body) };
  return requestNotary(`/v1/network${path}`, { ...forbiddenCodes, 404: "NOT_FOUND" }, { ...init, signal: null }); // keys take long to make
}
