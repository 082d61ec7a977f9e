/** The agency's notice of use, which stays on the page until the user chooses to sign in (NIST SP 800-53 AC-8). */
import type { VNode } from "preact";
import { agency } from "../agency.ts";
import { Alert } from "./alert.tsx";

export function SignInNotice(): VNode | null {
  const paragraphs = agency?.signInNotice?.split("\n").filter((line) => line.trim() !== "");
  if (paragraphs === undefined) return null;
  return (
    <Alert tone="info" isStatic>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
    </Alert>
  );
}
