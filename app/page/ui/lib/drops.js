/** Files and folders that the user drops or chooses. */

/**
 * Lets an element take files. It has the class `dragging` while they are over it.
 * @param {HTMLElement} element
 * @param {(transfer: DataTransfer) => void} onDrop
 */
export function acceptDrops(element, onDrop) {
  element.addEventListener('dragover', (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    element.classList.add('dragging');
  });
  element.addEventListener('dragleave', ({relatedTarget}) => {
    if (!element.contains(/** @type {Node | null} */ (relatedTarget))) element.classList.remove('dragging');
  });
  element.addEventListener('drop', (event) => {
    // A text is dropped into the field as usual.
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    element.classList.remove('dragging');
    onDrop(event.dataTransfer);
  });
}

/** @typedef {[path: string, file: File]} NamedFile */

/**
 * Lists the dropped files, also those in folders. It must be called during the event.
 * @param {DataTransfer} transfer
 * @returns {Promise<NamedFile[]>}
 */
export async function allFiles({items}) {
  /** @type {(item: DataTransferItem) => Promise<NamedFile[]>} */
  const list = async (item) => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory) return filesIn(entry);
    return file ? [[file.name, file]] : [];
  };
  return (await Promise.all([...items].map(list))).flat();
}

/**
 * @param {FileSystemEntry} entry
 * @returns {Promise<NamedFile[]>}
 */
async function filesIn(entry) {
  if (entry.isFile) {
    const file = /** @type {FileSystemFileEntry} */ (entry);
    return [[entry.fullPath.slice(1), await new Promise((resolve, reject) => file.file(resolve, reject))]];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const found = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) return found.flat();
    found.push(...(await Promise.all(some.map(filesIn))));
  }
}
