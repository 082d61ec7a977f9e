/** The links above a heading, to the pages that it belongs under. */
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import "../style/record.scss";

export interface Crumb {
  readonly href: string;
  readonly label: string;
}

const labels = { en: "Breadcrumb", es: "Ruta de navegación" } as const;

export function Breadcrumb({ parents }: { readonly parents: readonly Crumb[] }): VNode {
  return (
    <nav class="usa-breadcrumb usa-breadcrumb--wrap" aria-label={labels[useShell().language]}>
      <ol class="usa-breadcrumb__list">
        {parents.map(({ href, label }) => (
          <li key={href} class="usa-breadcrumb__list-item">
            <a class="usa-breadcrumb__link" href={href}>
              <span>{label}</span>
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}
