import { msToUs, parseDurationMs } from '../../base/time.ts';
import type { LinkMoment } from '../../run/scenario/handwritten-link.ts';
import type { LinkPosition } from '../../run/scenario/scene-link.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import type { CliIo, ExitCode } from './io.ts';

/** A subcommand of the command line, such as `run` in `raftlight run FILE`. */
export interface Subcommand {
  readonly name: string;
  /** Its section of the --help output. */
  readonly help: string;
  /** Parses the arguments after the subcommand's name. Throws a `UsageError` or a parseArgs error on invalid input. */
  readonly parse: (argv: string[]) => CliInvocation;
  /** Runs in a worker thread that the subcommand has started with `spawnWorker`. */
  readonly runInWorker?: (task: unknown, report: (update: unknown) => void) => void;
  /** Built-in scenarios that this subcommand provides for FILE, by kind, as in `network:threeRegions`. */
  readonly scenarios?: { readonly [kind: string]: { readonly [name: string]: Scenario } };
}

/** An invalid command-line argument. The message says what was expected. */
export class UsageError extends Error {}

/** A link that was given as FILE. */
export interface LinkArgument {
  /** Its part from `#` on. */
  readonly hash: string;
  readonly moment: LinkMoment | LinkPosition | null;
}

/** A parsed command line, ready to execute. */
export type CliInvocation =
  | { readonly file: null; readonly execute: (io: CliIo) => ExitCode | Promise<ExitCode> }
  | {
      /** The scenario to load first. With `strict`, warnings about it are errors. */
      readonly file: string;
      readonly strict: boolean;
      readonly execute: (io: CliIo, scenario: Scenario, link: LinkArgument | null) => ExitCode | Promise<ExitCode>;
    };

/** The length of a run if none of --until, --at and --steps is given. */
export const DEFAULT_UNTIL_US = 5_000_000;

/** Returns the single FILE argument. Throws a `UsageError` if there is none or more than one. */
export function getFileArgument(positionals: readonly string[]): string {
  const [file, ...extra] = positionals;
  if (file === undefined)
    throw new UsageError('FILE is missing: expected the path of a scenario, scene:<id>, or a link in quotes');
  if (extra.length > 0) throw new UsageError(`expected one FILE, found also "${extra.join('", "')}"`);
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
