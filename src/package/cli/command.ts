import { parseArgs } from 'node:util';
import { version } from '../../../package.json';
import { findClosestName } from '../../base/closest-name.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { check } from './check-command.ts';
import { Exit, type Io, type PageArguments } from './io.ts';
import { run } from './run-command.ts';
import { readScenario } from './source.ts';
import { type Deed, fileIn, Misuse, readPort, type Verb } from './verb.ts';
import { why } from './why-command.ts';

/** What --help prints. */
export function helpOf(more: readonly Verb[]): string {
  return `Raftlight plays Raft clusters: on a page in your browser, or here without one.

raftlight [FILE]                       opens the page, with this scenario if there is one
    --port N         serves the page at this port of your machine
    --no-open        says where the page is and opens nothing

${verbsWith(more)
  .map(({ help }) => help)
  .join('\n\n')}

With --strict, warnings about a file are errors. --version tells the version.

FILE is the path of a scenario, or a scene of the library: scene:first-election, or one of its variants, as in
scene:figure-8/off. Try this:

    raftlight run scene:first-election --until 1s --state

In a copy of the project, write "npm run --silent sim --" in place of "raftlight".`;
}

/** All that the program does; `more` is what the tools add. */
function verbsWith(more: readonly Verb[]): readonly Verb[] {
  return [run, check, why, ...more];
}

/** Carries out a command line; the result is the exit code (docs/cli.md). Bad input is a sentence, never a stack trace. */
export async function command(argv: readonly string[], io: Io, more: readonly Verb[]): Promise<Exit> {
  if (argv.includes('--help') || argv.includes('-h') || argv[0] === 'help') {
    io.out(`${helpOf(more)}\n`);
    return Exit.ok;
  }
  if (argv.includes('--version')) {
    io.out(`${version}\n`);
    return Exit.ok;
  }
  const verbs = verbsWith(more);
  const read = readArguments(argv, verbs, io);
  if (!read.ok) {
    io.err(`${read.error}\n--help tells what there is.\n`);
    return Exit.badInput;
  }
  const deed = read.value;
  if (deed.file === null) return deed.carryOut(io);
  const scenario = await readScenario(
    deed.file,
    deed.strict,
    io,
    Object.fromEntries(verbs.flatMap(({ scenarios = {} }) => Object.entries(scenarios))),
  );
  if (scenario.ok) return deed.carryOut(io, scenario.value);
  io.err(`${scenario.error}\n`);
  return Exit.badInput;
}

/** Reads the command line after the program's name. Where there is a page to show, one without a verb means something. */
function readArguments(argv: readonly string[], verbs: readonly Verb[], { showPage }: Io): Result<Deed, string> {
  const [word = '', ...rest] = argv;
  try {
    const verb = verbs.find(({ name }) => name === word);
    if (verb !== undefined) return ok(verb.read(rest));
    if (showPage !== undefined && (word === '' || word.startsWith('-') || /[./\\:]/.test(word))) {
      return ok(readPage([...argv], showPage));
    }
  } catch (error) {
    if (error instanceof Misuse) return fail(error.message);
    // parseArgs says which option is unknown or lacks its value; what follows is advice for programmers.
    const [first = 'the options cannot be read'] = (error instanceof Error ? error.message : '').split(/\. |\n/);
    return fail(first);
  }
  const names = verbs.map(({ name }) => name);
  const all = `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
  if (word === '') return fail(`a verb is missing: ${all}`);
  const near = findClosestName(word, names);
  return fail(`there is no verb "${word}": expected ${all}${near === null ? '' : `; did you mean "${near}"?`}`);
}

function readPage(argv: string[], showPage: NonNullable<Io['showPage']>): Deed {
  const { values, positionals } = parseArgs({
    args: argv,
    options: { port: { type: 'string' }, 'no-open': { type: 'boolean' }, strict: { type: 'boolean' } },
    allowPositionals: true,
  });
  const file = positionals.length === 0 ? null : fileIn(positionals);
  const { port, 'no-open': silent = false, strict = false } = values;
  const args: PageArguments = { port: readPort('--port', port), opens: !silent };
  return file === null
    ? { file, carryOut: () => showPage(args, null) }
    : { file, strict, carryOut: (_, scenario) => showPage(args, scenario) };
}
