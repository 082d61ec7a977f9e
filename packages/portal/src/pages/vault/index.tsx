/** The page `vault`: staff find a record, view or export it, read its custody, and act on it as their roles permit. */
import { createVaultClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { PageProps, Route } from "../../page-props.ts";
import { StaffOnly } from "../../parts/staff-only.tsx";
import { fetchAs, hasPermission, hasPermissionIn, type Session } from "../../session.ts";
import { CaseList } from "./case-list.tsx";
import { CasePage } from "./case-page.tsx";
import { DisposalLists } from "./disposal.tsx";
import { ObjectPage } from "./object-page.tsx";
import { Tabs } from "./tabs.tsx";
import type { VaultContext, VaultWords } from "./vault-context.ts";
import { VaultSearch } from "./vault-search.tsx";
import "../../style/vault.scss";

export function Page({ words, route }: PageProps<VaultWords>): VNode {
  const permissions = ["object:read", "custody:read", ...(route.path === "/vault" ? ["object:store"] : [])];
  return (
    <StaffOnly words={words} permissions={permissions} className="vault">
      {(session) => <Vault words={words} route={route} session={session} />}
    </StaffOnly>
  );
}

interface VaultProps {
  readonly words: VaultWords;
  readonly route: Route;
  readonly session: Session;
}

function Vault({ words, route, session }: VaultProps): VNode {
  const vault = useMemo(() => createVaultClient({ url: location.origin, fetch: fetchAs(session) }), [session]);
  const hasGlobalPermission = (permission: string): boolean => session.permissions.includes(permission);
  const context: VaultContext = {
    words,
    vault,
    uploads: createVaultClient({ url: location.origin, fetch: fetchAs(session), timeout: 600_000 }),
    hasGlobalPermission,
    isRegistrarOf: (register) => hasPermissionIn(session, register, "register:decide"),
    hasPermission: (...permissions) => hasPermission(session, ...permissions),
  };
  const ref = route.params["ref"];
  if (ref !== undefined) return <ObjectPage key={ref} context={context} reference={ref} />;
  const { query } = route;
  const list = context.hasPermission("object:read") ? route.params["list"] : undefined;
  const caseNumber = list === "cases" ? query.get("number") : null;
  let title = words.title;
  if (list === "disposal") title = words.disposal.heading;
  else if (list === "cases") title = words.cases.heading;
  const links = [
    ["/vault", words.tabs.records, list === undefined],
    ["/vault/cases", words.cases.heading, list === "cases"],
    ["/vault/disposal", words.disposal.heading, list === "disposal"],
  ] as const;
  return (
    <div class="vault">
      <h1>{caseNumber ? <bdi>{words.cases.caseTitle(caseNumber)}</bdi> : title}</h1>
      {context.hasPermission("object:read") && (
        <Tabs label={words.tabs.label} links={context.hasPermission("object:erase") ? links : links.slice(0, 2)} />
      )}
      {list === undefined && <VaultSearch context={context} query={query} />}
      {list === "cases" && !caseNumber && <CaseList context={context} query={query} />}
      {caseNumber && <CasePage key={caseNumber} context={context} number={caseNumber} cursor={query.get("cursor")} />}
      {list === "disposal" && <DisposalLists context={context} query={query} />}
    </div>
  );
}
