/** The layout of a record, an instrument, an application and a stored file: what it is, its picture, the main action. */
import type { ComponentChildren, VNode } from "preact";
import { Breadcrumb, type Crumb } from "./breadcrumb.tsx";
import "../style/record.scss";

interface RecordHeadingProps {
  readonly parents: readonly Crumb[];
  /** What it is, such as "Mortgage 2026-000002". */
  readonly title: string;
  /** For the browser's tab and history, so with a number in place of any name. */
  readonly tabTitle: string;
  /** A line under the title: state, number, date. */
  readonly children?: ComponentChildren;
}

export function RecordHeading({ parents, title, tabTitle, children }: RecordHeadingProps): VNode {
  return (
    <>
      <Breadcrumb parents={parents} />
      <h1 data-tab-title={tabTitle}>
        <bdi>{title}</bdi>
      </h1>
      {children && <p class="record-about">{children}</p>}
    </>
  );
}

interface RecordBodyProps {
  /** Its pages or its map. */
  readonly picture?: ComponentChildren;
  readonly actions: ComponentChildren;
  /** The facts. */
  readonly children: ComponentChildren;
}

export function RecordBody({ picture, actions, children }: RecordBodyProps): VNode {
  return (
    <div class="record-body">
      {picture && <div class="record-body__picture">{picture}</div>}
      <div>
        {actions}
        {children}
      </div>
    </div>
  );
}
