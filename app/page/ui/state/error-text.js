/** Errors in the user's language. The program words them for a terminal, in English, and gives each a stable code. */

/** @import {Key} from '../i18n/texts.js' */

import {codeOf} from '../api/call-error.js';
import {t} from '../i18n/texts.js';
import {isInvited} from './relay-reasons.js';

/** Faults of a program or of the protocol. The user can only report them, so their text keeps the program's words. */
const INTERNAL = `
  bad-call-id bad-parameters bad-web-app call-bad-signal chain-conflict conflict desktop internal invalid-commit
  invalid-signature malformed no-home no-ticket no-vault no-words not-live not-registered not-sealed number-gap
  number-reused room-failed runtime socket stale-epoch unknown-method usage vault-file vault-not-encrypted vault-sql
`;

/** @type {Partial<Record<Key, string[]>>} */
const CODES_OF_TEXT = {
  'address.bad': ['bad-name'],
  'call.end.ended': ['call-ended'],
  'call.end.full': ['call-full'],
  'contact-link.bad': ['bad-contact-link'],
  'draft.gone': ['upload-gone'],
  'error.account-changed': ['account-changed'],
  'error.account-deleted': ['account-deleted'],
  'error.alias-taken': ['alias-taken'],
  'error.already-member': ['already-member'],
  'error.ambiguous': ['ambiguous-device', 'ambiguous-person', 'ambiguous-room'],
  'error.answered': ['no-applicant', 'no-request'],
  'error.backup': ['backup-damaged', 'no-backup'],
  'error.bad-link': ['bad-link'],
  'error.banned': ['banned-from-room'],
  'error.blocked': ['blocked'],
  'error.busy': ['busy', 'rate-limited', 'shutting-down', 'sync-running', 'waiting'],
  'error.call-offline': ['call-offline'],
  'error.call-refused': ['call-refused'],
  'error.call-too-large': ['call-too-large'],
  'error.clock': ['clock-skew'],
  'error.closed': ['registration-closed'],
  'error.code': ['bad-code', 'nobody-waits', 'wrong-code'],
  'error.declined': ['declined', 'link-declined'],
  'error.device-link': ['link-impostor', 'link-unreadable', 'no-link'],
  'error.device-refused': ['device-revoked', 'not-enrolled', 'rolled-back', 'superseded', 'unauthenticated'],
  'error.disk-full': ['vault-full'],
  'error.empty-list': ['empty-list'],
  'error.empty-text': ['empty-text'],
  'error.expired': ['expired'],
  'error.file-damaged': ['file-damaged'],
  'error.file-gone': ['file-gone'],
  'error.file-incomplete': ['file-incomplete'],
  'error.file-name': ['bad-file-name'],
  'error.file-place': ['file-may-tell-place'],
  'error.file-too-large': ['file-too-large'],
  'error.file-unsuitable': ['file-unsuitable'],
  'error.file-unwritable': ['file-exists', 'file-failed', 'file-unwritable'],
  'error.folder': ['file-is-folder'],
  'error.gone': [
    'not-found',
    'not-on-list',
    'unknown-conversation',
    'unknown-device',
    'unknown-file',
    'unknown-link',
    'unknown-list',
    'unknown-message',
    'unknown-room',
  ],
  'error.group-full': ['room-full'],
  'error.group-over': ['not-a-member', 'room-over'],
  'error.info-too-long': ['room-info-too-long'],
  'error.invite': ['bad-invitation', 'invalid-invite'],
  'error.join-refused': ['join-refused', 'link-failed'],
  'error.key': [
    'key-file-exposed',
    'key-file-unreadable',
    'keyring-entry-missing',
    'no-keyring',
    'other-unlock',
    'vault-key',
    'wrong-key-file',
  ],
  'error.last-device': ['last-device'],
  'error.last-owner': ['last-owner'],
  'error.link': ['link-closed', 'link-expired', 'link-revoked', 'link-used-up'],
  'error.list-exists': ['list-exists'],
  'error.lost': ['lost'],
  'error.message': [
    'bad-reaction',
    'no-option',
    'no-reaction',
    'no-text',
    'not-failed',
    'not-own-message',
    'not-theirs',
    'not-yours',
    'view-once',
  ],
  'error.name': ['bad-device-name', 'bad-list-name', 'bad-profile-name', 'empty-name'],
  'error.name-is-address': ['name-is-address'],
  'error.newer': ['backup-newer', 'unsupported-version', 'vault-newer'],
  'error.no-relay': ['bad-relay-url', 'other-relay', 'wrong-answer'],
  'error.nobody': ['unknown-account', 'unknown-person', 'unknown-relay'],
  'error.not-allowed': ['change-refused', 'has-more', 'not-allowed', 'policy'],
  'error.not-in-group': ['not-in-room'],
  'error.not-left': ['not-left'],
  'error.not-sent-yet': ['not-sent-yet'],
  'error.other-relay': ['relay-unreachable'],
  'error.own-address': ['own-alias'],
  'error.own-link': ['own-link'],
  'error.passphrase': ['wrong-passphrase'],
  'error.passphrase-needed': ['no-passphrase', 'passphrase-needed'],
  'error.picture': ['bad-picture'],
  'error.poll': ['bad-poll'],
  'error.proof': ['proof-required'],
  'error.quota': ['quota-exceeded'],
  'error.refused': ['refused'],
  'error.relay': ['relay-not-running'],
  'error.search': ['bad-search'],
  'error.too-large': ['too-large'],
  'error.too-many': ['list-full', 'too-many-links', 'too-many-lists'],
  'error.too-many-accounts': ['too-many-accounts'],
  'error.too-many-files': ['too-many-files'],
  'error.untrusted-account': ['untrusted-account'],
  'error.untrusted': ['untrusted-relay'],
  'error.upload': ['file-changed', 'file-missing', 'file-unreadable', 'upload-failed'],
  'error.team': ['ambiguous-team', 'unknown-team'],
  'error.team-deleted': ['team-deleted'],
  'error.team-too-large': ['team-too-large'],
  'error.team-unreachable': ['team-unreachable'],
  'error.used': ['already-registered', 'other-registration', 'vault-exists'],
  'error.vault-busy': ['vault-busy'],
  'error.vault-damaged': ['vault-content', 'vault-damaged', 'vault-database-missing', 'vault-header-damaged'],
  'error.words': ['wrong-words'],
  'error.words-needed': ['backup-of-other-vault', 'no-backup-key', 'words-needed'],
  'import.stopped': ['import-cancelled'],
  'import.unknown': ['unknown-import'],
  'import.unusable': ['bad-import'],
  'lock.key-file': ['has-key-file'],
  'locked': ['vault-closed'],
  'offer.bad': ['bad-offer'],
  'offer.expired': ['offer-expired'],
  'offer.number.bad': ['bad-number'],
  'offer.wrong': ['wrong-number'],
  'passphrase.differs': ['passphrases-differ'],
  'picture.removed': ['no-picture'],
  'program.gone': ['interrupted', 'listener-gone'],
  'sign-out.last.unsaved': ['words-unseen'],
  'text.long': ['text-too-long'],
  'error.internal': INTERNAL.trim().split(/\s+/),
};

const TEXT_OF_CODE = new Map(
  Object.entries(CODES_OF_TEXT).flatMap(([key, codes]) => codes.map((code) => [code, /** @type {Key} */ (key)])),
);

/**
 * Returns the text for a code, or the program's own words if there is none.
 * @param {string | null | undefined} code
 * @param {string} detail The program's own words.
 */
export function codeText(code, detail) {
  if (code === 'unknown-account' && isInvited(detail)) return t('error.invited');
  const key = TEXT_OF_CODE.get(code ?? '');
  return key ? t(key, {detail}) : detail;
}

/**
 * Returns the text for something that was thrown.
 * @param {unknown} error
 */
export const errorText = (error) => codeText(codeOf(error), error instanceof Error ? error.message : String(error));

/**
 * Says why a message was not sent.
 * @param {{failure?: string | null, reason: string | null}} message
 */
export const failureText = ({failure, reason}) => codeText(failure, reason ?? t('state.failed'));
