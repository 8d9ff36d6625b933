import * as fc from 'fast-check';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { narrator } from '#page/scene/narration.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { Tab } from '../tab.ts';
import { FIRST_ADDRESS, INPUTS, type Input } from './inputs.ts';
import { playInput } from './play-input.ts';
import {
  expectHistoryKeepsPage,
  expectLinksOpenScreen,
  expectUndoRestores,
  expectVerdictsOfShownRun,
  finishPresentation,
  type Observation,
  observe,
} from './rules.tsx';

/** Plays random sequences of inputs, and checks the page's five rules after each input that has changed anything. */

const SEQUENCES = sampleSize(2, 300, 4);
/** The lengths are spread evenly, so a sequence has 30 inputs on average. */
const MAX_INPUTS = 60;

interface Model {
  shown: Observation;
  /** What the presentation ended in before the latest interventions. Null if that is not known. */
  presented: string | null;
}

/** The inputs that change the run without touching the author's text or stops. */
const INTERVENTIONS: readonly Input['kind'][] = [
  'act',
  'drop',
  'override',
  'drag',
  'setServers',
  'setSeed',
  'togglePreVote',
  'removeLine',
  'showTest',
];
const EDITS: readonly Input['kind'][] = [...INTERVENTIONS, 'type', 'addQuestion', 'backToRaft'];

class InputCommand implements fc.AsyncCommand<Model, Tab> {
  private readonly input: Input;

  constructor(input: Input) {
    this.input = input;
  }

  check = (): boolean => true;
  toString = (): string => JSON.stringify(this.input);

  async run(model: Model, tab: Tab): Promise<void> {
    const { kind } = this.input;
    const before = model.shown;
    await playInput(tab, this.input);
    const now = observe();
    model.shown = now;
    if (JSON.stringify(now) === JSON.stringify(before)) return;

    expectVerdictsOfShownRun();
    const isRunEdited = EDITS.includes(kind) && (now.work !== before.work || now.text !== before.text);
    const isEdited = isRunEdited || (kind === 'note' && now.linkNotes !== before.linkNotes);
    // The scene editor first closes the script editor or the presentation, and a change of view is no undo step.
    const changesView = kind === 'addQuestion' && (before.text !== null || before.mode !== now.mode);
    if (isEdited && !changesView) expectUndoRestores(before, now);

    if (!INTERVENTIONS.includes(kind)) model.presented = null;
    await tab.probe(async () => {
      await expectHistoryKeepsPage(tab, now);
      const presented = await finishPresentation(tab);
      expect(presented, "rule 5: the author's work").toBe(model.presented ?? presented);
      model.presented = presented;
    });
    await tab.probe(() => expectLinksOpenScreen(tab));
  }
}

beforeEach(async () => {
  // Modules stay loaded, so without this a sequence would play differently the first time.
  await Promise.all([scriptRuntimePort.load(), import('#features/practise/state/task-attempt.ts')]);
});

it(`keeps its five rules through ${SEQUENCES} random sequences of inputs`, { timeout: 0 }, async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  // The story's sentences are not compared, and take most of the time.
  vi.spyOn(narrator, 'peek').mockReturnValue(null);

  const commands = fc.commands(
    INPUTS.map((inputs) => inputs.map((input) => new InputCommand(input))),
    { maxCommands: MAX_INPUTS, size: 'max' },
  );
  const property = fc.property(FIRST_ADDRESS, commands, async (address, sequence) => {
    localStorage.clear();
    await tab.load(address);
    await fc.asyncModelRun(() => ({ model: { shown: observe(), presented: null }, real: tab }), sequence);
  });
  await fc.assert(property, {
    seed: firstSeed(),
    numRuns: SEQUENCES,
    plugins: [fc.unbiased()],
  });
});
