import { describe, expect, it } from 'vitest';
import { buildScenarioHash } from '#package/cli/page.ts';
import { appendLinkScreen, encodeListLink, encodeRunLink } from '#scenario/links/link.ts';
import { createScenarioPatch, type LinkScreen } from '#scenario/links/link-screen.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { consecutive } from '../../text-patterns.ts';
import { runCliInMemory as cli } from './memory-io.ts';

/** Every part of a command line, link or file is used, or the user is told that it is not. */

const three: Scenario = { raftlight: 1, servers: 3 };
const withScreen = async (screen: LinkScreen) =>
  appendLinkScreen(await buildScenarioHash(three), screen, deflateCompression);

describe('the moment of a link', () => {
  const link = '#/run?servers=3&do=crash-S2@8s&at=9s';

  it('is reached by run', async () => {
    expect((await cli(['run', link, '--state'])).output).toContain('S2 down');
  });

  it('gives way to --until, with a note', async () => {
    const { output, errors } = await cli(['run', link, '--until', '1s']);
    expect(errors).toBe('note: not used from this link: its moment\n');
    expect(output).toContain('NOT REACHED the run does not reach actions[0]');
  });

  it('is the start, if the link says so', async () => {
    expect(JSON.parse((await cli(['why', '#/run?servers=3&event=0', '--json'])).output)).toMatchObject({ step: 0 });
  });

  it('gives a warning if the scene has no such stop, and an error with --strict', async () => {
    const line = ['why', '#/scene/split-vote?stop=40'];
    expect((await cli(line)).errors).toMatch(/^warning: The run does not reach stop 40/);
    expect(await cli([...line, '--strict'])).toMatchObject({ exit: 2, output: '' });
  });

  it('gives a warning if the state there is not the one that the link records', async () => {
    const position = { step: 5, offsetUs: 0 };
    const made = { scenario: three, position, fingerprint: '0'.repeat(16), branch: null, view: {} };
    const { errors } = await cli(['why', await encodeRunLink(made, deflateCompression)]);
    expect(errors).toMatch(consecutive(/^warning: .*/, en.links.differs.unknown(5)));
  });
});

describe('a link to a comparison', () => {
  const patch = createScenarioPatch(three, { ...three, servers: 4 });
  const beside = { patch, names: ['three', 'four'] as [string, string], step: 0, fingerprint: '' };

  it.each([
    [true, 4, '"four", is used, and "three" is not'],
    [false, 3, '"three", is used, and "four" is not'],
  ])('plays the current run, if the second is current: %s', async (isCurrent, servers, note) => {
    const { output, errors } = await cli(['run', await withScreen({ beside: { ...beside, isCurrent } }), '--json']);
    expect((JSON.parse(output) as { servers: unknown[] }).servers).toHaveLength(servers);
    expect(errors).toContain(note);
  });

  it('gives a warning if its end is damaged', async () => {
    const link = await withScreen({ beside: { ...beside, isCurrent: true } });
    expect((await cli(['run', link.slice(0, -5)])).errors).toMatch(consecutive(/^warning: .*/, en.links.badScreen));
  });
});

describe('the other parts of a link', () => {
  it.each([
    [{ kind: 'winners' }, 'S1, S2 and S3'],
    [
      { kind: 'lose', index: 1, term: 1 },
      fillTemplate(en.whyAnswers.fate.verdicts.lost, {
        entry: fillTemplate(en.whyAnswers.fate.unnamed, { index: 1, term: 1 }),
      }),
    ],
  ] as const)('why answers its question %o', async (whyNot, answer) => {
    expect((await cli(['why', await withScreen({ whyNot })])).output).toContain(answer);
  });

  it('why answers its open question', async () => {
    const link = await withScreen({ whyNot: { kind: 'lead', server: 3 } });
    expect((await cli(['why', link])).output).toBe((await cli(['why', link, '--about', 'S3'])).output);
  });

  it('are named where a verb has no use for them', async () => {
    const { errors, exit } = await cli(['run', '#/scene/split-vote?t=dark&p=logs&list=path', '--strict']);
    expect(errors).toBe('note: not used from this link: its playlist, its theme, its page layout\n');
    expect(exit).toBe(0);
  });

  it('are escaped in an error about a playlist', async () => {
    const list = [{ id: '\x1b[2J', variant: null }];
    const link = await encodeListLink({ list, index: 0, position: null, view: {} }, deflateCompression);
    expect((await cli(['run', link])).errors).toContain('“\\u001b[2J” is not in the library');
  });
});

describe('FILE', () => {
  it.each(['127.0.0.1:4175/', 'example.org/raft/', 'raftlight.html'])(
    'may be a link that begins with %s',
    async (address) => {
      const { output } = await cli(['run', `${address}#/scene/split-vote`]);
      expect(output).toBe((await cli('run scene:split-vote')).output);
    },
  );

  it('may be in a folder whose name ends in #', async () => {
    expect((await cli('run C#/run/a.json', { 'C#/run/a.json': {} })).exit).toBe(0);
  });

  it.each([
    ['{ "raftlightPlaylist": 1, "scenes": ["lease", "split-vote"] }', 'this is a playlist'],
    ['https://example.org/#/scene/lease\n', 'this file contains a link'],
  ])('is recognised if it holds %s', async (text, expected) => {
    const { exit, errors } = await cli('run a', { a: text });
    expect([exit, errors]).toEqual([2, expect.stringContaining(expected)]);
  });
});

it.each([
  ['run a.json --until 1s --until 2s', '--until 1s is not used, because --until is given again'],
  ['check late.json --seeds 1', 'actions after 3000.000 ms are not played with every seed'],
])('%s notes what has no effect', async (line, note) => {
  const files = { 'a.json': {}, 'late.json': { actions: [{ at: 60_000, do: 'crash', server: 'S1' }] } };
  const { exit, errors } = await cli(line, files);
  expect([exit, errors]).toEqual([0, expect.stringContaining(`note: ${note}`)]);
});

it('run names the actions that never happen', async () => {
  const actions = [
    { at: 10, do: 'cut', from: 'S1', to: 'S2', both: true },
    { when: { type: 'RoleChanged', to: 'leader', nth: 900 }, do: 'crash', server: 'S1' },
  ];
  const { output } = await cli('run a.json --json', { 'a.json': { actions } });
  expect(JSON.parse(output)).toMatchObject({ unreachedActions: [1] });
});

describe('a member of a scenario that has no effect', () => {
  const lesson = { lesson: { protocol: 'bully' }, clients: 0 };

  it.each([
    ['broken', { ...lesson, broken: ['voteTwice'] }],
    ['raft', { ...lesson, raft: { heartbeatMs: 20 } }],
    [
      'servers[1]',
      {
        ...lesson,
        servers: [
          { id: 'S1', state: { down: true } },
          { id: 'S2', state: { currentTerm: 2 } },
        ],
      },
    ],
    ['actions[0]', { ...lesson, actions: [{ at: 1, do: 'edit', server: 'S1', currentTerm: 2 }] }],
    ['actions[0]', { actions: [{ at: 1, do: 'setLink', from: 'S1', to: 'S2' }] }],
  ])('gets a note: %s', async (path, scenario) => {
    const { errors, exit } = await cli('run a --steps 0 --strict', { a: scenario });
    expect([exit, errors.trimEnd().split('\n')]).toEqual([0, [expect.stringContaining(`: ${path}: `)]]);
  });
});

it.each([
  ['#/scene/split-vote?s=3&stop=1', 's=3'],
  ['#/scene/lease?name=split-vote', 'lease'],
])('%s says which of two parts is left out', async (link, part) => {
  expect((await cli(['run', link, '--steps', '1'])).errors).toContain(
    fillTemplate(en.links.leftOut, { written: part }),
  );
});

it('notes a switch whose feature is off, unless an action turns that on', async () => {
  const raft = { maxInFlight: 2 };
  expect((await cli('run a.json', { 'a.json': { raft } })).errors).toContain(
    'this is not used, because raft.pipelining is off',
  );
  const actions = [{ at: 1, do: 'setSwitches', server: 'S1', pipelining: true }];
  expect((await cli('run a.json', { 'a.json': { raft, actions } })).errors).toBe('');
});

it('notes an offset without the event that it counts from', async () => {
  expect((await cli('run #/scene/first-election?u=500')).errors).toContain('it is relative to an event');
  expect((await cli('run #/scene/first-election?s=3&u=500')).errors).toBe('');
});

describe('input that is a note, and no error with --strict', () => {
  const idle = fillTemplate(en.links.idleBrokenRule, { rule: 'preVotesCount', setting: 'preVote' });

  it.each([
    ['a.json', { broken: ['preVotesCount'] }, `note: a.json: ${idle}`],
    ['#/run?servers=3&break=preVotesCount', {}, `note: ${idle}`],
    ['a.json', { raft: { sessionLimit: 2 } }, 'raft.sessions is off'],
    [
      'a.json',
      { view: { panels: ['ring'] } },
      `note: a.json: ${fillTemplate(en.links.unknownPanel, { name: 'ring' })}`,
    ],
    [
      '#/scene/split-vote?p=logs,spacetim',
      {},
      `${fillTemplate(en.links.unknownPanel, { name: 'spacetim' })} ${fillTemplate(en.links.meant, { meant: 'spacetime' })}`,
    ],
  ])('%s %j', async (source, scenario, note) => {
    const { exit, errors } = await cli(['run', source, '--until', '1s', '--strict'], { 'a.json': scenario });
    expect([exit, errors]).toEqual([0, expect.stringContaining(note)]);
  });
});

it.each(['#/scene/split-vote?s=3&stop=1', '#/scene/lease?name=split-vote', '#/scene/split-vote?u=500'])(
  '%s passes --strict with a note',
  async (link) => {
    expect(await cli(['run', link, '--strict'])).toMatchObject({
      exit: 0,
      errors: expect.stringMatching(/^note: /) as string,
    });
  },
);

it('fails --strict for a rule that does not compute what it says', async () => {
  expect((await cli('run a --strict', { a: { rules: { win: 'votes / servers > 0.5' } } })).exit).toBe(2);
});
