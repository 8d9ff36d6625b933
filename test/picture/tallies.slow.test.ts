import { describe, expect, it } from 'vitest';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import { en } from '#texts/en/index.ts';
import { afterScript, atStop, flatten, getMoment, readTexts } from './figure-inputs.ts';
import { HIDDEN_BY_QUESTION } from './moments.ts';

/** Reads the exported server table. */
function readTable(input: FigureInput) {
  const { marks } = FIGURE_BUILDERS.logs(input);
  const select = (name: string) => flatten(marks).filter(({ className }) => className?.split(' ').includes(name));
  const columns = select('tally-column');

  return {
    texts: readTexts(marks),
    tallies: columns.map((column) => readTexts([column]).join(' / ')),
    seats: columns.map((column) =>
      flatten([column]).flatMap((mark) => /^tally-marker marker-(.*)/.exec(mark.className ?? '')?.[1] ?? []),
    ),
    meanings: select('tally-marker').map(({ meaning }) => meaning),
    spoken: columns.map(({ attributes }) => attributes?.['aria-label']),
    line: readTexts(select('tally-pair')).join(' '),
    connectors: select('connector').length,
    redSeats: select('marker-at-fault').length,
    redTexts: readTexts(flatten(columns).filter((mark) => mark.kind === 'text' && mark.ink === 'violation')),
    counts: select('stored-count').map(({ attributes }) => attributes?.['aria-label']),
  };
}

describe('a tally', () => {
  it('keeps a vote that has been given apart from one that has been counted', async () => {
    const { seats, tallies } = readTable(await atStop('first-election', 3));
    expect(tallies).toEqual(['S1, term 1 / votes / 3 of 5 / elected']);
    expect(seats.flat().sort()).toEqual(['counted', 'counted', 'counted', 'uncounted', 'uncounted']);
  });

  it('explains a pale seat as a vote or as a copy', async () => {
    const election = readTable(await atStop('first-election', 3));
    expect(election.meanings).toContainEqual(expect.objectContaining({ kind: 'uncountedMarker' }));

    const steps = ['rule vote: true', 'S1 wins', 'S1 commits x=1 with S2, S3, S4', 'S1 crashes', 'S5 wins'];
    const commit = readTable(afterScript('servers: 5', ...steps));
    expect(commit.meanings).toContainEqual(expect.objectContaining({ kind: 'uncountedCopy' }));
  });

  it('stays through the line that tells of it, and an entry needs none if every server votes', () => {
    const election = ['servers: 3', 'S1 becomes leader with S2'];
    expect(readTable(afterScript(...election)).spoken).toEqual([
      'S1, term 1, votes: 2 of 3, elected; S1: counted; S2: counted; S3: not counted',
    ]);
    expect(readTable(afterScript(...election, 'S1 appends x=1')).tallies).toEqual([]);
  });

  it('has a column for each half of a joint configuration', async () => {
    const { tallies, texts } = readTable(await atStop('joint-consensus', 3));
    expect(tallies).toEqual(['entry 2 / stored by / 3 of 3 old / 1 of 3 new / enough / needs 2']);
    expect(texts).toContain('old+new');
  });

  it('shows only the voters while a question is open', async () => {
    const joint = readTable({ ...(await atStop('joint-consensus', 3)), hidden: HIDDEN_BY_QUESTION });
    expect(joint.seats.flat()).toEqual(Array(6).fill('hidden'));
    expect(joint.spoken.join()).not.toMatch(/\d of|counted|enough|needs/);
    expect(readTable({ ...(await atStop('old-term-trap', 7)), hidden: HIDDEN_BY_QUESTION }).tallies).toEqual([]);
  });

  it('takes the place of its entry’s count, and of the heading of a line without counts', () => {
    const steps = ['servers: 3', 'S1 wins', 'S1 commits x=1 with S2', 'S1 crashes', 'S3 tries to win'];
    const { texts, tallies } = readTable(afterScript(...steps));
    expect(tallies[0]).toContain(en.table.storedBy);
    expect(texts.filter((text) => text === en.table.storedBy)).toHaveLength(1);
  });

  it('gives a lock the count among the voters that have committed the entry', async () => {
    expect(readTable(await atStop('direct-switch/off', 3)).counts[1]).toContain('3 of 5, committed');
    expect(readTable(await atStop('rival-changes', 8)).counts[1]).toContain('2 of 3, committed');
  });

  it('gives both halves in the table of verdicts', () => {
    const change = ['servers: A B C', 'A becomes leader', 'A changes the members to A D E'];
    const copies = ['A replicates to B, C, E, reply lost', 'A appends x=1', 'A replicates to D, reply lost'];
    expect(readTable(afterScript(...change, ...copies, 'who can win?')).texts).toContain('No, 2 of 3 old, 1 of 3 new');
  });

  it('has the same size in every frame of a recording', async () => {
    const last = await atStop('direct-switch', 5);
    const widths = [0, 20, 40, 60, last.step].map(
      (step) => FIGURE_BUILDERS.logs({ ...last, step, recording: { last, longest: last } }).width,
    );
    expect(new Set(widths).size).toBe(1);
  });
});

describe('a pair', () => {
  it.each([
    ['split-vote', 3, 2, 'Every running voter has voted'],
    ['one-vote-per-term', 8, 1, 'S2 voted for S1, and refused S3'],
    ['up-to-date-log', 3, 2, 'S2 and S3 have y=8, and refuse'],
    ['deposed-leader-commits', 5, 1, 'S2 is in both majorities'],
    ['old-term-trap', 7, 2, 'S5 lacks v=x, and would still win'],
    ['ask-before-reading', 3, 2, 'S2 and S3 have elected a newer leader'],
  ])('connectors the shared seats without red in %s, stop %i', async (scene, stop, connectors, line) => {
    expect(readTable(await atStop(scene, stop))).toMatchObject({ connectors, line, redSeats: 0, redTexts: [] });
  });

  it('blames the server that has lost its disk', async () => {
    const line = 'S2 lost v=x, and then voted for S3';
    expect(readTable(await atStop('lost-disk/off', 2))).toMatchObject({ line, connectors: 1, redSeats: 1 });
  });

  it('blames no server if none is shared', async () => {
    const table = readTable(await atStop('rival-changes', 8));
    expect(table).toMatchObject({ line: en.tallies.pairs.noneShared, connectors: 0, redSeats: 0 });
    expect(table.texts).toEqual(expect.arrayContaining(['+S5', '−S1']));
  });

  it('blames the commit and no seat in Figure 8', async () => {
    expect(readTable(await atStop('old-term-trap/off', 9))).toMatchObject({ redSeats: 0, redTexts: ['committed'] });
  });

  it('says how the proof has broken in each demonstration of two leaders or a lost write', async () => {
    const harmful = DEMONSTRATIONS.filter(({ symptom }) => symptom === 'two-leaders' || symptom === 'lost-write');
    const reports = harmful.map(({ rule, script, scenario }) => {
      const { tallies, line, redSeats } = readTable(script === null ? getMoment(scenario) : afterScript(script));
      return line === ''
        ? `${rule}: no pair\n`
        : `${rule}: ${line} (red seats: ${redSeats})\n  ${tallies.join('\n  ')}\n`;
    });
    await expect(reports.join('')).toMatchFileSnapshot('testdata/broken-proofs.txt');
  });
});

it('counts every holder that the line below a pair names', () => {
  const { tallies, line } = readTable(
    afterScript(
      'servers: A B C D E',
      'A wins',
      'A commits k=2 with B, C',
      'A replicates to D',
      'E tries to become leader',
    ),
  );
  expect(line).toMatch(/^4 servers have k=2/);
  expect(tallies[0]).toContain('4 of 5');
});

it('connects only the shared voter that the stop is about', async () => {
  expect(readTable(await atStop('shared-voter', 3))).toMatchObject({
    connectors: 1,
    line: 'S3 voted for S1, and refused S5',
  });
});
