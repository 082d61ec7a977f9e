/** The page `admin`: administrators manage access, issuers and the notary; auditors read, and run audits. */
import { createAccessClient, createDeviceClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { PageProps, Route } from "../../page-props.ts";
import { ForbiddenNotice, StaffOnly } from "../../parts/staff-only.tsx";
import { listStaffLinks, useExtensions } from "../../portal-extension.ts";
import { fetchAs, hasPermission, type Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { adminPermissions } from "../../staff-menu.ts";
import { ActionsSection } from "./actions-section.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";
import { AnchoringSection } from "./anchoring-section.tsx";
import { AuditSection } from "./audit-section.tsx";
import { ChecklistSection } from "./checklist-section.tsx";
import { Devices } from "./devices.tsx";
import { Issuers } from "./issuers.tsx";
import { NetworkSection } from "./networks.tsx";
import { Partners } from "./partners/index.tsx";
import { People } from "./people/index.tsx";
import { RestoreSection } from "./restore-section.tsx";
import { Sessions } from "./sessions.tsx";
import { Tokens } from "./tokens.tsx";
import { VaultSection } from "./vault.tsx";
import "../../style/marks.scss";
import "../../style/admin.scss";

interface Section {
  readonly name: keyof AdminWords["sections"];
  /** Visible to users with one of these permissions. */
  readonly permissions: readonly string[];
  /** Left out of the navigation until a link leads there. */
  readonly isUnlisted?: boolean;
  readonly View: (props: { readonly context: AdminContext }) => VNode;
}

const sections: readonly Section[] = [
  { name: "checklist", permissions: ["access:manage"], View: ChecklistSection },
  { name: "restore", permissions: ["access:manage"], isUnlisted: true, View: RestoreSection },
  { name: "issuers", permissions: adminPermissions, View: Issuers },
  { name: "people", permissions: ["access:manage"], View: People },
  { name: "tokens", permissions: ["access:manage"], View: Tokens },
  { name: "sessions", permissions: ["access:manage"], View: Sessions },
  { name: "devices", permissions: ["device:read"], View: Devices },
  { name: "partners", permissions: ["access:manage"], View: Partners },
  { name: "places", permissions: adminPermissions, View: AnchoringSection },
  { name: "networks", permissions: ["access:manage"], View: NetworkSection },
  { name: "vault", permissions: ["vault:manage", "audit:run"], View: VaultSection },
  { name: "audit", permissions: ["audit:run"], View: AuditSection },
  { name: "actions", permissions: ["action:read"], View: ActionsSection },
];

export function Page({ words, route }: PageProps<AdminWords>): VNode {
  return (
    <StaffOnly words={words} permissions={adminPermissions} className="admin">
      {(session) => <Sections words={words} route={route} session={session} />}
    </StaffOnly>
  );
}

interface SectionsProps {
  readonly words: AdminWords;
  readonly route: Route;
  readonly session: Session;
}

function Sections({ words, route, session }: SectionsProps): VNode {
  const { language } = useShell();
  const extensionLinks = listStaffLinks(useExtensions(), "admin", session);
  const clients = useMemo(() => {
    const options = { url: location.origin, fetch: fetchAs(session) };
    return {
      notary: createNotaryClient(options),
      access: createAccessClient(options),
      devices: createDeviceClient(options),
      vault: createVaultClient(options),
    };
  }, [session]);
  const allowedSections = sections.filter(({ permissions }) => hasPermission(session, ...permissions));
  const requestedName = route.params["section"] ?? allowedSections[0]?.name;
  const activeSection = allowedSections.find(({ name }) => name === requestedName);
  const listedSections = allowedSections.filter((section) => !section.isUnlisted || section === activeSection);
  const context: AdminContext = {
    words,
    session,
    ...clients,
    hasPermission: (...permissions) => hasPermission(session, ...permissions),
  };
  return (
    <div class="admin">
      <h1>{activeSection ? `${words.title}: ${words.sections[activeSection.name]}` : words.title}</h1>
      <p class="intro">{words.intro}</p>
      <div class="admin__rooms">
        <nav class="admin__nav" aria-label={words.navigation}>
          {listedSections.map(({ name }) => (
            <a key={name} href={`/admin/${name}`} aria-current={name === requestedName ? "page" : undefined}>
              {words.sections[name]}
            </a>
          ))}
          {hasPermission(session, "register:appoint") && <a href="/admin/registers">{words.registers}</a>}
          {extensionLinks.map(({ href, label }) => (
            <a key={href} href={href}>
              {label[language]}
            </a>
          ))}
        </nav>
        {!sections.some(({ name }) => name === requestedName) && <p>{words.noSection}</p>}
        {sections.some(({ name }) => name === requestedName) && activeSection === undefined && (
          <ForbiddenNotice words={words.forbidden} />
        )}
        {activeSection !== undefined && (
          <section class="admin__room" key={activeSection.name} aria-labelledby="room">
            <h2 id="room" class="usa-sr-only">
              {words.sections[activeSection.name]}
            </h2>
            <activeSection.View context={context} />
          </section>
        )}
      </div>
    </div>
  );
}
