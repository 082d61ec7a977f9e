/** Opens pages of the portal as staff, since the public sees no names in a register. */
import type { ComponentChildren, VNode } from "preact";
import { signInAsAdministrator } from "./visit.ts";

/** Signs in and opens the page. If the click opens a new tab, or the sign-in fails, it opens as the public sees it. */
export function StaffLink({ href, children }: { readonly href: string; readonly children: ComponentChildren }): VNode {
  function handleClick(event: MouseEvent): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const navigate = (): void => location.assign(href);
    signInAsAdministrator().then(navigate, navigate); // harmless: optional
  }
  return (
    <a href={href} onClick={handleClick}>
      {children}
    </a>
  );
}
