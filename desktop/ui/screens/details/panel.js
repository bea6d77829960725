/** The panel beside a chat, with the details of its person or group. */

/** @import {Chat} from '../../state/chats.js' */
/** @import {Panel} from './sections.js' */

import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {iconButton} from '../../widgets/controls.js';
import {attempt} from '../../widgets/toast.js';
import {groupDetails} from './group.js';
import {personDetails} from './person.js';

/**
 * @param {Chat} chat
 * @param {{closeDetails: () => void, openChat: (key: string, local?: number) => void}} host
 */
export function detailsPanel(chat, host) {
  const body = h('div.panel-body', {}, h('p.quiet', {}, '…'));
  /** @type {Panel} */
  const panel = {
    async reload() {
      const content = await attempt(() => (chat.kind === 'direct' ? personDetails : groupDetails)(chat, panel));
      if (content) fill(body, content);
    },
    close: () => host.closeDetails(),
    openChat: (key, local) => host.openChat(key, local),
  };
  void panel.reload();
  const header = h('header.panel-head', {}, h('h2', {}, t('details')), iconButton('close', t('close'), panel.close));
  return h('aside.panel', {'aria-label': t('details')}, header, body);
}
