/** What an export contains, with the questions who the user is and where its chats continue. */

/** @import {ExportedChat, ImportPreview, ImportRemark} from '#api' */

import {formatDate, formatSize, isSameDay} from '../../i18n/format.js';
import {hasText, t} from '../../i18n/texts.js';
import {append, h} from '../../lib/dom.js';
import {chats} from '../../state/account.js';
import {nameText} from '../../state/names.js';
import {button, buttonRow, field, form, submitButton} from '../../widgets/controls.js';

/** @typedef {{me: string, only: number[], into: string[]}} Answers */

/** The choice for a chat that is not imported. No key of a chat looks like this. */
const SKIP = '-';
/** Number of chats from which the choices for each are made only when they are needed. */
const MANY_CHATS = 50;

/** @param {{first: number, last: number}} period */
export const periodText = ({first, last}) =>
  isSameDay(first, last) ? formatDate(first) : t('import.period', {first: formatDate(first), last: formatDate(last)});

/**
 * @param {ImportPreview} preview
 * @param {(answers: Answers) => void} answer
 * @param {() => void} cancel
 */
export function previewForm(preview, answer, cancel) {
  const people = Object.entries(preview.people).sort(([, one], [, other]) => one.localeCompare(other));
  const me = h('select', {required: true}, [
    option('', t('import.choose')),
    people.map(([id, name]) => option(id, name)),
    option('nobody', t('import.nobody')),
  ]);
  if (preview.me) me.value = Object.hasOwn(preview.people, preview.me) ? preview.me : 'nobody';
  const rows = preview.chats.map((chat) => ({chat, select: placeSelect(chat, preview.chats.length)}));
  const remarks = preview.remarks ?? [];
  const submit = () => {
    const wanted = rows.filter(({select}) => select.value !== SKIP);
    if (wanted.length === 0) return cancel();
    answer({
      me: me.value,
      only: wanted.map(({chat}) => chat.number),
      into: wanted.map(({chat, select}) => `${chat.number}=${select.value}`),
    });
  };
  return form(submit, [
    h('p', {}, t('import.found', {n: rows.length, program: preview.program})),
    field(t('import.me'), me, t('import.people', {n: people.length})),
    rows.map(({chat, select}) => field(chat.name ?? preview.program, select, factsOf(chat))),
    remarks.length > 0 &&
      h(
        'details',
        {},
        h('summary', {}, t('import.remarks')),
        remarks.map((remark) => h('p.quiet', {}, remarkText(remark))),
      ),
    preview.problems > 0 &&
      h(
        'details',
        {},
        h('summary', {}, t('import.problems', {n: preview.problems})),
        preview.first_problems.map((problem) => h('p.quiet', {}, problem)),
      ),
    buttonRow(button(t('cancel'), cancel), submitButton(t('import.start'))),
  ]);
}

/**
 * @param {ExportedChat} chat
 * @param {number} count Number of chats in the export.
 */
function placeSelect({into, proposed, is_here: isHere}, count) {
  const chosen = into ?? proposed ?? '';
  const above = (/** @type {string} */ key) => {
    const chat = chats.find(key);
    return option(key, t('import.above', {name: chat ? nameText(chat.shown) : key}));
  };
  const select = h(
    'select',
    {},
    option('', t(isHere ? 'import.again' : 'import.alone')),
    count > 1 && option(SKIP, t('import.skip')),
    chosen && above(chosen),
  );
  const addOthers = () =>
    append(
      select,
      chats.all.filter(({key, imported}) => !isHere && !imported && key !== chosen).map(({key}) => above(key)),
    );
  if (count < MANY_CHATS) addOthers();
  else select.addEventListener('focus', addOthers, {once: true});
  select.value = chosen;
  return select;
}

/** @param {ImportRemark} remark */
function remarkText({code, description, count}) {
  const key = `import.remark.${code}`;
  return hasText(key) ? t(key, {n: count}) : `${description}: ${count}`;
}

/** @param {ExportedChat} chat */
function factsOf(chat) {
  const {messages, files, bytes, missing_files: missing} = chat;
  const facts = [
    t('import.messages', {n: messages}),
    periodText(chat),
    files && t('import.files', {n: files, size: formatSize(bytes)}),
    missing && t('import.missing', {n: missing}),
  ];
  return facts.filter(Boolean).join(' · ');
}

/** @type {(value: string, label: string) => HTMLOptionElement} */
const option = (value, label) => h('option', {value}, label);
