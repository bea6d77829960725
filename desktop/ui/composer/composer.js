// @ts-check
/** Where people write: text, files, voice, emoji and mentions. */

import {CallError, call} from '../api/connection.js';
import {ask, attempt, menu, note} from '../widgets/dialog.js';
import {fill, h, later} from '../lib/dom.js';
import {emojiPicker, findEmoji} from '../widgets/emoji-picker.js';
import {errorText} from '../state/error-text.js';
import {handOver, isCancelled, pendingRows} from './upload.js';
import {icon} from '../widgets/icons.js';
import {nameText, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';
import {duration, size} from '../i18n/format.js';

/** Interval at which others are told that somebody is typing, milliseconds. */
const TYPING = 3000;
/** Time after the last change until a draft is stored, milliseconds. */
const DRAFT = 800;
/** Longest text of a message, bytes. */
const MAX_TEXT = 48 * 1024;
/** Number of suggestions. */
const SUGGESTIONS = 6;

/** @typedef {import('../api/types.js').Message} Message */
/** @typedef {{file: Blob, name: string, url: string | null}} Picked */

/**
 * Creates the composer of a chat.
 * @param {import('../state/chats.js').Chat} chat
 * @param {{sent: () => void, lastOwn: () => Message | undefined, people: () => Promise<{alias: string, name: string}[]>, poll: () => void}} conversation
 */
export function composer(chat, conversation) {
  const input = /** @type {HTMLTextAreaElement} */ (
    h('textarea', {'rows': 1, 'dir': 'auto', 'placeholder': t('write'), 'aria-label': t('write'), 'spellcheck': 'true'})
  );
  const pending = h('div', {}, pendingRows(chat.key));
  const strip = h('div.picked', {hidden: true});
  const context = h('div.context', {hidden: true});
  const suggestions = h('div.suggestions', {role: 'listbox', hidden: true, id: 'suggestions'});
  const pick = /** @type {HTMLInputElement} */ (h('input', {type: 'file', multiple: true, hidden: true}));
  const attach = h('button.icon-button', {'type': 'button', 'aria-label': t('attach')}, icon('attach'));
  const smile = h('button.icon-button', {'type': 'button', 'aria-label': t('emoji')}, icon('smile'));
  const submit = h('button.icon-button.main', {'aria-label': t('send')}, icon('send'));
  const voice = h('button.icon-button', {'type': 'button', 'aria-label': t('voice.record')}, icon('microphone'));
  const form = h(
    'form.composer',
    {},
    pending,
    context,
    strip,
    suggestions,
    h('div.write', {}, attach, input, smile, voice, submit),
    pick,
  );

  /** @type {Picked[]} */
  let picked = [];
  /** What the text is about. @type {{reply?: Message, edit?: Message, before?: string}} */
  let about = {};
  let toldTyping = 0;
  let storedDraft = chat.draft;
  /** @type {Awaited<ReturnType<typeof import('./microphone.js').record>> | undefined} */
  let recording;
  let isOpen = true;
  input.value = chat.draft;

  const storeDraft = later(() => {
    const text = about.edit ? (about.before ?? '') : input.value;
    if (text === storedDraft) return;
    storedDraft = text;
    chat.draft = text;
    call('draft', {with: chat.key, text}).catch(() => undefined);
  }, DRAFT);

  function fit() {
    if (!CSS.supports('field-sizing', 'content')) {
      input.style.height = 'auto';
      input.style.height = `${input.scrollHeight}px`;
    }
    const isEmpty = input.value.trim() === '' && picked.length === 0;
    submit.hidden = isEmpty;
    voice.hidden = !isEmpty;
  }

  function showContext() {
    const message = about.reply ?? about.edit;
    context.hidden = !message;
    if (!message) return;
    const cancel = h(
      'button.icon-button',
      {'type': 'button', 'aria-label': t('cancel'), 'onclick': () => stop()},
      icon('close'),
    );
    fill(
      context,
      icon(about.edit ? 'edit' : 'reply'),
      h(
        'span',
        {},
        h('strong', {}, about.edit ? t('edit') : t('reply.to', {name: nameText(senderOf(message)) || t('you')})),
        h('span', {dir: 'auto'}, message.text || t('file')),
      ),
      cancel,
    );
  }

  /** Ends a reply or a change. */
  function stop() {
    if (about.edit) input.value = about.before ?? '';
    about = {};
    showContext();
    fit();
    input.focus();
  }

  function showPicked() {
    strip.hidden = picked.length === 0;
    fill(
      strip,
      picked.map((item) =>
        h('span.picked-file', {}, [
          item.url ? h('img', {src: item.url, alt: ''}) : icon('file'),
          h('bdi', {title: item.name}, item.name),
          h('small', {}, size(item.file.size)),
          h(
            'button.icon-button',
            {
              'type': 'button',
              'aria-label': t('remove.named', {name: item.name}),
              'onclick': () => {
                if (item.url) URL.revokeObjectURL(item.url);
                picked = picked.filter((other) => other !== item);
                showPicked();
              },
            },
            icon('close'),
          ),
        ]),
      ),
    );
    input.placeholder = picked.length > 0 ? t('caption') : t('write');
    fit();
  }

  /** @param {Iterable<File>} files */
  function add(files) {
    if (about.edit) {
      note(t('edit.files'));
      return;
    }
    for (const file of files) {
      const isPicture = /^image\/(jpeg|png|gif|webp)$/.test(file.type);
      picked.push({file, name: file.name || t('file.picture'), url: isPicture ? URL.createObjectURL(file) : null});
    }
    showPicked();
    input.focus();
  }

  /** @param {Picked[]} files @param {string} text @param {Record<string, boolean>} how */
  async function sendFiles(files, text, how) {
    const {warnings} = await handOver(files, {to: chat.key, text, ...how}, pending);
    const about = (warnings ?? []).find((/** @type {any} */ warning) => warning.code === 'file-note');
    if (about) note(about.message);
  }

  /** @param {Record<string, boolean>} [how] */
  async function send(how = {}) {
    const text = input.value.trim();
    const files = picked;
    if (text === '' && files.length === 0) return;
    const {reply, edit, before} = about;
    if (new TextEncoder().encode(text).length > MAX_TEXT) {
      // It can go as a file, with what is written then.
      if (edit || !(await ask({title: t('text.long'), text: t('text.long.about'), action: t('text.long.file')})))
        return;
      input.value = '';
      add([new File([text], 'text.txt', {type: 'text/plain'})]);
      return;
    }
    // The text comes back if it cannot be stored.
    [input.value, picked, about] = [edit ? (before ?? '') : '', [], {}];
    showContext();
    showPicked();
    toldTyping = 0;
    try {
      if (files.length > 0) {
        await sendFiles(files, reply ? '' : text, how);
        if (reply && text) await call('reply', {message: reply.local, text, timeout_ms: 1});
      } else if (edit) await call('edit', {message: edit.local, text, timeout_ms: 1});
      else if (reply) await call('reply', {message: reply.local, text, timeout_ms: 1});
      else await call('send', {to: chat.key, texts: [text], timeout_ms: 1});
      storeDraft.now();
      files.forEach(({url}) => url && URL.revokeObjectURL(url));
      conversation.sent();
    } catch (error) {
      // What was written meanwhile stays, too.
      input.value = [text, edit ? '' : input.value].filter(Boolean).join('\n');
      [picked, about] = [[...files, ...picked], {reply, edit, before}];
      showContext();
      showPicked();
      storeDraft.now();
      if (error instanceof CallError && error.code === 'file-may-tell-place') offerUnchanged(files, how, error.message);
      else if (!isCancelled(error)) note(errorText(error));
    }
    input.focus();
  }

  /**
   * Says that a file may tell its place. No dialog asks, because a key that is typed meanwhile must not answer it.
   * An album is not offered, because its other files would keep their places, too.
   * @param {Picked[]} files @param {Record<string, boolean>} how @param {string} why Begins with the name of the file.
   */
  function offerUnchanged(files, how, why) {
    if (files.length > 1) {
      note(t('send.place.album', {name: files.find(({name}) => why.startsWith(`${name} `))?.name ?? t('file')}));
      return;
    }
    note(t('send.place', {name: files[0].name}), {
      action: t('send.original'),
      run: () => {
        if (picked.length === 1 && picked[0] === files[0]) void send({...how, as_file: false, original: true});
      },
    });
  }

  /** Offers emoji behind a colon, and people behind an at sign. */
  async function suggest() {
    const written = input.value;
    const found = /(?:^|\s)([:@])([\p{L}\p{N}_.+-]{1,30})$/u.exec(input.value.slice(0, input.selectionStart));
    if (!found || (found[1] === ':' && found[2].length < 2)) {
      suggestions.hidden = true;
      return;
    }
    const [, sign, word] = found;
    const offers =
      sign === ':'
        ? (await findEmoji(word, SUGGESTIONS)).map(([emoji, name]) => ({text: emoji, label: `${emoji}  ${name}`}))
        : (await conversation.people())
            .filter(({alias, name}) => `${alias} ${name}`.toLowerCase().includes(word.toLowerCase()))
            .slice(0, SUGGESTIONS)
            .map(({alias, name}) => ({text: `@${alias} `, label: name === alias ? alias : `${name}  ${alias}`}));
    if (input.value !== written) return;
    suggestions.hidden = offers.length === 0;
    fill(
      suggestions,
      offers.map(({text, label}, at) =>
        h(
          'button',
          {
            'type': 'button',
            'role': 'option',
            'tabindex': -1,
            'aria-selected': String(at === 0),
            'onclick': () => {
              const end = input.selectionStart;
              input.setRangeText(text, end - word.length - 1, end, 'end');
              suggestions.hidden = true;
              input.focus();
              fit();
            },
          },
          label,
        ),
      ),
    );
  }

  async function recordVoice() {
    const time = h('span.length', {role: 'timer'}, duration(0));
    const level = h('span.level', {'aria-hidden': 'true'});
    const started = await attempt(async () =>
      (await import('./microphone.js'))
        .record((seconds, loudness) => {
          time.textContent = duration(seconds);
          level.style.setProperty('--loudness', String(loudness));
        })
        .catch((error) => {
          throw new Error(error.name === 'NotAllowedError' ? t('voice.forbidden') : t('voice.none'));
        }),
    );
    if (!started) return;
    if (!isOpen) {
      await started.stop();
      return;
    }
    recording = started;
    const end = async (/** @type {boolean} */ isSent) => {
      const file = await started.stop();
      recording = undefined;
      bar.remove();
      form.classList.remove('recording');
      input.focus();
      if (!isSent) return;
      try {
        await sendFiles([{file, name: 'voice-message.wav', url: null}], '', {voice: true});
        conversation.sent();
      } catch (error) {
        picked.push({file, name: 'voice-message.wav', url: null});
        showPicked();
        if (!isCancelled(error)) note(errorText(error));
      }
    };
    const finish = h(
      'button.icon-button.main',
      {'type': 'button', 'aria-label': t('send'), 'onclick': () => void end(true)},
      icon('send'),
    );
    const bar = h(
      'div.write.recorder',
      {},
      h(
        'button.icon-button',
        {'type': 'button', 'aria-label': t('voice.discard'), 'onclick': () => void end(false)},
        icon('trash'),
      ),
      level,
      time,
      finish,
    );
    form.classList.add('recording');
    form.append(bar);
    finish.focus();
  }

  form.onsubmit = (event) => {
    event.preventDefault();
    void send();
  };
  input.oninput = () => {
    fit();
    storeDraft();
    void suggest();
    const now = Date.now();
    const isEmpty = input.value === '';
    if (isEmpty ? toldTyping === 0 : now - toldTyping < TYPING) return;
    toldTyping = isEmpty ? 0 : now;
    call('typing', {with: chat.key, stop: isEmpty, timeout_ms: 1}).catch(() => undefined);
  };
  input.onkeydown = (event) => {
    // Enter also ends the composition of a character.
    if (event.isComposing) return;
    const options = /** @type {HTMLElement[]} */ ([...suggestions.children]);
    if (!suggestions.hidden && ['ArrowDown', 'ArrowUp', 'Enter', 'Tab', 'Escape'].includes(event.key)) {
      event.preventDefault();
      const at = options.findIndex((option) => option.getAttribute('aria-selected') === 'true');
      if (event.key === 'Escape') suggestions.hidden = true;
      else if (event.key === 'Enter' || event.key === 'Tab') options[at]?.click();
      else {
        const next = (at + (event.key === 'ArrowDown' ? 1 : -1) + options.length) % options.length;
        options.forEach((option, index) => option.setAttribute('aria-selected', String(index === next)));
      }
    } else if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      void send();
    } else if (event.key === 'Escape' && (about.reply || about.edit)) {
      event.stopPropagation();
      stop();
    } else if (event.key === 'ArrowUp' && input.value === '' && !about.reply) {
      const last = conversation.lastOwn();
      if (!last) return;
      event.preventDefault();
      edit(last);
    }
  };
  input.onpaste = (event) => {
    const files = [...(event.clipboardData?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    add(files);
  };
  submit.oncontextmenu = (event) => {
    if (picked.length === 0) return;
    event.preventDefault();
    menu(submit, [
      {label: t('send.full'), icon: 'file', run: () => void send({as_file: true})},
      {label: t('send.original'), icon: 'info', run: () => void send({original: true})},
      {label: t('send.once'), icon: 'eye', run: () => void send({once: true})},
    ]);
  };
  attach.onclick = () =>
    menu(attach, [
      {label: t('attach.files'), icon: 'attach', run: () => pick.click()},
      picked.length > 0 && {label: t('send.full'), icon: 'file', run: () => void send({as_file: true})},
      picked.length > 0 && {label: t('send.original'), icon: 'info', run: () => void send({original: true})},
      picked.length > 0 && {label: t('send.once'), icon: 'eye', run: () => void send({once: true})},
      {label: t('poll.new'), icon: 'poll', run: conversation.poll},
    ]);
  pick.onchange = () => {
    add(pick.files ?? []);
    pick.value = '';
  };
  smile.onclick = () =>
    emojiPicker(smile, (emoji) => {
      input.setRangeText(emoji, input.selectionStart, input.selectionEnd, 'end');
      fit();
      storeDraft();
    });
  voice.onclick = () => void recordVoice();

  /** @param {Message} message */
  function edit(message) {
    about = {edit: message, before: about.edit ? about.before : input.value};
    input.value = message.text ?? '';
    showContext();
    fit();
    input.focus();
  }

  requestAnimationFrame(fit);
  // Another device may have changed the draft.
  call('draft', {with: chat.key}).then(
    ({text}) => {
      if (input.value !== '' || !text) return;
      storedDraft = text;
      input.value = text;
      fit();
    },
    () => undefined,
  );

  return {
    element: form,
    add,
    edit,
    focus: () => input.focus(),
    /** @param {Message} message */
    reply(message) {
      if (about.edit) stop();
      about = {reply: message};
      showContext();
      input.focus();
    },
    /** @param {string} text */
    type(text) {
      input.focus();
      input.setRangeText(text, input.selectionStart, input.selectionEnd, 'end');
      fit();
    },
    close() {
      isOpen = false;
      void recording?.stop();
      storeDraft.now();
    },
  };
}
