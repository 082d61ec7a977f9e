/** The components that an extension's pages use. */

export { ActionForm } from "../parts/action-form.tsx";
export { Alert } from "../parts/alert.tsx";
export { Breadcrumb } from "../parts/breadcrumb.tsx";
export { Button } from "../parts/button.tsx";
export { Checkbox } from "../parts/checkbox.tsx";
export { FailureAlert } from "../parts/failure-alert.tsx";
export { ChoiceField, Field, TextField } from "../parts/field.tsx";
export { FileDrop } from "../parts/file-drop.tsx";
export { StatusBadge } from "../parts/icons.tsx";
export { KeyText, LabeledRows } from "../parts/labeled-rows.tsx";
export { Plot, type PlotProps } from "../parts/plot.tsx";
export { PreviewLabel } from "../parts/preview-label.tsx";
export { ProblemAlert } from "../parts/problem-alert.tsx";
export { Progress } from "../parts/progress.tsx";
export { ScanViewer, type ShownPage } from "../parts/scan-viewer.tsx";
export { SignIn } from "../parts/sign-in.tsx";
export { ForbiddenNotice, StaffOnly } from "../parts/staff-only.tsx";
export { Table } from "../parts/table.tsx";
export { formatTime, Time } from "../parts/time.tsx";
