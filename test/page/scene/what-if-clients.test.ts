import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { openText } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { listOwnActions } from '#page/scene/what-if-changes.ts';
import { capturePlace } from '#page/store/store.ts';
import { restorePlace, serializePlace } from '#page/store/stored-place.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { app, seekStep, timeline, world } from '../page.tsx';
import { presentScene, readWhatIf } from './what-ifs.ts';

/** Steps on until a message of this type is in flight. */
function seekToMessage(type: ClusterEnvelope['message']['type']) {
  for (;;) {
    const envelope = messagesInFlight(world()).find(({ message }) => message.type === type);
    if (envelope !== undefined) return toMessageRef(envelope);
    seekStep(app().cursor.step + 1);
  }
}

const readEnding = () => readWhatIf().at(-1)?.below ?? '';

it.each([
  ['held', { do: 'hold' }],
  ['delayed for long', { do: 'delay', byUs: 3_000_000 }],
] as const)('a client’s reply that is %s arrives as a step, after the client has given up', async (_, action) => {
  await presentScene('two-leaders');
  performActions({ ...action, message: seekToMessage('ClientResponse') });
  const headlines = readWhatIf();

  expect(headlines.map(({ main }) => main).slice(-3, -1)).toEqual([
    expect.stringMatching(/^C2 stops waiting/),
    'A late reply from S3 reaches C2.',
  ]);
  expect(headlines.at(-1)?.below).toMatch(
    /C2 sent x=9 and got no reply \(in fact: committed\); without the change, it was told “done”\.$/,
  );
});

it('blames a short delay only for the wait, and not for the scene’s actions that it leaves out', async () => {
  await presentScene('two-leaders');
  performActions({ do: 'delay', message: seekToMessage('ClientResponse'), byUs: 200_000 });
  expect(readEnding()).toMatch(/ C2 sent x=9 and was told “done”, later than without the change\.$/);
});

it.each([
  ['held', { do: 'hold' }],
  ['delayed', { do: 'delay', byUs: 2_000_000 }],
] as const)('a vote that is %s arrives as a step, and changes nothing for the clients', async (_, action) => {
  await presentScene('first-election');
  performActions({ ...action, message: seekToMessage('RequestVoteResponse') });
  const [arrival, outcome] = readWhatIf().slice(-2);

  expect(arrival?.main).toBe('A late vote from S2 reaches S1.');
  expect(outcome?.below).toBe(en.requests.changes.none);
});

it('delivers a held message once, even if the lecturer goes back over its arrival', async () => {
  await presentScene('first-election');
  performActions({ do: 'hold', message: seekToMessage('RequestVoteResponse') });
  readWhatIf();
  const { branchId } = app();
  goToAdjacentRow(-1);
  goToAdjacentRow(-1);

  expect(readWhatIf().map(({ main }) => main)).toContain('A late vote from S2 reaches S1.');
  expect(timeline().spec.actions.filter(({ action }) => action.do === 'deliver')).toHaveLength(1);
  expect(app().branchId).toBe(branchId);
});

it('names the harm to a request that the lecturer has added', async () => {
  await presentScene('two-leaders');
  seekToMessage('ClientResponse');
  seekStep(app().cursor.step + 12);
  performActions({
    do: 'tell',
    address: 102,
    order: { operation: { kind: 'get', key: 'x' }, server: 1, read: 'local' },
  });
  expect(readEnding()).toMatch(
    /Only in this what-if, C2 sent “get x” and was told “7” \(in fact: stale, missed x=9\)\.$/,
  );
});

it('says that a client is left waiting', async () => {
  await presentScene('what-an-ok-means', 2);
  performActions({ do: 'crash', server: 1 });
  expect(readEnding()).toMatch(/C2 sent v=y and is waiting.*; without the change, it was told “done”\.$/);
});

it('names the broken promise, and does not say that the requests are as without the change', async () => {
  await presentScene('two-leaders');
  openText('servers: 5\nS1 becomes leader\nS1 commits y=2 with S2, S3');
  enterViewMode('presentation');
  seekToStop(1);
  performActions({ do: 'crash', server: 1 }, { do: 'crash', server: 3 }, { do: 'wipe', server: 2 });
  performActions({ do: 'restart', server: 2 });
  performActions({ do: 'pause', server: 4 }, { do: 'resume', server: 4 });

  const { above, main, below } = at(readWhatIf().slice(-1), 0);
  expect(main).toBe(en.scenePlayback.outcomes.violated(en.invariants.acknowledgedStays.title));
  expect(below).not.toContain(en.requests.changes.none);
  expect(above).toContain('wipe S2’s disk');
});

it('compares a what-if under another rule with the scene itself', async () => {
  await presentScene('two-leaders');
  applySettings((scenario) => ({ ...scenario, broken: ['failWhenDeposed'] }), 'bug');
  expect(readEnding()).toMatch(/C1 sent x=8 and was told “failed”; without the change, it was told “unknown”\.$/);
});

it('has no actions of its own while a reload has left it before its fork', async () => {
  await presentScene('two-leaders');
  performActions({ do: 'hold', message: seekToMessage('ClientResponse') });
  const reloaded = { ...app(), ...restorePlace(serializePlace(capturePlace())) };
  expect(listOwnActions(reloaded, at(reloaded.branches, 0))).toEqual([]);
});
