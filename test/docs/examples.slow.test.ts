import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseScenario } from '#scenario/parse.ts';
import PACKAGE from '../../package.json' with { type: 'json' };
import { editCode, RAFT_CODE } from '../languages/code/programs.ts';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import { listManualPages } from '../project-files.ts';
import { splitArguments } from '../split-arguments.ts';
import { listCodeBlocks, listShellLines } from './code-blocks.ts';

/**
 * Runs every script, scenario and command line in the manual's code blocks, in a folder that contains only the files
 * given on the same page. Example programs and pages are tested with the installed package
 * (scripts/more/installed-package.ts).
 */

const PAGES = ['README.md', ...listManualPages()];

/** Stand-ins for the reader's own logs in the manual's examples. */
const LOGS = 'plugins/diagnose/test/logs/hashicorp-cluster';

const COMMAND = /^(?:\$ )?(?:(?:npx )?raftlight|npm run --silent sim --) (.*)$/;

const TARBALL = `raftlight-${PACKAGE.version}.tgz`;

/** The commands that this file cannot run, each with the reason. */
const NOT_RUN_HERE: Readonly<Record<string, string>> = {
  'npm ci': 'It reinstalls the dependencies of the running tests.',
  'npm start': 'It serves until it is stopped.',
  'npm test': 'It runs this file.',
  'npm run more -- tarball': 'It needs a full build. `npm run test:package` packs a tarball.',
  [`npm install path/to/${TARBALL}`]: 'The path is a placeholder. `npm run test:package` installs a tarball.',
  'npm install --allow-git=root git+https://example.org/raftlight.git':
    'The URL is a placeholder. `npm run test:package` installs from a local repository.',
  'RAFTLIGHT_URL=https://example.org/raftlight/ npm run build': 'It overwrites the build that the browser tests use.',
  "RAFTLIGHT_PASSWORD='at least twelve characters' npx raftlight class --host 127.0.0.1 --no-open":
    'It serves until it is stopped. The tests of the class plugin start their own server.',
  'RAFT_TRACE=my.jsonl go test -count=1 -run TestBackup': "It needs the reader's own Raft.",
  'raftlight logs my.jsonl': "It needs the reader's own Raft.",
};

/** Returns the commands in a code block, each with the output that the manual shows for it. */
function listCommands(text: string) {
  const hasOutput = text.startsWith('$ ');
  return text.split(hasOutput ? /^(?=\$ )/m : /(?<=\n)/).flatMap((part) => {
    const [first = '', ...printed] = part.trimEnd().split('\n');
    const [, line] = COMMAND.exec(first) ?? [];
    return line === undefined || Object.hasOwn(NOT_RUN_HERE, first) ? [] : [{ line, printed: printed.join('\n') }];
  });
}

/** Converts the expected output to a pattern, in which `...` matches whatever the manual omits. */
function outputPattern(printed: string): RegExp {
  const parts = printed.split(/\n?\.\.\.\n?/).map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  return new RegExp(printed === '' ? '.' : `^${parts.join('[\\s\\S]*')}\\n?$`);
}

function listFiles(page: string): Record<string, string> {
  const blocks = listCodeBlocks(page).filter(({ file }) => file !== '');
  return Object.fromEntries(blocks.map(({ file, text }) => [file, text]));
}

const examples = PAGES.flatMap((page) => {
  const blocks = listCodeBlocks(page);
  const files = listFiles(page);
  const typed = blocks.filter(({ language, text }) => language === 'sh' || text.startsWith('$ '));
  return typed.flatMap(({ text }) => listCommands(text)).map((command) => ({ page, files, ...command }));
});

/** The commands in running text that this file cannot run, each with the reason. */
const NOT_RUN_FROM_TEXT: Readonly<Record<string, string>> = {
  'VERB --help': 'VERB is a placeholder.',
  'check CLASS --step 5': 'CLASS is a placeholder.',
  'VERB FILE': 'VERB is a placeholder.',
  'run bug:NAME': 'NAME is a placeholder.',
  'experiment figure:9.5 --runs 10000': 'It takes minutes.',
  'logs --format lab.json out.log': "It needs the reader's own logs.",
};

/** The commands with arguments in running text. A verb alone only names its command. */
const commandsInText = PAGES.flatMap((page) => {
  const prose = readFileSync(page, 'utf8').replace(/^```[\s\S]*?^```/gm, '');
  const found = prose.matchAll(/`(?:(?:npx )?raftlight|npm run sim --) (\w+ [^`]+)`/g);
  return [...found].map(([, line = '']) => ({ page, line }));
});

describe('the examples in the manual behave as documented', () => {
  it.each(examples)('$page: raftlight $line', async ({ files, line, printed }) => {
    const logs = line.match(/server-\d\.log/g) ?? [];
    const given = Object.fromEntries(logs.map((name) => [name, readFileSync(`${LOGS}/${name}`, 'utf8')]));
    const { exit, output, errors } = await runCliInMemory(splitArguments(line), { ...given, ...files });
    // The search exits with code 3 when it finds a run, and a script with 7 when a line is refused.
    const usualExit = printed.includes(' ✗ ') ? 7 : 0;
    expect({ exit, errors }).toEqual({ exit: line.startsWith('search') ? 3 : usualExit, errors: '' });
    expect(output).toMatch(outputPattern(printed));
  });

  it.each(commandsInText.filter(({ line }) => !Object.hasOwn(NOT_RUN_FROM_TEXT, line)))(
    '$page, in its text: raftlight $line',
    async ({ page, line }) => {
      // A search ends soonest if it finds something.
      const code = line.startsWith('search') ? editCode({ 'vote.record': null }) : RAFT_CODE;
      const files = {
        ...listFiles(page),
        FILE: line.includes('--code FILE') ? code : '{ "raftlight": 1, "servers": 3 }',
      };
      const { exit, errors } = await runCliInMemory(splitArguments(line), files);
      expect(exit, errors).toBe(line.startsWith('search') ? 3 : 0);
    },
  );

  it('npm run more lists the rare commands', () => {
    expect(execSync('npm run more', { encoding: 'utf8' })).toContain('manual-pictures');
  });

  it('every other command has a reason why it is not run', () => {
    const others = PAGES.flatMap(listCodeBlocks)
      .flatMap(listShellLines)
      .filter((line) => !COMMAND.test(line));
    expect(others.length).toBeGreaterThan(0);
    expect(others.filter((line) => !Object.hasOwn(NOT_RUN_HERE, line))).toEqual([]);
  });

  it('every script plays to its last line', async () => {
    const scripts = PAGES.flatMap(listCodeBlocks).filter(({ file }) => file.endsWith('.raft'));
    expect(scripts.length).toBeGreaterThan(1);
    for (const { file, text } of scripts) {
      const { output, errors } = await runCliInMemory(['run', file, '--json'], { [file]: text });
      expect(errors, text).toBe('');
      const { script } = JSON.parse(output) as { readonly script: readonly { readonly line: number }[] };
      // Starting logs alone have no line to play.
      if (script.length > 0) expect(script.at(-1)?.line, text).toBe(text.trimEnd().split('\n').length);
    }
  });

  it("the tutorial's election succeeds for B", async () => {
    const script = listCodeBlocks('docs/getting-started/tutorial.md').find(({ file }) => file === 'takeover.raft');
    const changed = script?.text.replace('C becomes leader', 'B becomes leader');
    const { output } = await runCliInMemory('run takeover.raft', { 'takeover.raft': changed });
    expect(output).toMatch(/B becomes leader +✓/);
  });

  it('every scenario in it parses and runs', async () => {
    const scenarios = PAGES.flatMap(listCodeBlocks).filter(({ text }) => /^\{\s*"raftlight"/.test(text));
    expect(scenarios.length).toBeGreaterThan(1);
    for (const { text } of scenarios) {
      expect(parseScenario(text), text).toMatchObject({ ok: true });
      const { output } = await runCliInMemory('run example.json', { 'example.json': text });
      expect(output, text).toContain('stateHash');
    }
  });
});
