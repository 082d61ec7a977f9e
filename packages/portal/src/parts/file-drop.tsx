/** A drop area and file chooser. It is a label around a real file input, so keyboards and screen readers can use it. */
import type { ComponentChildren, VNode } from "preact";
import { useId, useState } from "preact/hooks";
import { readDroppedFiles } from "./dropped-files.ts";
import { Icon } from "./icons.tsx";

export interface FileDropProps {
  /** The first part of the prompt, such as "Drop a file here or". */
  readonly label: string;
  /** The rest of the prompt, which opens the file chooser, such as "choose from this device". */
  readonly action: string;
  readonly hint?: ComponentChildren;
  readonly multiple?: boolean;
  readonly accept?: string;
  /** Small, for use beside other elements. */
  readonly compact?: boolean;
  /** Also takes the files in folders such as the recycle bin, which may be evidence. */
  readonly includesSystemFolders?: boolean;
  onFiles(files: readonly File[]): void;
}

export function FileDrop(props: FileDropProps): VNode {
  const { label, action, hint, multiple = false, accept, compact = false, onFiles } = props;
  const [isDragOver, setDragOver] = useState(false);
  const hintId = useId();
  const acceptFiles = (files: readonly File[]): void => {
    if (files.length > 0) onFiles(files);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: dropping is for the pointer; the input in it is for everyone
    <div
      class={`file-drop${compact ? " file-drop--compact" : ""}${isDragOver ? " file-drop--over" : ""}`}
      onDragOver={(event) => {
        event.preventDefault();
        setDragOver(true);
      }}
      onDragLeave={() => setDragOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setDragOver(false);
        if (event.dataTransfer !== null)
          readDroppedFiles(event.dataTransfer, props.includesSystemFolders).then(acceptFiles);
      }}
    >
      <label>
        {!compact && <Icon name="file" size={48} />}
        <span class="file-drop__label">
          {label} <span class="file-drop__action">{action}</span>
        </span>
        <input
          type="file"
          multiple={multiple}
          accept={accept}
          aria-describedby={hint === undefined ? undefined : hintId}
          onChange={(event) => {
            const input = event.currentTarget;
            acceptFiles([...(input.files ?? [])]);
            input.value = ""; // allows choosing the same file again
          }}
        />
      </label>
      {hint !== undefined && (
        <p class="file-drop__hint" id={hintId}>
          {hint}
        </p>
      )}
    </div>
  );
}
