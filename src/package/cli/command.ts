import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { version } from '../../../package.json';
import { checkSubcommand } from './check-command.ts';
import { applyCodeOption } from './code-option.ts';
import { type CliIo, ExitCode, printDiagnostics, type ServePageOptions } from './io.ts';
import { isLink, loadLinkArgument, type TaskLoader } from './link-argument.ts';
import { checkOutputs, OutputError } from './output.ts';
import { runSubcommand } from './run-command.ts';
import { loadScenarioArgument } from './source.ts';
import { storySubcommand } from './story-command.ts';
import {
  type CliInvocation,
  getFileArgument,
  type Note,
  parseArguments,
  parsePortOption,
  type Subcommand,
  UsageError,
} from './subcommand.ts';

const FILE_HELP = `FILE is the path of a scenario, a link in quotes (whole, or from # on), or a scene from the library: scene:first-election,
or one of its variants, as in scene:figure-8/off. bug:voteTwice is the demonstration of that broken rule.
With --strict, warnings about it are errors. A link's moment
stands in for --at, and run plays at least that far. FILE can also be a script (.raft), with lines such as
"S1 becomes leader"; run, story and picture then end at its last line.`;

/** Returns the text that --help prints. */
function buildHelpText(featureSubcommands: readonly Subcommand[]): string {
  return `Raftlight simulates Raft clusters, in your browser or on the command line.

raftlight [FILE]                       opens the page, with this scenario if one is given
    --port N         serves the page on this local port
    --no-open        prints the URL without opening a browser

${listSubcommands(featureSubcommands)
  .map(({ help }) => help)
  .join('\n\n')}

raftlight COMMAND --help prints help for one command. --version prints the version.

${FILE_HELP}

Try this:

    raftlight run scene:first-election --until 1s --state

In a checkout of the project, use "npm run --silent sim --" in place of "raftlight".`;
}

function buildVerbHelpText({ help }: Subcommand): string {
  // "FILE..." stands for logs, not for a scenario.
  return /FILE(?!\.{3})/.test(help.split('\n', 1).join('')) ? `${help}\n\n${FILE_HELP}` : help;
}

/** Returns the built-in subcommands followed by those of the features. A feature's replaces a built-in one of the same name. */
export function listSubcommands(featureSubcommands: readonly Subcommand[]): readonly Subcommand[] {
  const all = [runSubcommand, checkSubcommand, storySubcommand, ...featureSubcommands];
  return [...new Map(all.map((subcommand) => [subcommand.name, subcommand])).values()];
}

/**
 * Runs a command line and returns the exit code (docs/reference/cli.md). Bad input prints a message, never a stack
 * trace.
 */
export async function runCommandLine(
  argv: readonly string[],
  io: CliIo,
  featureSubcommands: readonly Subcommand[],
  taskLoaders: readonly TaskLoader[] = [],
): Promise<ExitCode> {
  const subcommands = listSubcommands(featureSubcommands);
  if (argv.includes('--help') || argv.includes('-h') || argv[0] === 'help') {
    const topic = argv[0] === 'help' ? argv[1] : argv[0];
    const verb = subcommands.find(({ name }) => name === topic);
    io.out(`${verb === undefined ? buildHelpText(featureSubcommands) : buildVerbHelpText(verb)}\n`);
    return ExitCode.ok;
  }
  if (argv.includes('--version')) {
    io.out(`${version}\n`);
    return ExitCode.ok;
  }

  const notes: string[] = [];
  const read = parseCommandLine(argv, subcommands, io, (note) => notes.push(note));
  if (!read.ok) {
    printDiagnostics([read.error, 'Run with --help for usage.'], io);
    return ExitCode.badInput;
  }
  printDiagnostics(notes, io, 'note');

  try {
    return await executeInvocation(read.value, subcommands, taskLoaders, io);
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    printDiagnostics([error.message], io);
    return ExitCode.badInput;
  }
}

async function executeInvocation(
  invocation: CliInvocation,
  subcommands: readonly Subcommand[],
  taskLoaders: readonly TaskLoader[],
  io: CliIo,
): Promise<ExitCode> {
  if (invocation.file === null) return invocation.execute(io);

  const { file, strict, codeFile, linkParts = [], listOutputs, onInvalidScript, execute } = invocation;
  checkOutputs(listOutputs?.(io) ?? [], codeFile === undefined ? [file] : [file, codeFile], io);

  const builtIn = Object.fromEntries(subcommands.flatMap(({ scenarios = {} }) => Object.entries(scenarios)));
  const argument = await (isLink(file)
    ? loadLinkArgument(file, linkParts, io, taskLoaders)
    : loadScenarioArgument(file, io, builtIn, onInvalidScript));
  const loaded = argument.ok && codeFile !== undefined ? await applyCodeOption(argument.value, codeFile, io) : argument;
  if (!loaded.ok) {
    printDiagnostics([loaded.error].flat(), io);
    return ExitCode.badInput;
  }
  if (strict && loaded.value.warnings.length > 0) {
    printDiagnostics(loaded.value.warnings, io);
    return ExitCode.badInput;
  }

  printDiagnostics(loaded.value.warnings, io, 'warning');
  printDiagnostics(loaded.value.notes, io, 'note');
  return execute(io, loaded.value.scenario, loaded.value.link);
}

/** Parses the arguments after the program name. If the built page is available, omitting the subcommand serves it. */
function parseCommandLine(
  argv: readonly string[],
  subcommands: readonly Subcommand[],
  { showPage }: CliIo,
  note: Note,
): Result<CliInvocation, string> {
  const [word = '', ...rest] = argv;
  try {
    const subcommand = subcommands.find(({ name }) => name === word);
    if (subcommand !== undefined) return ok(subcommand.parse(rest, note));
    if (showPage !== undefined && (word === '' || word.startsWith('-') || /[./\\:]/.test(word))) {
      return ok(parsePageArguments([...argv], showPage, note));
    }
  } catch (error) {
    if (error instanceof UsageError) return fail(error.message);
    // Keep only the first sentence of a parseArgs error, which names the option. The rest is advice for programmers.
    const [first = 'the options cannot be parsed'] = (error instanceof Error ? error.message : '').split(/\. |\n/);
    return fail(first);
  }

  const names = subcommands.map(({ name }) => name);
  const all = `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
  if (word === '') return fail(`missing command: ${all}`);
  const near = findClosestName(word, names);
  return fail(`unknown command "${word}": expected ${all}${near === null ? '' : `; did you mean "${near}"?`}`);
}

function parsePageArguments(argv: string[], showPage: NonNullable<CliIo['showPage']>, note: Note): CliInvocation {
  const { values, positionals } = parseArguments(
    argv,
    { port: { type: 'string' }, 'no-open': { type: 'boolean' }, strict: { type: 'boolean' } },
    note,
  );
  const file = positionals.length === 0 ? null : getFileArgument(positionals);
  const { port, 'no-open': silent = false, strict = false } = values;
  const args: ServePageOptions = { port: parsePortOption('--port', port), opens: !silent };
  return file === null
    ? { file, execute: () => showPage(args, null) }
    : { file, strict, linkParts: 'all', execute: (_, scenario, link) => showPage(args, link?.hash ?? scenario) };
}
