/** The links of a call follow the program's snapshots. A stand-in takes the place of the browser's WebRTC. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Mesh} from '../../ui/call/mesh.js';

const SDP = ['v=0', 'm=audio 9', 'a=rtpmap:111 opus/48000/2', 'm=video 9', 'm=video 9', 'm=application 9', ''].join(
  '\r\n',
);
const STATUS = {muted: false, paused: false, camera: false, screen: false, epoch: 1};

class Connection {
  static all = [];
  connectionState = 'new';
  transceivers = [];
  candidates = [];
  remoteCount = 0;
  channel = {readyState: 'connecting', sent: [], send: (text) => this.channel.sent.push(JSON.parse(text))};

  constructor(configuration) {
    this.configuration = configuration;
    Connection.all.push(this);
  }

  addTransceiver(kind) {
    const parameters = {encodings: [{}]};
    const sender = {
      track: null,
      replaceTrack: async (track) => void (sender.track = track),
      getParameters: () => structuredClone(parameters),
      setParameters: async (changed) => void Object.assign(parameters, changed),
    };
    this.transceivers.push({sender, receiver: {track: {kind}}});
  }

  getTransceivers = () => this.transceivers;
  createDataChannel = () => this.channel;
  close = () => void (this.connectionState = 'closed');

  async setLocalDescription() {
    this.localDescription = {sdp: this.remote ? 'answer' : 'offer'};
    this.currentRemoteDescription = this.remote;
  }

  async setRemoteDescription(description) {
    this.remoteCount += 1;
    this.remote = description;
    if (description.type === 'answer') this.currentRemoteDescription = description;
    else for (const kind of ['audio', 'video', 'video']) this.addTransceiver(kind);
  }

  async addIceCandidate({candidate}) {
    assert.ok(this.remote);
    if (candidate === 'bad') throw new Error('malformed');
    this.candidates.push(candidate);
  }

  enter(state) {
    this.connectionState = state;
    this.onconnectionstatechange();
  }
}

globalThis.RTCPeerConnection = Connection;
globalThis.RTCRtpReceiver = {getCapabilities: () => ({codecs: []})};

function stage(context, onChange = () => undefined) {
  context.mock.timers.enable({apis: ['setTimeout', 'Date']});
  const connections = (Connection.all = []);
  const sent = [];
  const record = (name) => [name, (...values) => sent.push([name, ...values])];
  const mesh = new Mesh(Object.fromEntries(['describe', 'addCandidates', 'reconnect'].map(record)), onChange);
  const pass = async (time = 0) => {
    await new Promise(setImmediate);
    context.mock.timers.tick(time);
  };
  return {mesh, connections, sent, pass};
}

const peer = (device, number, link = {}) => ({
  device,
  link: {number, offers: true, relay_only: false, ice_servers: [], description: null, candidates: [], ...link},
});

test('an offer is sent once, and later candidates in batches', async (context) => {
  const {mesh, connections, sent, pass} = stage(context);
  mesh.follow([peer('bob', 1, {relay_only: true})]);
  mesh.follow([peer('bob', 1, {relay_only: true})]);
  const [connection] = connections;
  assert.equal(connections.length, 1);
  assert.equal(connection.configuration.iceTransportPolicy, 'relay');
  await pass(499);
  connection.onicecandidate({candidate: {candidate: 'early'}});
  assert.deepEqual(sent, []);
  await pass(1);
  for (const candidate of ['one', 'two']) connection.onicecandidate({candidate: {candidate}});
  connection.onicecandidate({candidate: null});
  await pass(500);
  assert.deepEqual(sent, [
    ['describe', 1, 'offer'],
    ['addCandidates', 1, ['one', 'two']],
  ]);
});

test('with one peer, an offer does not wait for slow candidates', async (context) => {
  const {mesh, sent, pass} = stage(context);
  mesh.send({tracks: {microphone: null, camera: null, screen: null}, status: STATUS});
  mesh.follow([peer('bob', 1)]);
  await pass(20);
  assert.deepEqual(sent, [['describe', 1, 'offer']]);
});

test('with one peer, the candidates that a direct path needs are sent at once', async (context) => {
  const {mesh, connections, sent, pass} = stage(context);
  mesh.send({tracks: {microphone: null, camera: null, screen: null}, status: STATUS});
  mesh.follow([peer('bob', 1)]);
  await pass();
  for (const [type, tcpType] of [['host'], ['host', 'active'], ['srflx'], ['relay']])
    connections[0].onicecandidate({candidate: {candidate: type, type, tcpType}});
  assert.deepEqual(sent.splice(0), [
    ['describe', 1, 'offer'],
    ['addCandidates', 1, ['srflx']],
  ]);
  await pass(20);
  assert.deepEqual(sent, [['addCandidates', 1, ['relay']]]);
});

test('a description and each candidate are applied once, in whichever snapshots they come', async (context) => {
  const {mesh, connections, sent, pass} = stage(context);
  for (const link of [
    {candidates: ['one']},
    {description: SDP, candidates: ['one']},
    {description: SDP, candidates: ['one', 'bad', 'two']},
  ])
    mesh.follow([peer('bob', 1, {offers: false, ...link})]);
  await pass(500);
  assert.equal(connections[0].remoteCount, 1);
  assert.deepEqual(connections[0].candidates, ['one', 'two']);
  assert.deepEqual(sent, [['describe', 1, 'answer']]);
});

test('a link that the snapshot lacks or replaces is closed at once, and says nothing more', async (context) => {
  const {mesh, connections, sent, pass} = stage(context);
  mesh.follow([peer('bob', 1), peer('carol', 2), peer('dave', 3)]);
  mesh.follow([{device: 'carol', link: null}, peer('dave', 4)]);
  assert.deepEqual(
    connections.map(({connectionState}) => connectionState),
    ['closed', 'closed', 'closed', 'new'],
  );
  await pass(500);
  mesh.follow([]);
  await pass(60_000);
  assert.deepEqual(sent, [['describe', 4, 'offer']]);
});

test('a dead link asks once for a new one', async (context) => {
  const {mesh, connections, sent, pass} = stage(context);
  const peers = ['never', 'failed', 'cut', 'back', 'malformed'].map((device, number) =>
    peer(device, number, {description: device === 'malformed' ? 'm=audio 9' : SDP}),
  );
  const dead = () => sent.filter(([name]) => name === 'reconnect').map(([, number]) => peers[number].device);
  mesh.follow(peers);
  await pass();
  const [, failed, cut, back] = connections;
  for (const connection of [failed, cut, back]) connection.enter('connected');
  failed.enter('failed');
  for (const connection of [cut, back]) connection.enter('disconnected');
  await pass(1999);
  back.enter('connected');
  assert.deepEqual(dead(), ['malformed', 'failed']);
  await pass(1);
  assert.deepEqual(dead(), ['malformed', 'failed', 'cut']);
  mesh.follow(peers);
  await pass(60_000);
  assert.deepEqual(dead(), ['malformed', 'failed', 'cut', 'never']);
  assert.equal(connections.length, 5);
  const haveConnected = sent.filter(([name]) => name === 'reconnect').map(([, , hasConnected]) => hasConnected);
  assert.deepEqual(haveConnected, [false, true, true, false]);
});

test('a new network replaces only the links that are not connected', async (context) => {
  const {mesh, connections, sent} = stage(context);
  mesh.follow([peer('bob', 1), peer('carol', 2)]);
  connections[0].enter('connected');
  mesh.retry();
  assert.deepEqual(sent, [['reconnect', 2, false]]);
});

test('the camera gets less as the call grows, and a newcomer gets the current tracks', async (context) => {
  const {mesh, connections, pass} = stage(context);
  const tracks = {microphone: {}, camera: {getSettings: () => ({width: 1280, height: 720})}, screen: null};
  const peers = Array.from({length: 7}, (_, number) => peer(`device ${number}`, number, {description: SDP}));
  const camera = () => connections[0].transceivers[1].sender.getParameters().encodings[0];
  mesh.send({tracks, status: STATUS});
  for (const [count, maxBitrate, scale] of [
    [1, 1_500_000, 1],
    [3, 500_000, 2],
    [7, 150_000, 4],
  ]) {
    mesh.follow(peers.slice(0, count));
    await pass();
    assert.deepEqual([camera().maxBitrate, camera().scaleResolutionDownBy], [maxBitrate, scale]);
  }
  tracks.camera = null;
  mesh.send({tracks, status: STATUS});
  await pass();
  for (const {transceivers} of connections)
    assert.deepEqual(
      transceivers.map(({sender}) => sender.track),
      [tracks.microphone, null, null],
    );
});

test('a peer is told each new status, with who is connected', async (context) => {
  const {mesh, connections} = stage(context);
  const tracks = {microphone: null, camera: null, screen: null};
  mesh.send({tracks, status: STATUS});
  mesh.follow([peer('bob', 1), peer('carol', 2)]);
  const [{channel}] = connections;
  connections[0].enter('connected');
  channel.readyState = 'open';
  channel.onopen();
  connections[1].enter('connected');
  for (const muted of [false, true]) mesh.send({tracks, status: {...STATUS, muted}});
  assert.deepEqual(
    channel.sent.map(({muted, hears}) => [muted, hears.join()]),
    [
      [false, 'bob'],
      [false, 'bob,carol'],
      [true, 'bob,carol'],
    ],
  );
  for (const data of ['{"muted": true}', 'null', '{']) channel.onmessage({data});
  assert.equal(mesh.statuses.get('bob').muted, true);
});

test('a flood of statuses changes the screen once', async (context) => {
  const onChange = context.mock.fn();
  const {mesh, connections, pass} = stage(context, onChange);
  mesh.follow([peer('bob', 1)]);
  for (let count = 0; count <= 1000; count += 1) connections[0].channel.onmessage({data: `{"epoch": ${count}}`});
  await pass(50);
  assert.deepEqual([onChange.mock.callCount(), mesh.links.get('bob').status.epoch], [1, 1000]);
});
