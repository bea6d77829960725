/** The parts of a call that need no connection. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Capture} from '../../ui/call/capture.js';
import {checkedDescription} from '../../ui/call/description.js';
import {isPoor} from '../../ui/call/quality.js';
import {parseStatus} from '../../ui/call/status.js';
import {Troubles} from '../../ui/call/troubles.js';
import en from '../../ui/i18n/en.js';
import {gridFor} from '../../ui/state/call-grid.js';
import {callText} from '../../ui/state/call-texts.js';
import {calls} from '../../ui/state/calls.js';

/** Returns the requests for devices, which the test then answers. */
function fakeDevices() {
  const requests = [];
  const ask = (constraints) =>
    new Promise((resolve, reject) => {
      const track = {isLive: true, stop: () => (track.isLive = false)};
      const grant = () => (resolve({getTracks: () => [track]}), track);
      requests.push({constraints, grant, refuse: (name) => reject(Object.assign(new Error(), {name}))});
    });
  const value = {mediaDevices: {getUserMedia: ask, getDisplayMedia: ask}};
  Object.defineProperty(globalThis, 'navigator', {value, configurable: true});
  return requests;
}

test('a device that opens after the call has ended, or after a later request, is turned off', async () => {
  const requests = fakeDevices();
  const capture = new Capture({microphone: '', camera: ''});
  const opening = [capture.open('camera'), capture.open('camera'), capture.open('microphone')];
  const [second, first] = [requests[1].grant(), requests[0].grant()];
  await Promise.all(opening.slice(0, 2));
  assert.deepEqual([first.isLive, second.isLive], [false, true]);
  capture.close();
  const microphone = requests[2].grant();
  await Promise.all([opening[2], capture.open('screen')]);
  assert.deepEqual([second.isLive, microphone.isLive, requests.length], [false, false, 3]);
});

test('a chosen microphone that is gone gives way to the default, which stays muted', async () => {
  const requests = fakeDevices();
  const capture = new Capture({microphone: 'headset', camera: ''});
  capture.mute(true);
  const opening = capture.open('microphone');
  requests[0].refuse('OverconstrainedError');
  await new Promise(setImmediate);
  const track = requests[1].grant();
  await opening;
  assert.deepEqual(
    requests.map(({constraints}) => constraints.audio.deviceId),
    [{exact: 'headset'}, undefined],
  );
  assert.equal(track.enabled, false);
});

test('a microphone that cannot be opened is muted, and stays so when it is back', async () => {
  const requests = fakeDevices();
  const capture = new Capture({microphone: '', camera: ''});
  const failing = capture.open('microphone');
  requests[0].refuse('NotFoundError');
  await assert.rejects(failing);
  assert.deepEqual([capture.isMuted, [...capture.wanted]], [true, []]);
  const opening = capture.open('microphone');
  const track = requests[1].grant();
  await opening;
  assert.equal(track.enabled, false);
});

test('a camera counts as on while it opens, and can be turned off meanwhile', async () => {
  const requests = fakeDevices();
  const capture = new Capture({microphone: '', camera: ''});
  const opening = capture.open('camera');
  assert.deepEqual([...capture.wanted], ['camera']);
  capture.stop('camera');
  const track = requests[0].grant();
  await opening;
  assert.deepEqual([track.isLive, [...capture.wanted]], [false, []]);
});

test('a refused camera is explained, and a cancelled choice of a screen is not', async () => {
  const requests = fakeDevices();
  const capture = new Capture({microphone: '', camera: ''});
  const [camera, screen] = [capture.open('camera'), capture.open('screen')];
  for (const {refuse} of requests) refuse('NotAllowedError');
  await assert.rejects(camera, {message: en['call.camera.forbidden']});
  await screen;
});

test('a description hides who speaks, whatever the peer has asked for', () => {
  const audio = ['m=audio 9', 'a=extmap:1 urn:ietf:params:rtp-hdrext:ssrc-audio-level', 'a=rtpmap:109 opus/48000/2'];
  const rest = ['m=video 9', 'a=fmtp:97 apt=96', 'm=video 9', 'm=application 9'];
  const lines = checkedDescription([...audio, 'a=fmtp:109 usedtx=1', ...rest].join('\n')).split('\r\n');
  const parameters = 'a=fmtp:109 useinbandfec=1;usedtx=0;cbr=1';
  assert.deepEqual(lines, [audio[0], audio[2], parameters, ...rest, '']);
  for (const wrong of [[], rest, [...audio, ...rest, 'm=audio 9'], [...rest, ...audio]])
    assert.throws(() => checkedDescription(wrong.join('\r\n')), /other media sections/);
  assert.throws(() => checkedDescription(`${[...audio, ...rest].join('\n')}\rm=video 9`), /other media sections/);
});

test('a description of Firefox loses the feedback for codecs that it does not offer', () => {
  const video = ['m=video 0 UDP/TLS/RTP/SAVPF 120 124', 'a=rtcp-fb:120 nack', 'a=rtcp-fb:121 nack'];
  const offer = ['m=audio 9', 'a=rtpmap:109 opus/48000/2', ...video, ...video, 'm=application 0'].join('\r\n');
  assert.deepEqual(checkedDescription(offer).match(/rtcp-fb:\d+/g), ['rtcp-fb:120', 'rtcp-fb:120']);
});

test('a status of a peer has only values of the right types', () => {
  for (const data of [new ArrayBuffer(1), 'null', '[]', '{', `{"x": "${'x'.repeat(2048)}"}`])
    assert.equal(parseStatus(data), null);
  const status = {muted: false, paused: false, camera: true, screen: false, epoch: 0, hears: ['bob']};
  assert.deepEqual(parseStatus('{"muted": 1, "camera": true, "epoch": "9", "hears": ["bob", {}], "new": 1}'), status);
});

test('peers that do not hear each other, and a later epoch, count only if they last', () => {
  const troubles = new Troubles();
  const review = (now, carolHears, epoch) => {
    const statuses = {bob: {epoch: 5, hears: ['carol']}, carol: {epoch: 4, hears: carolHears}};
    troubles.review(new Map(Object.entries(statuses)), epoch, now);
    return [troubles.apart.join(), troubles.isBehind];
  };
  assert.deepEqual(review(0, [], 3), ['', false]);
  assert.deepEqual(review(9000, [], 4), ['', false]);
  assert.deepEqual(review(10_000, [], 4), ['bob,carol', false]);
  assert.deepEqual(review(19_000, ['bob'], 4), ['', true]);
  assert.deepEqual(review(20_000, [], 5), ['', false]);
});

test('a connection is poor with much loss, a long delay, or no packets from a peer that should send', () => {
  const before = {received: 1000, lost: 500, roundTrip: 0};
  const after = (received, lost, roundTrip = 0.1) => ({received: 1000 + received, lost: 500 + lost, roundTrip});
  const readings = [after(98, 2), after(90, 10), after(100, 0, 1.2), after(0, 0)];
  assert.deepEqual(
    readings.map((now) => isPoor(before, now, false)),
    [false, true, true, true],
  );
  assert.equal(isPoor(before, after(0, 0), true), false);
});

test('the tiles of a call suit the shape of the screen', () => {
  const shapes = (area) => [3, 4, 8].map((count) => Object.values(gridFor(count, area)).join('×'));
  assert.deepEqual(shapes({width: 1200, height: 650}), ['2×2', '2×2', '4×2']);
  assert.deepEqual(shapes({width: 370, height: 680}), ['1×3', '2×2', '2×4']);
});

test('the line of a call shows its outcome only when the call is over', (context) => {
  context.after(() => (calls.calls = []));
  const line = (outcome, seconds = null) =>
    callText({notice: {notice: 'call', id: 'a', video: false, outcome, seconds}});
  assert.deepEqual(
    [line('answered', 185), line('missed'), line('unanswered'), line('declined')],
    ['Voice call · 3:05', 'Missed voice call', 'Voice call · No answer', 'Voice call · Declined'],
  );
  calls.calls = [{id: 'a', state: 'ringing'}];
  assert.equal(line('missed'), 'Voice call · Ringing');
});
