/** Says that a feature is a preview, and why. Both languages are small, and are loaded only with such a feature. */
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { words as en } from "../words/en/previews.ts";
import { words as es } from "../words/es/previews.ts";
import { Alert } from "./alert.tsx";

export function PreviewLabel({ feature }: { readonly feature: keyof typeof en.reasons }): VNode {
  const words = useShell().language === "es" ? es : en;
  const text = (
    <>
      <strong>{words.label}</strong> {words.reasons[feature]}
    </>
  );
  return <Alert tone="info" isSlim isStatic text={text} />;
}
