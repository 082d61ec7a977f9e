/** The design system's buttons. */
import type { ButtonHTMLAttributes, VNode } from "preact";

export interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** `secondary` is red, for what cannot be undone. */
  readonly look?: "primary" | "outline" | "secondary" | "unstyled" | "big";
  /** Its text, in place of children. */
  readonly label?: string | undefined;
}

export function Button({ look = "outline", label, children = label, ...rest }: ButtonProps): VNode {
  return (
    <button type="button" class={look === "primary" ? "usa-button" : `usa-button usa-button--${look}`} {...rest}>
      {children}
    </button>
  );
}

/** The button that sends a form. */
export function Submit(props: ButtonProps): VNode {
  return <Button type="submit" look="primary" {...props} />;
}
