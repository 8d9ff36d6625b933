// npm run more: lists the commands that are needed rarely; scripts/more/commands.json has them.
// npm run more -- NAME [arguments]: builds or finds what the command needs, and runs it.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const SETUP_SCRIPTS = {
  page: 'scripts/build.mjs',
  package: 'scripts/lib/build-package.mjs',
  browsers: 'scripts/lib/ensure-browsers.mjs',
};

const groups = JSON.parse(readFileSync('scripts/more/commands.json', 'utf8'));
const commands = new Map(Object.values(groups).flatMap(Object.entries));
const [name, ...args] = process.argv.slice(2);

function list() {
  const lines = Object.entries(groups).flatMap(([title, group]) => [
    `\n${title}:\n`,
    ...Object.entries(group).map(([each, { does, example = '' }]) => `  ${`${each} ${example}`.padEnd(32)} ${does}`),
  ]);
  return `npm run more -- NAME runs one of these. What follows a name here is an example of what you can add.\n${lines.join('\n')}`;
}

/** Runs a script, and exits with its status if it fails. */
function run(program, ...rest) {
  const node = program.endsWith('.ts') ? ['scripts/run-ts.mjs', program] : [program];
  const { status } = spawnSync(process.execPath, [...node, ...rest], { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

if (name === undefined) console.log(list());
else if (!commands.has(name)) {
  console.error(`There is no command "${name}".\n\n${list()}`);
  process.exitCode = 2;
} else {
  const { needs = [], environment, runs } = commands.get(name);
  for (const need of needs) run(SETUP_SCRIPTS[need]);
  Object.assign(process.env, environment);
  run(...runs, ...args);
}
