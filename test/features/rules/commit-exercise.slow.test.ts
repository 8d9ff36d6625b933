import { assert, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { explainCounterexample } from '#features/find-run/describe/scripted-counterexample.ts';
import { playCounterexample } from '#features/find-run/model/played-counterexample.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { writeVerdictScript } from '#features/find-run/model/verdict-script.ts';
import { NAIVE_RULES } from '#features/rules/model/exercises.ts';
import { en } from '#languages/script/texts/english.ts';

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
