/** The page `vault`: staff find a record, view or export it, read its custody, and act on it as their roles permit. */
import { createVaultClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { PageProps, Route } from "../../page.ts";
import { Staff } from "../../parts/staff.tsx";
import { fetchAs, may, type Session } from "../../session.ts";
import type { VaultContext, VaultWords } from "./context.ts";
import { Finder } from "./finder.tsx";
import { Recording } from "./object.tsx";
import "../../style/vault.scss";

export function Page({ words, route }: PageProps<VaultWords>): VNode {
  return (
    <Staff words={words} needs={["object:read", "custody:read"]} name="vault">
      {(session) => <Vault words={words} route={route} session={session} />}
    </Staff>
  );
}

interface VaultProps {
  readonly words: VaultWords;
  readonly route: Route;
  readonly session: Session;
}

function Vault({ words, route, session }: VaultProps): VNode {
  const vault = useMemo(() => createVaultClient({ url: location.origin, fetch: fetchAs(session) }), [session]);
  const context: VaultContext = { words, vault, may: (...permissions) => may(session, ...permissions) };
  const ref = route.parts["ref"];
  if (ref === undefined) return <Finder context={context} query={route.query} />;
  return <Recording key={ref} context={context} reference={ref} />;
}
