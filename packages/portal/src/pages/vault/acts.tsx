/** Actions that change a record: holds, its record class, its erasure. Each is in the log before it is carried out. */
import type { RecordClass, VaultObject } from "@attestry/core/client";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Failure } from "../../parts/failure.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { Icon } from "../../parts/icons.tsx";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../remote.ts";
import { useAction } from "../../use-action.ts";
import { Confirm } from "./confirm.tsx";
import type { VaultContext } from "./context.ts";
import { isForever, retentionState } from "./state.tsx";
import { isText } from "./use.tsx";

type ActName = "hold" | "release" | "reclassify" | "erase";

export interface ActsProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  /** Called with the updated object once the action is done. */
  onDone(object: VaultObject): void;
}

export function Acts({ context, object, onDone }: ActsProps): VNode | null {
  const words = context.words.acts;
  const [done, setDone] = useState<ActName>();
  const notice = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (done !== undefined) notice.current?.focus(); // the form that had the focus is closed
  }, [done, object]);
  if (!context.may("object:hold", "object:classify", "object:erase")) return null;
  const finish =
    (act: ActName) =>
    (next: VaultObject): void => {
      setDone(act);
      onDone(next);
    };
  const key = `${object.holds.join("\n")} ${object.recordClass}`; // closes the form after success
  return (
    <section aria-labelledby="acts">
      <h2 id="acts">{words.heading}</h2>
      <p class="done" tabIndex={-1} ref={notice} role="status">
        {done !== undefined && (
          <>
            <Icon name="check" size={20} /> {words.done[done]}
          </>
        )}
      </p>
      <div key={key}>
        {context.may("object:hold") && <Hold context={context} object={object} onDone={finish("hold")} />}
        {context.may("object:hold") && object.holds.length > 0 && (
          <Release context={context} object={object} onDone={finish("release")} />
        )}
        {context.may("object:classify") && (
          <Reclassify context={context} object={object} onDone={finish("reclassify")} />
        )}
        {context.may("object:erase") && <Erase context={context} object={object} onDone={finish("erase")} />}
      </div>
    </section>
  );
}

interface Typed {
  /** The name of an order, or of a record class. */
  readonly what: string;
  readonly purpose: string;
}

interface ActFormProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly name: ActName;
  /** Set if the value is chosen from a list instead of typed. */
  readonly choice?: { readonly label: string; readonly options: readonly (readonly [value: string, label: string])[] };
  /** Why the action is not possible now. */
  readonly barred?: ComponentChildren;
  act(typed: Typed): Promise<VaultObject>;
  /** Asks for confirmation. */
  readonly confirm?: boolean;
  onDone(object: VaultObject): void;
}

function ActForm({ context, object, name, choice, barred, act, confirm = false, onDone }: ActFormProps): VNode {
  const words = context.words.acts;
  const [what, setWhat] = useState(choice?.options[0]?.[0] ?? "");
  const [purpose, setPurpose] = useState("");
  const [wrong, setWrong] = useState(false);
  const [asking, setAsking] = useState(false);
  const { busy, error, run } = useAction();
  const form = useRef<HTMLFormElement>(null);
  const typed = { what: what.trim(), purpose: purpose.trim() };
  const carryOut = (): void => {
    setAsking(false);
    void run(async () => onDone(await act(typed)));
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const first = !isText(typed.what) ? `${name}-what` : !isText(typed.purpose) ? `${name}-purpose` : undefined;
    setWrong(first !== undefined);
    if (first !== undefined) form.current?.querySelector<HTMLElement>(`#${first}`)?.focus();
    else if (confirm) setAsking(true);
    else carryOut();
  };
  const problem = (text: string): string | undefined => (wrong && !isText(text) ? words.wrong : undefined);
  const { title, text, submit: label } = words[name];
  return (
    <details class="act" data-act={name}>
      <summary>
        <h3>{title}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="act__body">
        <p>{text}</p>
        {barred !== undefined && <p class="act__barred">{barred}</p>}
        {barred === undefined && (
          <form onSubmit={submit} ref={form}>
            {choice === undefined ? (
              <TextField
                id={`${name}-what`}
                label={words.order}
                hint={words.orderHint}
                error={problem(typed.what)}
                value={what}
                onInput={setWhat}
              />
            ) : (
              <ChoiceField id={`${name}-what`} {...choice} value={what} onChange={setWhat} />
            )}
            <TextField
              id={`${name}-purpose`}
              label={words.purpose}
              hint={words.purposeHint}
              error={problem(typed.purpose)}
              value={purpose}
              onInput={setPurpose}
            />
            {error && <Failure words={context.words} error={error} />}
            <button type="submit" class={`usa-button${confirm ? " usa-button--secondary" : ""}`} disabled={busy}>
              {label}
            </button>
          </form>
        )}
        {asking && (
          <Confirm
            words={context.words}
            object={object}
            typed={typed}
            onErase={carryOut}
            onCancel={() => setAsking(false)}
          />
        )}
      </div>
    </details>
  );
}

function Hold({ context, object, onDone }: ActsProps): VNode {
  const act = ({ what, purpose }: Typed) => context.vault.hold(object.id, what, purpose);
  return <ActForm context={context} object={object} name="hold" act={act} onDone={onDone} />;
}

function Release({ context, object, onDone }: ActsProps): VNode {
  const act = ({ what, purpose }: Typed) => context.vault.release(object.id, what, purpose);
  const options = object.holds.map((order) => [order, order] as const);
  const choice = { label: context.words.acts.order, options };
  return <ActForm context={context} object={object} name="release" choice={choice} act={act} onDone={onDone} />;
}

function Reclassify({ context, object, onDone }: ActsProps): VNode | null {
  const { vault, words } = context;
  const { value = [] } = useRemote(() => vault.recordClasses(), "classes");
  const others = value.filter(({ name }) => name !== object.recordClass);
  if (others.length === 0) return null;
  const label = ({ name, retention }: RecordClass): string =>
    `${name} (${retention === "forever" ? words.acts.keptForever : words.acts.retention(Math.ceil(retention / 86_400))})`;
  const options = others.map((one) => [one.name, label(one)] as const);
  const choice = { label: words.acts.reclassify.class, options };
  const act = ({ what, purpose }: Typed) => vault.reclassify(object.id, what, purpose);
  return <ActForm context={context} object={object} name="reclassify" choice={choice} act={act} onDone={onDone} />;
}

function Erase({ context, object, onDone }: ActsProps): VNode {
  const { heldText, foreverText, retainedText } = context.words.acts.erase;
  const protection = retentionState(object);
  const retained = isForever(object.retainUntil) ? (
    foreverText
  ) : (
    <>
      {retainedText} <Time at={object.retainUntil ?? ""} />.
    </>
  );
  const barred = protection === "held" ? heldText : protection === "retained" ? retained : undefined;
  const act = ({ what, purpose }: Typed) => context.vault.erase(object.id, what, purpose);
  return <ActForm context={context} object={object} name="erase" barred={barred} act={act} confirm onDone={onDone} />;
}
