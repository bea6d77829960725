// Accounts: chains of signed events (spec/identity.md). Creates one, and verifies those of others.

import { generateKeyPairSync, randomBytes } from 'node:crypto'

import { Key, LABELS, open, same, sha256, verify } from '../src/cose.mjs'
import { aliasBinding, fromBytes, toBytes } from '../src/records.mjs'
import { aliasClaim, event } from './records.mjs'

/** An account with one device, with all keys in memory. */
export class Account {
  /** @param {string} alias `name@domain` */
  constructor(alias) {
    this.alias = alias
    /** Domain of the account's relay. */
    this.home = alias.split('@')[1]
    // A client for users derives this key from 24 words, and shows them once.
    const recovery = new Key()
    this.device = new Key()
    const { publicKey } = generateKeyPairSync('x25519')
    const seal = publicKey.export({ format: 'der', type: 'spki' }).subarray(-32)
    const genesis = { recovery: recovery.public, device: { device: this.device.public, seal }, home: this.home, salt: randomBytes(16) }
    /** @type {Uint8Array[]} */
    this.chain = [recovery.sign(LABELS.accountEvent, toBytes(event, { seq: 0, body: { genesis }, created: Date.now() }))]
    /** Id of the account: the hash of the first event. Here it is also the hash of the last one. */
    this.id = sha256(open(this.chain[0]).payload)
  }

  /** @returns {Uint8Array} The signed claim to the alias. */
  claim() {
    return this.device.sign(LABELS.aliasClaim, toBytes(aliasClaim, { alias: this.alias, account: this.id, created: Date.now() }))
  }
}

/**
 * Verifies the record of an account that a relay has returned.
 * @param {string} alias The alias that was looked up.
 * @param {{ binding: Uint8Array, chain: Uint8Array[] }} record An `account-record`.
 * @param {Uint8Array} ordering The ordering key of the alias's relay.
 * @returns {{ alias: string, id: Uint8Array, home: string, devices: Uint8Array[] }}
 */
export function person(alias, record, ordering) {
  const binding = fromBytes(aliasBinding, verify(LABELS.aliasBinding, record.binding, ordering))
  const { id, home, devices, had } = follow(record.chain)
  const signer = open(binding.claim).kid
  const claim = fromBytes(aliasClaim, verify(LABELS.aliasClaim, binding.claim, signer))
  const holds = claim.alias === alias && same(claim.account, id) && had.some((device) => same(device, signer))
  if (!holds || !alias.endsWith(`@${home}`)) throw new Error(`the account record of ${alias} is invalid`)
  return { alias, id, home, devices }
}

/**
 * Validates a chain from its first event. It does not support the removal of devices that a thief has added.
 * @param {Uint8Array[]} chain
 */
function follow(chain) {
  let [id, head, recovery, home] = []
  let devices = []
  const had = []
  const isActive = (key) => devices.some((device) => same(device, key))
  for (const [seq, container] of chain.entries()) {
    const { kid, payload } = open(container)
    const { seq: found, previous, body } = fromBytes(event, payload)
    const [[kind, said]] = Object.entries(body)
    const follows = found === seq && (seq === 0 ? kind === 'genesis' && previous === undefined : previous !== undefined && same(previous, head))
    recovery ??= said.recovery
    const byDevice = (kind === 'add' && isActive(kid)) || (kind === 'revoke' && same(kid, said.device) && isActive(kid))
    if (!follows || said.undoFrom !== undefined || !(same(kid, recovery) || byDevice)) throw new Error(`event ${seq} of the chain is invalid`)
    verify(LABELS.accountEvent, container, kid)
    head = sha256(payload)
    id ??= head
    home = said.home ?? home
    if (kind === 'recovery') recovery = said.recovery
    if (kind === 'revoke') devices = devices.filter((device) => !same(device, said.device))
    if (kind === 'genesis' || kind === 'add') {
      devices.push(said.device.device)
      had.push(said.device.device)
    }
  }
  return { id, home, devices, had }
}
