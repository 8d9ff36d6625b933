import { assert, expect, test } from 'vitest';
import { runToCompletion } from '../../../src/base/work.ts';
import { listRaftStates } from '../../../src/engine/cluster/hosts.ts';
import { explainCounterexample } from '../../../src/features/find-run/describe/scripted-counterexample.ts';
import { playCounterexample } from '../../../src/features/find-run/model/played-counterexample.ts';
import { tryStoredScripts } from '../../../src/features/find-run/model/stored-scripts.ts';
import { writeVerdictScript } from '../../../src/features/find-run/model/verdict-script.ts';
import { NAIVE_RULES } from '../../../src/features/rules/model/exercises.ts';
import { en } from '../../../src/texts/en/index.ts';

test('the commit exercise fails without starting logs or switches, and counts the copies that are shown', () => {
  const verdict = runToCompletion(tryStoredScripts({ commit: NAIVE_RULES.commit }));
  const script = verdict && runToCompletion(writeVerdictScript(verdict));
  assert(script !== null);
  const played = runToCompletion(playCounterexample(script));
  const { setup, lines } = played.own.script;
  expect(setup.map(({ kind }) => kind)).toEqual(['rule']);

  const explained = explainCounterexample(played, en).lines;
  const mistake = explained.find(({ marks }) => marks.some(({ kind }) => kind === 'cause'));
  const world = lines.find(({ line }) => line === mistake?.line)?.world;
  assert(mistake !== undefined && world !== undefined);
  const holders = listRaftStates(world).filter(({ log }) => log.termAt(1) === 1);
  expect(mistake.marks[0]?.text).toContain(`copies (${holders.length})`);
});
