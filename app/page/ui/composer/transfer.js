/** What the user drops or pastes. */

/**
 * Returns the files, and whether folders were among them. Browsers present a folder as a file that cannot be read.
 * @param {DataTransfer} transfer
 */
export function filesOf({items}) {
  const all = [...items].filter(({kind}) => kind === 'file');
  const plain = all.filter((item) => !item.webkitGetAsEntry()?.isDirectory);
  return {files: plain.flatMap((item) => item.getAsFile() ?? []), hasFolders: plain.length < all.length};
}

/**
 * Returns whether a clipboard has a text of its own. Office programs add a picture of the text; a file manager adds
 * the paths of the files as a text.
 * @param {DataTransfer} clipboard
 */
export function hasOwnText(clipboard) {
  const lines = clipboard.getData('text/plain').split('\n');
  const names = [...clipboard.files].flatMap(({name}) => (name ? [name, encodeURI(name)] : []));
  return lines.some((line) => line.trim() && !names.some((name) => line.trim().endsWith(name)));
}
