/** Shows the 24 recovery words, and checks that the user has noted them. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {button, buttonRow, form, linkButton, submitButton} from '../../widgets/controls.js';
import {errorLine, textField} from './steps.js';

/** Number of words that the user must type. */
const CHECKED_WORDS = 3;

/** @param {Flow} flow */
export async function showWords(flow) {
  const {words} = await call('setup.words');
  flow.showStep(t('words'), [
    h('p', {}, t('words.about')),
    h(
      'ol.words',
      {dir: 'ltr', translate: 'no'},
      words.map((word) => h('li', {}, word)),
    ),
    buttonRow(
      linkButton(t('words.print'), () => print()),
      button(t('words.noted'), () => checkWords(flow, words), 'main'),
    ),
  ]);
}

/**
 * @param {Flow} flow
 * @param {string[]} words
 */
function checkWords(flow, words) {
  const questions = randomIndexes(words.length, CHECKED_WORDS).map((index) => ({
    word: words[index],
    ...textField(t('words.which', {n: index + 1}), {'required': true, 'dir': 'ltr', 'data-word': index}),
  }));
  const error = errorLine();
  const check = async () => {
    const isRight = questions.every(({word, input}) => input.value.trim().toLowerCase() === word);
    error.show(isRight ? '' : t('words.wrong'));
    if (!isRight) return;
    await call('setup.words_noted');
    flow.finish();
  };
  const elements = [...questions, error].map(({element}) => element);
  const buttons = buttonRow(
    linkButton(t('words.again'), () => showWords(flow)),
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
