/** A field in which the user chooses several people, from the chats or by address. */

/** @import {ShownName} from '#api' */

import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {chats} from '../state/account.js';
import {isAddress, nameText, plainName} from '../state/names.js';
import {avatar} from './avatar.js';
import {choice, plainButton, searchField} from './controls.js';
import {icon} from './icons.js';
import {nameElement} from './name.js';

/** Maximum number of people that are offered. */
const MAX_RESULTS = 40;

/** @typedef {{alias: string, shown: ShownName}} Candidate */

export class PeoplePicker {
  /** @type {Map<string, Candidate>} */
  #chosen = new Map();
  #tags = h('div.tags');
  #results = h('div.choices');
  #input = searchField(t('people.find'), this.#results, () => this.#render());
  #known;
  element = h('div.people-picker', {}, this.#tags, this.#input, this.#results);

  /** @param {(string | null)[]} [excluded] Aliases that are not offered. */
  constructor(excluded = []) {
    this.#known = chats.all.flatMap(({alias, shown}) => (alias && !excluded.includes(alias) ? [{alias, shown}] : []));
    this.#render();
  }

  get aliases() {
    return [...this.#chosen.keys()];
  }

  #render() {
    fill(
      this.#tags,
      [...this.#chosen.values()].map((person) => this.#tag(person)),
    );
    fill(
      this.#results,
      this.#matches().map((person) => this.#result(person)),
    );
  }

  #matches() {
    const typed = this.#input.value.trim();
    const query = typed.toLocaleLowerCase();
    const found = this.#known
      .filter(
        ({alias, shown}) => !this.#chosen.has(alias) && `${alias} ${shown.name}`.toLocaleLowerCase().includes(query),
      )
      .slice(0, MAX_RESULTS);
    const isNew = isAddress(typed) && !found.some(({alias}) => alias === typed);
    return isNew ? [{alias: typed, shown: plainName(typed)}, ...found] : found;
  }

  /** @param {Candidate} person */
  #tag({alias, shown}) {
    const remove = () => {
      this.#chosen.delete(alias);
      this.#render();
    };
    const label = t('remove.named', {name: nameText(shown)});
    return plainButton('tag', remove, {'aria-label': label}, nameElement(shown), icon('close'));
  }

  /** @param {Candidate} person */
  #result({alias, shown}) {
    const add = () => {
      this.#chosen.set(alias, {alias, shown});
      this.#input.value = '';
      this.#render();
      this.#input.focus();
    };
    const {name} = shown;
    return choice(add, avatar(alias, name, 'small'), h('bdi', {}, name), name !== alias && h('small', {}, alias));
  }
}
