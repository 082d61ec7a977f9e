/** Links between the vault's lists. */
import type { VNode } from "preact";

interface TabsProps {
  readonly label: string;
  readonly links: readonly (readonly [href: string, text: string, isCurrent: boolean])[];
}

export function Tabs({ label, links }: TabsProps): VNode {
  return (
    <nav class="vault-tabs" aria-label={label}>
      {links.map(([href, text, isCurrent]) => (
        <a key={href} href={href} aria-current={isCurrent ? "page" : undefined}>
          {text}
        </a>
      ))}
    </nav>
  );
}
