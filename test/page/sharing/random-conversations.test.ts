import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { RandomPurpose, randomBits } from '#base/random.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { listNotesWithDrafts } from '#page/scene/note-moments.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { sampleSeeds } from '../../level.ts';
import { app, seekToMs } from '../page.tsx';
import { Tab } from '../tab.ts';
import { Conversation } from './conversation.ts';

const MAX_TURNS = 5;
const MAX_INPUTS_PER_TURN = 4;

const STARTS = [
  '#/run?servers=3&do=set-x-1@400ms&at=450ms',
  '#/run?servers=3&seed=3&at=300ms',
  '#/scene/first-election?stop=2',
  `#/run?script=${encodeURIComponent('servers: 3\nS1 wins\nS1 commits x=1')}`,
];

let tab: Tab;
beforeEach(async () => {
  await scriptRuntimePort.load();
  tab = new Tab();
  return () => tab.close();
});

it.each(sampleSeeds([1, 2, 260], 300))(
  'opens each note of conversation %i at its moment, or names it',
  async (seed) => {
    let drawn = 0;
    const below = (limit: number): number => randomBits(seed, RandomPurpose.swarm, 0, 0, drawn++) % limit;
    const pick = <Item>(items: readonly Item[]): Item => at(items, below(items.length));

    const conversation = new Conversation(tab);
    const clickAnyNote = async (): Promise<void> => {
      const notes = listNotesWithDrafts(app());
      if (notes.length > 0) await conversation.click(pick(notes).text);
    };
    const crash = (): void => performActions({ do: 'crash', server: 1 + below(3) });
    const changes: (() => unknown)[] = [
      crash,
      crash,
      clickAnyNote,
      () => seekToMs(below(900)),
      () => app().switchBranch(pick(app().branches).id),
      () => applySettings((scenario) => ({ ...scenario, seed: 20 + drawn }), 'seed'),
      () => applySettings((scenario) => ({ ...scenario, broken: ['voteTwice'] }), 'rule'),
    ];

    const start = pick(STARTS);
    await tab.load(start);
    const turns = 1 + below(MAX_TURNS);
    for (let turn = 1; turn <= turns; turn++) {
      const inputs = 1 + below(MAX_INPUTS_PER_TURN);
      for (let input = 1; input <= inputs; input++) {
        await pick(changes)();
        await tab.settle();
        if (below(2) === 0) seekToMs(Math.ceil(app().cursor.atUs / 1000) + below(200));
        if (input === inputs || below(3) > 0) conversation.write(`Note ${turn}.${input}`);
      }
      if (below(4) > 0) await clickAnyNote();

      // A further line replaces the end of one's own script, and with it the moment of a note there.
      const { strandedNotes = [] } = await conversation.send();
      expect(strandedNotes.filter(({ reason }) => reason !== 'gone' || !start.includes('script='))).toEqual([]);
      if (below(4) === 0) await tab.reload();
      await clickAnyNote();
    }
  },
);
