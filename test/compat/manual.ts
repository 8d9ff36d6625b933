import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { splitArguments } from '../split-arguments.ts';
import { manualBlocks, releaseFolder, runNode } from './releases.ts';

/** What a release's manual tells people to type or write, and what came of it in that release. */
export interface ManualRecord {
  /** The scenarios and scripts that the manual shows, by file name. */
  readonly inputs: Record<string, string>;
  readonly commands: readonly CommandOutcome[];
  /** The project's files after all commands. */
  readonly files: readonly string[];
  readonly flags: readonly string[];
  readonly programs: readonly { readonly text: string; readonly stdout: string }[];
  readonly exports: readonly string[];
  readonly pages: readonly string[];
  readonly npmScripts: readonly string[];
}

interface CommandOutcome {
  readonly args: readonly string[];
  readonly status: number | null;
  readonly members: readonly string[];
  readonly stateHash: string | null;
}

interface Manifest {
  readonly scripts: Record<string, string>;
  readonly exports: Record<string, unknown>;
}

export const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;

const crash = (server: string) => ({ at: 1000, do: 'crash', server });
/** The files that the manuals assume their readers have. */
const SCENARIOS = {
  'cluster.json': { raftlight: 1, servers: 5 },
  'outage.json': { raftlight: 1, servers: 5, actions: ['S1', 'S2', 'S3'].map(crash) },
};

/** A user's project, in which the version in `packageFolder` is installed. */
export function createProject(folder: string, packageFolder: string, inputs: ManualRecord['inputs'] = {}): string {
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(packageFolder, join(folder, 'node_modules/raftlight'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const [file, text] of Object.entries(inputs)) writeFileSync(join(folder, file), text);
  for (const [file, scenario] of Object.entries(SCENARIOS)) writeFileSync(join(folder, file), JSON.stringify(scenario));
  cpSync('plugins/diagnose/test/logs/hashicorp-cluster', folder, { recursive: true });
  return folder;
}

export const raftlight = (project: string, ...args: string[]) =>
  runNode(project, 'node_modules/raftlight/lib/raftlight.js', ...args);

/** Makes commands that play thousands of runs quick, by an option that both versions have. */
function shortened(args: readonly string[]): string[] {
  if (args[0] === 'experiment' && !args.includes('--runs')) return [...args, '--runs', '2'];
  // A search ends when it has found its run. With a short limit, a busy machine would record a timeout instead.
  if (args[0] === 'search') return [...args, '--seconds', '60'];
  return args.map((arg) => arg.replace(/^1\.\.\d{3,}$/, '1..20'));
}

function manualCommands(release: string): string[][] {
  const lines = manualBlocks(release)
    .filter(({ language, text }) => language === 'sh' || text.startsWith('$ '))
    // Such a block needs a trace from the reader's own Raft.
    .filter(({ text }) => !text.includes('RAFT_TRACE='))
    .flatMap(({ text }) => [
      ...text.matchAll(/^(?:\$ )?(?:(?:npx )?raftlight|npm run --silent sim --) (.*?)(?: +#.*)?$/gm),
    ]);
  return [...new Set(lines.map(([, line = '']) => line))].map((line) => shortened(splitArguments(line)));
}

/** The paths of a JSON value's members, two levels deep. Deeper members depend on what was found. */
function memberPaths(value: unknown, depth = 2): string[] {
  if (typeof value !== 'object' || value === null || depth === 0) return [];
  if (Array.isArray(value)) return memberPaths(value[0], depth);
  return Object.entries(value).flatMap(([key, member]) => [
    key,
    ...memberPaths(member, depth - 1).map((path) => `${key}.${path}`),
  ]);
}

export function observeCommand(project: string, args: readonly string[]): CommandOutcome {
  const hasJson = args[0] !== 'picture';
  const { status, stdout, stderr } = hasJson ? raftlight(project, ...args, '--json') : raftlight(project, ...args);
  assert.equal(stderr, '', `${args.join(' ')}: ${stderr}`);

  const members = hasJson ? memberPaths(JSON.parse(stdout)) : [];
  const [, stateHash = null] = /"stateHash": ?"(\w+)"/.exec(stdout) ?? [];
  return { args, status, members, stateHash: args[0] === 'run' ? stateHash : null };
}

/** Lists the verbs and flags of the help. */
export function listFlags(project: string): string[] {
  return [...new Set(raftlight(project, '--help').stdout.match(/^raftlight [a-z]+|(?<= )--?[a-z][a-z-]*/gm))];
}

/** Returns what a program prints. It must succeed. */
export function runProgram(project: string, text: string): string {
  const { status, stdout, stderr } = runNode(project, '--input-type=module', '-e', text);
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' });
  return stdout;
}

/** Lists the package's entry points, and each name that they export. */
export function listExports(project: string): string[] {
  const entries = Object.keys(manifestIn(join(project, 'node_modules/raftlight')).exports);
  const modules = entries.filter((entry) => !/\*|\.json$/.test(entry));

  const names = modules.flatMap((entry) => {
    const listing = `console.log(JSON.stringify(Object.keys(await import('raftlight${entry.slice(1)}'))))`;
    return (JSON.parse(runProgram(project, listing)) as string[]).map((name) => `${entry} ${name}`);
  });
  return [...entries, ...names];
}

/** Follows the manual of a built release in an empty folder. */
export function recordManual(release: string, folder: string): ManualRecord {
  const blocks = manualBlocks(release);
  const listBlocks = (wanted: string, marker: string): string[] =>
    blocks.filter(({ language, text }) => language === wanted && text.includes(marker)).map(({ text }) => text);

  const inputs: Record<string, string> = {};
  for (const { file, text } of blocks) if (/\.(?:json|raft)$/.test(file)) inputs[file] ??= text;

  const project = createProject(folder, releaseFolder(release), inputs);
  const commands = manualCommands(release).map((args) => observeCommand(project, args));
  const files = readdirSync(project);

  // The sentences of a story may be reworded, so print the kind of a row in place of its text.
  const programs = listBlocks('js', "from 'raftlight'").map((text) =>
    text.replace(/(\.story\(.*)\.text\b/g, '$1.kind'),
  );

  return {
    inputs,
    commands,
    files,
    flags: listFlags(project),
    programs: programs.map((text) => ({ text, stdout: runProgram(project, text) })),
    exports: listExports(project),
    pages: listBlocks('html', '<raft-light'),
    npmScripts: Object.keys(manifestIn(releaseFolder(release)).scripts).filter((name) => !/^(pre|post)/.test(name)),
  };
}
