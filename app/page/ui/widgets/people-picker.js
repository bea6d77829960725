/** A field in which the user chooses several people, from the chats, the directory or by address. */

/** @import {Candidate} from '../state/people.js' */

import {t} from '../i18n/texts.js';
import {extend, fill, h} from '../lib/dom.js';
import {chats, me} from '../state/account.js';
import {DirectorySearch} from '../state/directory.js';
import {isAddress, nameText} from '../state/names.js';
import {findPeople, withColleagues} from '../state/people.js';
import {avatar} from './avatar.js';
import {choice, plainButton, searchField} from './controls.js';
import {icon} from './icons.js';
import {nameElement} from './name.js';

/**
 * Returns the row of a person who can be chosen.
 * @param {Candidate} person
 * @param {() => unknown} choose
 */
export function personChoice({alias, shown: {name, colleague}}, choose) {
  const names = h(
    'span.names',
    {},
    nameElement({name, address: null, colleague}),
    name !== alias && h('small', {}, alias),
  );
  return choice(choose, avatar(alias, name, 'small'), names);
}

export class PeoplePicker {
  /** @type {Map<string, Candidate>} */
  #chosen = new Map();
  #tags = h('div.tags');
  #results = h('div.choices');
  #input = searchField(t('people.find'), this.#results, () => this.#render());
  #known;
  #excluded;
  #directory = new DirectorySearch('people', () => extend(this.#results, this.#rows()));
  element = h('div.people-picker', {}, this.#tags, this.#input, this.#results);

  /** @param {(string | null)[]} [excluded] Aliases that are not offered. */
  constructor(excluded = []) {
    this.#excluded = excluded;
    this.#known = chats.people.filter(({alias}) => !excluded.includes(alias));
    this.#render();
  }

  /** The addresses or contact links of the chosen people. An address that is still in the field counts too. */
  get aliases() {
    const typed = isAddress(this.#input.value.trim()) ? this.#matches().slice(0, 1) : [];
    return [...this.#chosen.values(), ...typed].map(({alias, link}) => link ?? alias);
  }

  focus() {
    this.#input.focus();
  }

  #render() {
    this.#directory.find(this.#input.value);
    fill(
      this.#tags,
      [...this.#chosen.values()].map((person) => this.#tag(person)),
    );
    fill(this.#results, this.#rows());
  }

  #rows() {
    return this.#matches().map((person) => this.#result(person));
  }

  #matches() {
    const others = this.#known.filter(({alias}) => !this.#chosen.has(alias));
    // The name of somebody who is chosen already must not lead to a stranger.
    const domain = findPeople(chats.people, this.#input.value).length === 0 ? me.domain : undefined;
    const found = withColleagues(findPeople(others, this.#input.value, domain), this.#directory.people);
    return found.filter(({alias, isNew}) => !this.#chosen.has(alias) && (isNew || !this.#excluded.includes(alias)));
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
  #result(person) {
    return personChoice(person, () => {
      this.#chosen.set(person.alias, person);
      this.#input.value = '';
      this.#render();
      this.focus();
    });
  }
}
