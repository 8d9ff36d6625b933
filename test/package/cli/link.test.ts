import { expect, it } from 'vitest';
import { FEATURE_CLI_COMMANDS } from '#features/commands.ts';
import { launchPage } from '#package/cli/launch-page.ts';
import { buildScenarioHash } from '#package/cli/page.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { patternOf } from '../../text-patterns.ts';
import { runCliInMemory } from './memory-io.ts';

async function cli(...args: Parameters<typeof runCliInMemory>) {
  const { exit, output, errors } = await runCliInMemory(...args);
  return { code: exit, out: output, err: errors };
}

const scenario: Scenario = { raftlight: 1, servers: 3, actions: [{ at: 400, do: 'crash', server: 'S2' }] };
const files = { 'a.json': JSON.stringify(scenario) };

it.each(['', 'https://example.org/raft/?x=1', 'file:///raftlight.html'])(
  'runs a link that begins with "%s" like its file',
  async (address) => {
    const link = address + (await buildScenarioHash(scenario));
    expect(await cli(['run', link, '--state'])).toEqual(await cli(['run', 'a.json', '--state'], files));
  },
);

it('runs scene links and handwritten links', async () => {
  expect(await cli(['run', '#/scene/figure-8/off'])).toEqual(await cli(['run', 'scene:figure-8/off']));
  expect(await cli(['run', '#/run?servers=3&seed=1&do=crash-S2@400ms'])).toEqual(await cli(['run', 'a.json'], files));
});

it('asks why at the moment of the link, unless --at names another', async () => {
  const link = '#/run?servers=3&do=crash-S1@1s,crash-S2@1s,restart-S1@3s&at=2s';
  expect((await cli(['why', link])).out).toMatch(patternOf(en.leadership.causes.tooFewRun));
  expect((await cli(['why', link, '--at', '5s'])).out).toMatch(patternOf(en.leadership.leaders.followed));
  expect(JSON.parse((await cli(['why', '#/scene/first-election?s=7', '--json'])).out)).toMatchObject({ step: 7 });
});

it('says what is wrong with a link', async () => {
  const hash = await buildScenarioHash(scenario);
  const outcomeOf = async (link: string) => {
    const { code, err } = await cli(['run', link]);
    return `${code} ${err}`;
  };
  expect(await outcomeOf(hash.slice(0, -12))).toMatch(/^2 .*missing/);
  expect(await outcomeOf('https://example.org/')).toMatch(/^2 .*"#"/);
  expect(await outcomeOf('#/run?sevrers=3')).toMatch(/^0 warning/);
  expect(await cli(['run', '#/run?sevrers=3', '--strict'])).toMatchObject({ code: 2, out: '' });
});

it('keeps a link as text in the page that opens it', () => {
  expect(launchPage('#/run?servers=3&x=</script><b>').match(/<\/script>/g)).toHaveLength(1);
});

it.each(['run', ...FEATURE_CLI_COMMANDS.map(({ name }) => name)])('prints only the help of %s', async (verb) => {
  const { out } = await cli([verb, '--help']);
  expect(out.match(/^raftlight \w+/gm)).toEqual([`raftlight ${verb}`]);
});

it('marks a run as not Raft if a decision was forced against its rule, and only then', async () => {
  const runWith = (answer: boolean) => {
    const actions = [{ when: { type: 'MessageSent' }, do: 'decide', message: 'S1>S2#1', answer }];
    return cli(['run', 'a.json'], {
      'a.json': JSON.stringify({ raftlight: 1, servers: 3, timers: { scriptMs: { S1: [10] } }, actions }),
    });
  };
  expect((await runWith(false)).out).toMatch(/^NOT RAFT: event \d+, .*S2/m);
  expect((await runWith(true)).out).not.toMatch(/NOT /);
});
