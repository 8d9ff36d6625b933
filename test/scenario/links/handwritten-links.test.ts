import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatActionsShorthand, parseActionShorthand } from '#scenario/links/action-shorthand.ts';
import { type HandwrittenLink, parseHandwrittenLink } from '#scenario/links/handwritten-link.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';

function read(hash: string): HandwrittenLink {
  const link = parseHandwrittenLink(hash);
  if (link?.ok !== true) throw new Error(`${hash} is not read as written by hand`);
  return link.value;
}

describe('a hand-written link', () => {
  it.each<[string, object]>([
    [
      '#/run?servers=5&seed=7&break=commitOldTerm&at=2s',
      { opens: { servers: 5, seed: 7, broken: ['commitOldTerm'] }, moment: { atMs: 2000 } },
    ],
    ['#/RUN?AT=1,5S&Break=commit-old-term&SERVERS=3', { opens: { servers: 3 }, moment: { atMs: 1500 } }],
    ['#run/?seed=3&amp;servers=3).', { opens: { servers: 3, seed: 3 } }],
    ['#/run?break=voteTwice&break=longerLogWins', { opens: { broken: ['voteTwice', 'longerLogWins'] } }],
    ['#/run?preVote=off&preset=etcd', { opens: { raft: { checkQuorum: true } } }],
    ['#/run?prevote&reads=LEASE', { opens: { raft: { preVote: true, reads: 'lease' } } }],
    [
      '#/run?timeout=1-2s&heartbeat=100ms&latency=5ms&loss=10%',
      { opens: { raft: { electionTimeoutMs: [1000, 2000], heartbeatMs: 100 }, network: { lossPercent: 10 } } },
    ],
    [
      '#/run?do=set-x-5,Crash%20leader,restart-s1@2s&utm_source=forum',
      {
        opens: {
          actions: [
            { at: 500, do: 'submit', command: 'set x 5', server: 'leader' },
            { at: 1000, do: 'crash', server: 'leader' },
            { at: 2000, do: 'restart', server: 'S1' },
          ],
        },
      },
    ],
    ['#/run?servers=3&do=cut-off-S2@1s', { opens: { actions: [{ groups: [['S2'], ['S1', 'S3']] }] } }],
    ['#/run?seed=2&mode=Embed&lang=zh&theme=dark', { view: { mode: 'embed', language: 'zh', theme: 'dark' } }],
    ['#/scene/Split-Vote', { opens: { scene: 'split-vote' }, moment: null }],
    ['#/scene/old-term-trap/off?stop=2', { opens: { scene: 'old-term-trap', variant: 'off' }, moment: { stop: 2 } }],
    ['#/scene?at=300ms&name=split_vote', { opens: { scene: 'split-vote' }, moment: { atMs: 300 } }],
    ['#/task/Two-Leaders?do=freeze-S1', { request: { kind: 'task', name: 'two-leaders', acts: 'freeze-S1' } }],
    ['#/search?break=voteTwice', { request: { kind: 'search', find: '', hasCluster: false } }],
    [
      '#/search?find=leader(S2)&&S2.currentTerm==3&servers=3',
      { opens: { servers: 3 }, request: { find: 'leader(S2)&&S2.currentTerm==3', hasCluster: true } },
    ],
  ])('%s opens the intended run', (hash, meant) => {
    expect(read(hash)).toMatchObject({ ...meant, slips: [] });
  });

  it.each([
    ['#/run?seed=7&sever=3', '“sever=3”', fillTemplate(en.links.meant, { meant: 'servers' })],
    [
      '#/run?seed=7&break=comitOldTerm',
      '“break=comitOldTerm”',
      fillTemplate(en.links.meant, { meant: 'commitOldTerm' }),
    ],
    ['#/run?seed=7&at=2', '“at=2”', en.links.slips.time],
    ['#/run?seed=7&timeout=300-150ms', '“timeout=300-150ms”', '“timeout=150-300ms”'],
    ['#/run?seed=7&latency=1s-20ms', '“latency=1s-20ms”', '“latency=20-1000ms”'],
    ['#/run?seed=7&servers=12', '“servers=12”', 'from 1 to 9'],
    ['#/run?seed=7&do=crash-S7@1s', '“crash-S7@1s”', 'there is no server S7'],
    ['#/run?seed=7&do=crahs-S1@1s', '“crahs-S1@1s”', en.links.slips.act],
    ['#/run?seed=7&do=reconnect@900ms', '“reconnect@900ms”', 'restore-all'],
    ['#/run?seed=7&do=Restore-network', '“Restore-network”', 'restore-all'],
    ['#/run?seed=7&do=pause-S2@1s', '“pause-S2@1s”', fillTemplate(en.links.meant, { meant: 'freeze' })],
    ['#/run?seed=7&seed=8', '“seed=8”', en.links.slips.twice],
    ['#/run?seed=7&colour=red', '“colour=red”', 'servers, clients, seed'],
  ])('%s opens the valid part, and reports what it did not understand', (hash, part, wayOut) => {
    const { opens, slips } = read(hash);
    expect(opens).toMatchObject({ seed: 7, servers: 5 });
    expect(slips).toHaveLength(1);
    expect(describeLinkMistakes(slips, en)).toContain(part);
    expect(describeLinkMistakes(slips, en)).toContain(wayOut);
  });

  it('is not confused with a link that the page generated', () => {
    const made = ['#/scene/split-vote', '#/scene/split-vote?s=3&l=zh-Hans&m=embed', '#/run/v1.abc.01234567', '#/'];
    expect(made.map(parseHandwrittenLink)).toEqual(made.map(() => null));
  });

  it('is fully parsed in every example of the manual', () => {
    const [handwritten = ''] = readFileSync('docs/reference/links.md', 'utf8').split('## Links that the page makes');
    // The other routes are pages without a run, which the page itself reads.
    const examples = [...handwritten.matchAll(/`(#\/(?:run|scene|task|search)[/?][^`]+)`/g)];
    expect(examples.length).toBeGreaterThan(5);
    for (const [, hash = ''] of examples) expect(read(hash).slips, hash).toEqual([]);
  });

  it('yields a result for any input', async () => {
    const name = fc.constantFrom('servers', 'do', 'at', 'break', 'timeout', 'reads', 'stop', 'constructor', 'p', '');
    const word = fc.constantFrom(
      'crash',
      'set',
      'partition',
      'S1',
      'leader',
      '-',
      '@',
      '1',
      's',
      'e',
      ',',
      '/',
      '%',
      'constructor',
    );
    const part = fc.tuple(name, fc.array(word, { maxLength: 7 })).map(([key, words]) => `${key}=${words.join('')}`);
    const kind = fc.constantFrom('run', 'search', 'task/x', 'scene/split-vote');
    const answers = fc.property(kind, fc.array(part, { maxLength: 4 }), (start, parts) => {
      const link = parseHandwrittenLink(`#/${start}?${parts.join('&')}`);
      if (link?.ok === true) expect(describeLinkMistakes(link.value.slips, en)).not.toMatch(/undefined|NaN/);
    });
    await fc.assert(answers, { seed: 1, numRuns: 300 });
  });
});

it('takes the names of the buttons Partition and Heal', () => {
  const { opens, slips } = read('#/run?do=partition-S1-S2@600ms,heal@1s');
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ];
  expect(opens).toMatchObject({
    actions: [
      { at: 600, do: 'partition', groups },
      { at: 1000, do: 'healAll' },
    ],
  });
  expect(slips).toEqual([]);
});

it('formats every action as it is parsed', () => {
  const acts = [
    'crash-S1@0ms,restart-S1@e12,freeze-leader@1.5ms,resume-S2@3ms,time-out-S3@4ms,heartbeat-S1@4ms',
    'cut-off-S1-S2@1ms,partition-S1/S2/S3-S4-S5@2ms,cut-S1-S2@3ms,cut-S3-to-S4@3ms,restore-S1-S2@4ms,restore-all@5ms',
    'set-x-5@1ms,get-x-at-S2-by-C2@2ms,add-y-1-at-any@3ms,drop-S1-C1-2@e7,hold-S1-S2-5.1@9ms',
    'shorten-S1-S2-5-to-0@9ms,shorten-S1-S3-2.1-to-12@e8',
    'snapshot-S2@10ms,add-server-S4@11ms,remove-server-S3-at-S1@e9,add-server-5@12ms',
  ].join(',');
  const actions = acts.split(',').map((act) => parseActionShorthand(act, 5));
  expect(
    formatActionsShorthand(
      actions.flatMap((parsed) => (parsed.ok ? parsed.value : [])),
      5,
    ),
  ).toBe(acts);
  expect(formatActionsShorthand([{ at: 1, do: 'submit', client: 'C1', command: 'set x -5' }], 5)).toBeNull();
});

describe('a hand-written link that went through chat or mail', () => {
  const LINKS = [
    '#/run?servers=4&seed=12&do=set-y-2@1s,crash-leader@1.5s&at=3s',
    '#/run?break=voteTwice&do=crash-S1@200ms',
    '#/scene/old-term-trap/off?stop=2',
    '#/task/two-leaders',
    '#/search?servers=3&find=leader(S2)||leader(S3)',
  ];
  const quotedPrintable = (link: string) => link.replaceAll('=', '=3D');
  const CHANGES: Record<string, (link: string) => string> = {
    'a Chinese comma and text': (link) => `${link}，你试试。`,
    'a Chinese bracket, as a browser encodes it': (link) => link + encodeURI('）里有说明'),
    'Chinese text after a digit or letter': (link) => link.replace(/\w$/, '$&这个'),
    'a Slack label': (link) => `${link}|this run>`,
    'a Slack label that repeats the link': (link) => `${link}%7Chttps://example.org/${link}%3E`,
    'Markdown escapes': (link) => link.replace(/[&@()-]/g, '\\$&'),
    'quoted-printable': quotedPrintable,
    'quoted-printable with a stripped soft line break': (link) => quotedPrintable(link).replace(/3D\w/, '$&='),
    'an encoded first slash': (link) => link.replace('#/', '#%2F'),
    'percent-encoding throughout': (link) => `#${encodeURIComponent(link.slice(1))}`,
    'tracking parameters': (link) =>
      `${link}${link.includes('?') ? '&' : '?'}utm_campaign=a%26b&igshid=1&mkt_tok=x&_hsenc=p2&si=7&from=groupmessage`,
    'the next sentence': (link) => (link.includes('find=') ? link : `${link}). Then press play`),
  };

  it.each(Object.entries(CHANGES))('opens like the clean one with %s', (_, change) => {
    for (const link of LINKS) expect(read(change(link)), change(link)).toEqual({ ...read(link), slips: [] });
  });

  it('is not silently truncated when it continues after Chinese punctuation', () => {
    expect(read('#/run?do=crash-S1@1s，crash-S2@2s&at=3s')).toMatchObject({ moment: { atMs: 3000 }, slips: [{}] });
  });
});
