/** The shared context with which the audit and the repair examine the tables. */
import type { RecordState } from "@attestry/core/register";
import type { Fact, OwnState } from "../../log/map/own-state.ts";
import type { KeyedSecrets } from "../secrets/secrets.ts";
import { type Application, parseApplication } from "../state/application.ts";
import type { Blinding } from "../state/blinding.ts";
import { othersSettle } from "../state/log-writer.ts";
import { createProver, type Prover } from "../state/prover.ts";
import { isSealed } from "../state/seal.ts";
import type { ItemKind, ItemValues, RegisterStore } from "../store.ts";

/** Stands for an item whose rows do not match the log. Nothing that depends on such an item can be checked. */
export const doubtful: unique symbol = Symbol("doubtful");

export type Examined<T> = T | undefined | typeof doubtful;

export interface Examiner {
  readonly store: RegisterStore;
  readonly state: OwnState;
  readonly prover: Prover;
  /** Undefined without the keyring's passphrase. */
  readonly secrets: KeyedSecrets | undefined;
  /** Examines these items, and returns the results by id. */
  items<K extends ItemKind>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<Map<string, Examined<ItemValues[K]>>>;
  records(register: string, numbers: readonly string[]): Promise<Map<string, Examined<RecordState>>>;
  /** An application that is in the log, or has a valid seal. */
  application(register: string, number: number): Promise<Examined<Application>>;
  /** Whether the fact's entry is still pending, as after a crash: the next start writes its rows. */
  isPending(fact: Fact): Promise<boolean>;
}

export function createExaminer(
  parts: Pick<Examiner, "store" | "state" | "secrets"> & { readonly blinding: Blinding },
): Examiner {
  const { store, state, secrets, blinding } = parts;
  let isStopped = false;
  const settled = async (): Promise<void> => {
    if (!isStopped) isStopped = !(await othersSettle(store)); // if the notary is stopped, wait only once
    await state.log.refresh();
  };
  const prover = createProver({ store, state, blinding, settled });

  const items: Examiner["items"] = async (kind, register, ids) => {
    const unique = [...new Set(ids)];
    const checked = await prover.check(kind, register, unique);
    return new Map(checked.map((one, at) => [unique[at] as string, one instanceof Error ? doubtful : one.value]));
  };

  return {
    store,
    state,
    prover,
    secrets,
    items,
    records: (register, numbers) => items("record", register, numbers),
    async application(register, number) {
      const received = await store.readReceived(register, number);
      const logged = (await items("application", register, [String(number)])).get(String(number));
      if (logged !== undefined) return logged === doubtful ? logged : parseApplication(logged);
      const isOwn = received !== undefined && (await isSealed(received.application, received.seal, state.keys));
      return isOwn ? parseApplication(received.application) : undefined;
    },
    async isPending({ index }) {
      if (index === undefined) return false;
      const { signature } = (await state.log.entry(index)).statement;
      return (await store.listPending()).some(({ statement }) =>
        Buffer.from(statement).includes(Buffer.from(signature)),
      );
    },
  };
}
