import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../../src/base/work.ts';
import { KNOWN_RUNS } from '../../../src/run/scenario/known-runs.ts';
import { tryKnownRun } from '../../../src/run/search/known-runs.ts';
import { judgeRules } from '../../../src/run/search/rule-verdict.ts';
import { writeVerdictScript } from '../../../src/run/search/verdict-script.ts';
import { en } from '../../../src/texts/en/index.ts';
import { anyOf, consecutive, patternOf } from '../../message-patterns.ts';
import { findCounterexample, tell } from './find-counterexample.ts';

const LONGER_LOG_WINS = { vote: 'votedFor == none && lastLogIndex >= myLastLogIndex' };
const KNOWN = { seed: 1, knownRuns: KNOWN_RUNS };
const RANDOM = { seed: 1, knownRuns: [] };

describe('the known runs', () => {
  test('show a longer, older log that wins and overwrites a committed write, beside Raft', () => {
    const [own, raft] = tell(findCounterexample(LONGER_LOG_WINS, KNOWN)).split(`${en.story.counterexample.raft}:`);
    expect(own).toContain('lastLogIndex (3) >= myLastLogIndex (2)');
    expect(own).toContain('S2 and S3 lose x=7, which was committed.');
    // The rule ignores terms, so they are not the reason for this refusal.
    expect(own).toContain('S2, S3 and S5 refuse S4.');
    expect(raft).toMatch(
      consecutive(
        patternOf(en.story.elections.refuses, { who: 'S2 and S3', candidate: 'S5' }),
        /:/,
        patternOf(en.story.objections.olderLog, { sender: 'S5', theirs: 2, own: 3 }),
      ),
    );
  });

  test('do not accuse rules that make up for each other', () => {
    const rules = { commit: 'copies >= 2 && entryTerm == currentTerm', win: 'votes >= max(2, servers - 1)' };
    expect(KNOWN_RUNS.some((run) => tryKnownRun(run, { commit: rules.commit }) !== null)).toBe(true);
    const search = judgeRules(rules, KNOWN);
    for (let turn = 0; turn <= KNOWN_RUNS.length; turn++) expect(search.next().done).toBe(false);
  });
});

describe('a random counterexample', () => {
  test('becomes a script with writes that differ, and no no-op', () => {
    const script = runToCompletion(writeVerdictScript(findCounterexample(LONGER_LOG_WINS, RANDOM)));
    expect(script?.text).toMatch(/x=1.*x=2/s);
    expect(script?.text).not.toContain('noOpOnElection');
  });

  test('shortens a request to refute an uncapped commit index', () => {
    const found = findCounterexample({ followerCommit: 'leaderCommit' }, RANDOM);
    expect(found.kind).toBe('unsafe');
    expect(tell(found)).toMatch(anyOf(en.story.messages.emptied, en.story.messages.shortened));
  });
});
