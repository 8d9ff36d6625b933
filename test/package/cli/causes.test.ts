import { describe, expect, it } from 'vitest';
import { en } from '../../english.ts';
import { editCode } from '../../languages/code/programs.ts';
import { patternOf } from '../../text-patterns.ts';
import { runCliInMemory } from './memory-io.ts';

const play = (script: string, options = '') =>
  runCliInMemory(`run a.raft${options}`, { 'a.raft': script.replaceAll(' / ', '\n') });
const { remarks } = en.scriptTexts;

it('lists a broken promise before the lesser violations that led to it, except in the JSON', async () => {
  const script =
    'servers: 5 / S1 wins / S1 commits y=2 with S2, S3 / S1 crashes / S2 loses its disk / S2 restarts / S5 wins';
  expect((await play(script)).output.match(/VIOLATION I\d+/g)).toEqual([
    'VIOLATION I17',
    'VIOLATION I4',
    'VIOLATION I7',
  ]);
  expect((await play(script, ' --json')).output).toMatch(/termsAndVotes.*acknowledgedStays/s);
});

describe('a command that runs twice', () => {
  const script = "S1 becomes leader / S1 commits x+1, client's reply lost / the client retries";

  it('is reported with the setting that allows it, and is no violation', async () => {
    const { output, exit } = await play(script);
    expect(output).toContain(en.narration.repeatedCommands(1));
    expect(output).toContain(en.allowances.noSessions);
    expect(exit).toBe(0);
  });

  it('says so beside what its client was told', async () => {
    const { output } = await play(script, ' --state');
    expect(output).toMatch(new RegExp(`1: add x 1, ok 2 at .* ms; in fact ${en.requests.facts.ranTwice}`));
  });

  it('has a JSON member of its own', async () => {
    expect(JSON.parse((await play(script, ' --json')).output)).toMatchObject({
      violations: [],
      staleReads: [],
      repeatedCommands: [
        { client: 'C1', request: 1, operation: 'add x 1', firstIndex: 1, index: 2, allowedBy: 'noSessions' },
      ],
    });
  });
});

describe('a violation that the settings cause', () => {
  const rivalChanges =
    'servers: 4 / S1 becomes leader / S1 adds S5 / S1 replicates to S5 / S2 becomes leader with S3, S4 / S2 removes S1 / S2 commits x=1 with S3 / can x=1 be lost? / S1 restarts / S1 becomes leader with S4, S5';
  const snapshot =
    "with: sessions=scanLog / S1 becomes leader / S1 commits x+1, client's reply lost / S1 takes a snapshot / the client retries";

  it('names the change before a commit, and blames no disk', async () => {
    const { output, exit } = await play(rivalChanges);
    expect(output).toMatch(patternOf(en.settingsCauses.changeBeforeCommit, { server: 'S2', term: 2 }));
    expect(output).toContain(remarks.settingsRiskCommit);
    expect(output).not.toContain(remarks.wasCommitted);
    expect(exit).toBe(3);
  });

  it('names the snapshot that the leader cannot search, but not in the JSON', async () => {
    expect((await play(snapshot)).output).toContain(en.settingsCauses.scanLogAfterSnapshot);
    expect((await play(snapshot, ' --json')).output).not.toContain('"cause"');
  });

  it('does not blame the settings once a disk was lost', async () => {
    const { output } = await play(rivalChanges.replace('can x=1 be lost?', 'S3 loses its disk'));
    expect(output).toContain('VIOLATION');
    expect(output).not.toMatch(patternOf(en.settingsCauses.changeBeforeCommit));
  });
});

describe('a script’s answer', () => {
  it('lets no server win while the voters hear from their leader', async () => {
    const { output } = await play(
      'with: preVote / S1 becomes leader / S1 sends a heartbeat / S3 requests pre-votes from S1, S2 / can S3 win?',
    );
    expect(output).toMatch(patternOf(remarks.canWinInSilence, { others: 'S3', server: 'S1' }));
    expect(output).not.toMatch(patternOf(remarks.canWin, { others: 'S3' }));
  });

  it('calls an entry doomed after the lines that were said to doom it', async () => {
    const { output } = await play(
      'servers: A B C / A becomes leader / A commits x=1 with B / B loses its disk / B restarts / A crashes / B becomes leader with C / B commits x=2 / can x=1 be lost?',
    );
    expect(output).toMatch(patternOf(en.whyAnswers.fate.replaced, { entry: 'x=1 at index 1' }));
  });

  it('says why an open session refuses a retry, and that the write will not run', async () => {
    const { output } = await play(
      'with: sessions / S1 becomes leader / S1 appends x+1 / S1 is isolated / S2 becomes leader / heal / S1 steps down / S2 commits y=1 / the client retries / what is x?',
    );
    expect(output).toContain(remarks.retryForgotten);
    expect(output).toMatch(patternOf(remarks.willSkipWrite, { others: 'S1 and S3' }));
  });

  it('does not wait for a duplicate to be applied', async () => {
    const { output } = await play(
      "with: sessions / S1 becomes leader / S1 commits x+1 with S2, client's reply lost / S1 takes a snapshot / S1 sends its snapshot to S3 / S1 crashes / S3 becomes leader / the client retries / what is x?",
    );
    expect(output).toMatch(patternOf(remarks.willSkipWrite, { others: 'S2' }));
    expect(output).not.toMatch(patternOf(remarks.notAppliedYet));
  });
});

it('marks the step at which edited code gets a wrong matchIndex', async () => {
  const files = {
    'a.raft':
      'S1 becomes leader\nS1 commits x=1 with S2\nS1 appends x=2\nS2 becomes leader with S3\nS2 sends a heartbeat to S1',
    'a.py': editCode({
      'heartbeats.send':
        'if nextIndex[peer] <= log.lastIndex:\n  sendAppendEntries(peer)\nelse:\n  send(peer, AppendEntries(currentTerm, me, nextIndex[peer], log.lastTerm, [], commitIndex))',
    }),
  };
  const { output } = await runCliInMemory('story a.raft --code a.py', files);
  expect(output).toMatch(patternOf(en.findings.matchIndexIsTrue, { first: 'S2', second: 'S1', index: 2 }));
});
