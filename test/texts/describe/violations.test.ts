import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { INVARIANTS, type InvariantName, type Violation } from '#engine/safety/invariants.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { Timeline } from '#timeline/timeline.ts';
import { patternOf } from '../../text-patterns.ts';

const violation = (invariant: InvariantName, more: Partial<Violation> = {}): Violation => ({
  invariant,
  step: 171,
  atUs: 1_000_000,
  servers: [1, 5],
  values: {},
  index: 2,
  term: 3,
  ...more,
});

it('has a title, a statement and a finding for every invariant', () => {
  for (const id of Object.keys(INVARIANTS) as InvariantName[]) {
    expect(en.invariants[id].title).not.toBe('');
    expect(en.invariants[id].statement).toMatch(/\.$/);
    expect(describeViolationDetails(violation(id), formatAddress, en)).toMatch(/S[15].*\.$/);
  }
});

it('names the servers and the position involved', () => {
  expect(describeViolationDetails(violation('electionSafety'), formatAddress, en)).toBe(
    fillTemplate(en.findings.electionSafety, { first: 'S1', second: 'S5', term: 3 }),
  );
  expect(describeViolationDetails(violation('stateMachineSafety'), formatAddress, en)).toBe(
    fillTemplate(en.findings.stateMachineSafety, { first: 'S1', second: 'S5', index: 2 }),
  );
  expect(describeViolationDetails(violation('stateMachineSafety', { servers: [1, 1] }), formatAddress, en)).toBe(
    fillTemplate(en.findings.appliedOther, { first: 'S1', index: 2 }),
  );
  expect(describeViolationDetails(violation('leaderCompleteness', { servers: [5] }), formatAddress, en)).toBe(
    fillTemplate(en.findings.leaderCompleteness, { second: 'S5', term: 3, index: 2 }),
  );
  expect(describeViolationDetails(violation('leaderCompleteness'), formatAddress, en)).toBe(
    fillTemplate(en.findings.committedAfterElection, { first: 'S1', index: 2, second: 'S5', term: 3 }),
  );
  const forgotten = { where: 'restart', votedForBefore: 2, votedFor: null };
  expect(
    describeViolationDetails(
      violation('termsAndVotes', { servers: [1], clause: 'voteForgotten', values: forgotten }),
      formatAddress,
      en,
    ),
  ).toBe(fillTemplate(en.findings.voteForgotten, { first: 'S1', votedForBefore: 'S2', term: 3 }));
  const values = { where: 'disk', votedForBefore: 2, votedFor: 3 };
  expect(describeViolationDetails(violation('termsAndVotes', { servers: [1], values }), formatAddress, en)).toBe(
    fillTemplate(en.findings.votedTwice, { first: 'S1', votedFor: 'S3', term: 3, votedForBefore: 'S2' }),
  );
});

it('describes the response to a client, and what contradicts it', () => {
  const describeAnswer = (operation: string, answer: object, otherOperation?: string) => {
    const other = {
      otherClient: 101,
      otherOperation: otherOperation ?? '',
      otherAnswer: 2,
      otherAnsweredAtUs: 1_005_173,
    };
    const values = { client: 102, operation, ...answer, answeredAtUs: 1_422_825, ...(otherOperation && other) };
    return describeViolationDetails(violation('linearizability', { servers: [1], values }), formatAddress, en);
  };
  expect(describeAnswer('get x', { answer: null }, 'set x 2')).toBe(
    fillTemplate(en.findings.staleRead, {
      first: 'S1',
      client: 'C2',
      operation: '“get x”',
      answer: en.results.nothing,
      answeredAtUs: '1423 ms',
      otherClient: 'C1',
      otherOperation: 'x=2',
      otherAnsweredAtUs: '1005 ms',
      line: '',
      otherLine: '',
    }),
  );
  expect(describeAnswer('get x', { answer: 1 }, 'get x')).toMatch(
    patternOf(en.findings.readGoesBack, { otherClient: 'C1', otherAnswer: 2, otherAnsweredAtUs: '1005 ms' }),
  );
  expect(describeAnswer('add x 1', { answer: 1 }, 'add x 1')).toMatch(
    patternOf(en.findings.answersDisagree, { otherClient: 'C1', otherOperation: 'x+1' }),
  );
  expect(describeAnswer('cas x 1 2', { failure: 'compareFailed' })).toMatchSnapshot();
});

it.each([
  ['severalVotersChanged', 'break: directSwitch', 'S1 wins', 'S1 changes the members to S1 S4 S5'],
  [
    'snapshotConfiguration',
    'break: snapshotOpenConfiguration',
    'S1 wins',
    'S1 commits k=1, adds S4 and takes a snapshot',
  ],
  ['formerLeader', 'S3 times out', 'S1 wins with S2 and crashes', 'S2 votes for S3 anyway'],
  ['termDecreased', 'S1 wins', 'set S2.currentTerm = 0'],
  ['termLostWithDisk', 'S1 wins', 'S2 loses its disk'],
  ['voteForgotten', 'S1 wins', 'set S2.votedFor = none'],
  ['voteNotOnDisk', 'S1 times out', 'set S1.votes = S1, S2'],
  ['entryOfFutureTerm', 'S1 wins', 'set S2.log[1] = 5'],
  ['nextIndexOutOfRange', 'S1 wins', 'S1 commits k=1', 'set S1.nextIndex[S2] = 1'],
] as const)('says that the clause %s has failed', (clause, ...lines) => {
  const compiled = compileScript(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));

  const timeline = Timeline.of(scenarioToSpec(compiled.value.scenario));
  timeline.extendTo({ steps: compiled.value.world.step });
  const findings = timeline.violations.map((found) => describeViolationDetails(found, formatAddress, en));
  expect(findings.join('\n')).toMatch(patternOf(en.findings[clause]));
});

it('says that a lost command’s reply was sent, since the client may still be waiting for it', () => {
  const lost = violation('acknowledgedStays', { servers: [5] });
  expect(describeViolationDetails(lost, formatAddress, en)).toMatchSnapshot();
});
