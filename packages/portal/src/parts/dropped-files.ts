/** The files dropped on a page, including those in folders (File and Directory Entries API). */
import { manifestName, whyLitter } from "@attestry/core";

/**
 * The files, including those within folders, ordered by path. A folder that cannot be read is returned as an unreadable
 * file, which is reported later. Call it while the drop event is handled, since the browser clears the data afterwards.
 * @param includesSystemFolders whether to read folders such as the recycle bin
 */
export function readDroppedFiles({ items, files }: DataTransfer, includesSystemFolders = false): Promise<File[]> {
  if (![...items].some((item) => item.webkitGetAsEntry()?.isDirectory)) return Promise.resolve([...files]);
  const droppedItems = [...items].filter(({ kind }) => kind === "file");
  const fileLists = droppedItems.map((item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry !== null && isFolder(entry))
      // harmless: reported
      return filesIn(entry, includesSystemFolders).catch(() => (file === null ? [] : [file]));
    return file === null ? [] : [file];
  });
  return Promise.all(fileLists).then((lists) => lists.flat());
}

const pathsByFile = new WeakMap<File, string>();
const foldersByManifest = new WeakMap<File, FileSystemDirectoryEntry>();

/** The files in system folders beside a dropped manifest. `readDroppedFiles` skips them, but the manifest covers them. */
export async function readSkippedFiles(manifest: File): Promise<File[]> {
  const folder = foldersByManifest.get(manifest);
  return folder === undefined ? [] : collectSkippedFiles(folder, false);
}

async function collectSkippedFiles(folder: FileSystemDirectoryEntry, isSkipped: boolean): Promise<File[]> {
  const fileLists = (await entriesOf(folder)).map(async (entry) => {
    if (isFolder(entry)) return collectSkippedFiles(entry, isSkipped || whyLitter(entry.name, true) !== undefined);
    return isSkipped ? [await fileOf(entry as FileSystemFileEntry)] : [];
  });
  return (await Promise.all(fileLists)).flat();
}

/** A file's path, beginning with the dropped folder's name; only its name if the file was dropped by itself. */
export function pathOf(file: File): string {
  return pathsByFile.get(file) ?? file.name;
}

function isFolder(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}

async function filesIn(folder: FileSystemDirectoryEntry, includesSystemFolders: boolean): Promise<File[]> {
  const entries = (await entriesOf(folder)).sort((a, b) => (a.name < b.name ? -1 : 1));
  const files: File[] = [];
  for (const entry of entries) {
    if (!includesSystemFolders && isFolder(entry) && whyLitter(entry.name, true) !== undefined) continue;
    if (isFolder(entry)) files.push(...(await filesIn(entry, includesSystemFolders)));
    else {
      const file = await fileOf(entry as FileSystemFileEntry);
      if (file.name === manifestName) foldersByManifest.set(file, folder);
      files.push(file);
    }
  }
  return files;
}

async function fileOf(entry: FileSystemFileEntry): Promise<File> {
  const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject));
  pathsByFile.set(file, entry.fullPath.slice(1));
  return file;
}

/** Reads all entries of a folder. Browsers return them in batches of a hundred, and an empty batch at the end. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return entries;
    entries.push(...batch);
  }
}
