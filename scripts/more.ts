// npm run more: lists the commands that are needed rarely; scripts/more/commands.json has them.
// npm run more -- NAME [arguments]: builds or finds what the command needs, and runs it.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { NODE_FLAGS } from './lib/node-flags.ts';

const SETUP_SCRIPTS = {
  page: 'scripts/build.ts',
  package: 'scripts/lib/build-package.ts',
  browsers: 'scripts/lib/ensure-browsers.ts',
};

interface Command {
  readonly does: string;
  readonly example?: string;
  readonly needs?: readonly (keyof typeof SETUP_SCRIPTS)[];
  readonly environment?: Readonly<Record<string, string>>;
  /** The arguments for Node. They start with `scripts/run-ts.ts` for a benchmark, and for a program that needs Vite. */
  readonly runs: readonly string[];
}

const groups = JSON.parse(readFileSync('scripts/more/commands.json', 'utf8')) as Record<
  string,
  Record<string, Command>
>;
const commands = new Map(Object.values(groups).flatMap((group) => Object.entries(group)));
const [name, ...args] = process.argv.slice(2);
const command = commands.get(name ?? '');

function listCommands(): string {
  const lines = Object.entries(groups).flatMap(([title, group]) => [
    `\n${title}:\n`,
    ...Object.entries(group).map(([each, { does, example = '' }]) => `  ${`${each} ${example}`.padEnd(32)} ${does}`),
  ]);
  return `npm run more -- NAME runs one of these. What follows a name here is an example of what you can add.\n${lines.join('\n')}`;
}

/** Runs Node, and exits with its status if it fails. */
function runNode(...nodeArgs: readonly string[]): void {
  const { status } = spawnSync(process.execPath, nodeArgs, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

if (name === undefined) console.log(listCommands());
else if (command === undefined) {
  console.error(`There is no command "${name}".\n\n${listCommands()}`);
  process.exitCode = 2;
} else {
  for (const need of command.needs ?? []) runNode(SETUP_SCRIPTS[need]);
  Object.assign(process.env, command.environment);
  runNode(...NODE_FLAGS, '--import=./scripts/lib/scenes-in-node.ts', ...command.runs, ...args);
}
