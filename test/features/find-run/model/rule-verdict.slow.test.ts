import { describe, expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { formatScriptedCounterexample } from '#features/find-run/describe/scripted-counterexample.ts';
import { playCounterexample } from '#features/find-run/model/played-counterexample.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { writeVerdictScript } from '#features/find-run/model/verdict-script.ts';
import { en } from '#languages/script/texts/english.ts';
import { atLevel } from '../../../level.ts';
import { anyOf } from '../../../text-patterns.ts';
import { findCounterexample, tell } from './find-counterexample.ts';

const LONGER_LOG_WINS = { vote: 'votedFor == none && lastLogIndex >= myLastLogIndex' };
const STORED = { seed: 1, triesStoredScripts: true };
const RANDOM = { seed: 1, triesStoredScripts: false };

function tellScript(rules: Record<string, string>): string {
  const verdict = findCounterexample(rules, STORED);
  const script = runToCompletion(writeVerdictScript(verdict));
  assert(script !== null, 'a stored script is found');
  const played = runToCompletion(playCounterexample(script));
  return [verdict.kind, ...formatScriptedCounterexample(played, en)].join('\n');
}

describe('the stored scripts', () => {
  test('show a longer, older log that wins, beside Raft', () => {
    expect(tellScript(LONGER_LOG_WINS)).toMatchSnapshot();
  });

  test.runIf(atLevel('release'))('show that nobody wins if a vote needs a log that is both as long and as new', () => {
    const vote = 'votedFor == none && lastLogIndex >= myLastLogIndex && lastLogTerm >= myLastLogTerm';
    expect(tellScript({ vote })).toMatchSnapshot();
  });

  test('do not accuse rules that make up for each other', () => {
    const rules = { commit: 'copies >= 2 && entryTerm == currentTerm', win: 'votes >= max(2, servers - 1)' };
    expect(runToCompletion(tryStoredScripts({ commit: rules.commit }))).toMatchObject({ kind: 'unsafe' });
    expect(runToCompletion(tryStoredScripts(rules))).toBeNull();
  });
});

describe('a random counterexample', () => {
  test('becomes a script with writes that differ, and no no-op', () => {
    const script = runToCompletion(writeVerdictScript(findCounterexample(LONGER_LOG_WINS, RANDOM)));
    expect(script?.text).toMatch(/x=1.*x=2/s);
    expect(script?.text).not.toContain('noOpOnElection');
  });

  test.runIf(atLevel('release'))('shortens a request to refute an uncapped commit index', () => {
    const found = findCounterexample({ followerCommit: 'leaderCommit' }, RANDOM);
    expect(found.kind).toBe('unsafe');
    expect(tell(found)).toMatch(anyOf(en.story.messages.emptied, en.story.messages.shortened));
  });
});
