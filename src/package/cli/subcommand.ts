import { type ParseArgsConfig, parseArgs } from 'node:util';
import { msToUs, parseDurationMs } from '#base/time.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CliIo, ExitCode } from './io.ts';
import type { LinkArgument, LinkPart } from './link-argument.ts';
import type { OutputTarget } from './output.ts';

/** A subcommand of the command line, such as `run` in `raftlight run FILE`. */
export interface Subcommand {
  readonly name: string;
  /** Its section of the --help output. */
  readonly help: string;
  /** Parses the arguments after the subcommand's name. Throws a `UsageError` or a parseArgs error on invalid input. */
  readonly parse: (argv: string[], note: Note) => CliInvocation;
  /** Runs in a worker thread that the subcommand has started with `spawnWorker`. */
  readonly runInWorker?: (task: unknown, report: (update: unknown) => void) => void;
  /** Built-in scenarios that this subcommand provides for FILE, by kind, as in `network:threeRegions`. */
  readonly scenarios?: { readonly [kind: string]: { readonly [name: string]: Scenario } };
}

/** An invalid command-line argument. The message says what was expected. */
export class UsageError extends Error {}

/** Tells the user that an argument has no effect. */
export type Note = (message: string) => void;

/** A parsed command line, ready to execute. */
export type CliInvocation =
  | {
      readonly file: null;
      readonly execute: (io: CliIo) => ExitCode | Promise<ExitCode>;
    }
  | {
      /** The scenario to load first. With `strict`, warnings about it are errors. */
      readonly file: string;
      readonly strict: boolean;
      /** The value of `--code`: the path of a program that becomes the scenario's code. */
      readonly codeFile?: string | undefined;
      /** The files that it may write. They are checked against `file` and `codeFile` before any work. */
      readonly listOutputs?: (io: CliIo) => readonly OutputTarget[];
      /** The parts of a link that this command line uses besides its scenario. The user is told about the others. */
      readonly linkParts?: readonly LinkPart[] | 'all';
      /** Called with the text of a script that has mistakes, before they are reported. */
      readonly onInvalidScript?: ((text: string, io: CliIo) => void) | undefined;
      readonly execute: (io: CliIo, scenario: Scenario, link: LinkArgument | null) => ExitCode | Promise<ExitCode>;
    };

/** Like `parseArgs`, but notes an option that is repeated with another value, where only the last one counts. */
export function parseArguments<const Options extends NonNullable<ParseArgsConfig['options']>>(
  args: string[],
  options: Options,
  note: Note,
) {
  const parsed = parseArgs({ args, options, allowPositionals: true, tokens: true });
  const earlier = new Map<string, string | undefined>();
  for (const token of parsed.tokens) {
    if (token.kind !== 'option' || options[token.name]?.multiple === true) continue;
    const { name, rawName, value } = token;
    if (earlier.has(name) && earlier.get(name) !== value)
      note(`${rawName} ${earlier.get(name)} is not used, because ${rawName} is given again`);
    earlier.set(name, value);
  }
  return parsed;
}

/** Returns the single FILE argument. Throws a `UsageError` if there is none or more than one. */
export function getFileArgument(positionals: readonly string[]): string {
  const [file, ...extra] = positionals;
  if (file === undefined)
    throw new UsageError('FILE is missing: expected the path of a scenario, scene:<id>, or a link in quotes');
  if (extra.length > 0) throw new UsageError(`expected one FILE, but also found "${extra.join('", "')}"`);
  return file;
}

/**
 * Parses a virtual time such as `5s`, `1.5s` or `500ms` into microseconds. Returns `fallback` if the option is absent.
 */
export function parseTimeOption<T>(option: string, text: string | undefined, fallback: T): number | T {
  if (text === undefined) return fallback;
  const ms = parseDurationMs(text);
  const us = ms === null ? null : msToUs(ms);
  if (us === null)
    throw new UsageError(`${option}: expected a time such as 5s, 1.5s or 500ms, to the microsecond, found "${text}"`);
  return us;
}

/** Parses a port number. Returns null if the option is absent. */
export function parsePortOption(option: string, text: string | undefined): number | null {
  if (text === undefined) return null;
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageError(`${option}: expected a number up to 65535, found "${text}"`);
}
