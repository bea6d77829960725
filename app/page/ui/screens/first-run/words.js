/** Shows the 24 recovery words, and checks that the user has noted them. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {button, buttonRow, form, linkButton, submitButton} from '../../widgets/controls.js';
import {attempt, toast} from '../../widgets/toast.js';
import {checkFields, textField} from './fields.js';
import {backButton} from './steps.js';

/** Number of words that the user must type. */
const CHECKED_WORDS = 3;

/** @param {Flow} flow */
export async function showWords(flow) {
  const {words} = await call('setup.words');
  const copy = () => navigator.clipboard.writeText(words.join(' ')).then(() => toast(t('words.copied')));
  flow.showStep(t('words'), [
    h('p', {}, t('words.about')),
    h(
      'ol.words',
      {dir: 'ltr', translate: 'no'},
      words.map((word) => h('li', {}, word)),
    ),
    buttonRow(
      h(
        'span.links',
        {},
        linkButton(t('copy'), () => attempt(copy)),
        linkButton(t('words.print'), () => print()),
      ),
      button(t('words.noted'), () => checkWords(flow, words), 'main'),
    ),
  ]);
}

/**
 * @param {Flow} flow
 * @param {string[]} words
 */
function checkWords(flow, words) {
  const questions = randomIndexes(words.length, CHECKED_WORDS).map((index) => {
    const fault = (/** @type {string} */ text) =>
      text.trim().toLowerCase() === words[index] ? undefined : 'words.wrong';
    return textField(t('words.which', {n: index + 1}), {'data-word': index}, {fault});
  });
  const check = () => checkFields(questions) && attempt(() => call('setup.words_noted').then(() => flow.finish()));
  const elements = questions.map(({element}) => element);
  const buttons = buttonRow(
    backButton(() => showWords(flow), t('words.again')),
    submitButton(t('next')),
  );
  flow.showStep(t('words.check'), h('p', {}, t('words.check.about')), form(check, elements, buttons));
}

/**
 * Returns different indexes of a list, in ascending order.
 * @param {number} length
 * @param {number} count
 */
function randomIndexes(length, count) {
  /** @type {Set<number>} */
  const indexes = new Set();
  while (indexes.size < Math.min(count, length)) indexes.add(Math.floor(Math.random() * length));
  return [...indexes].sort((one, other) => one - other);
}
