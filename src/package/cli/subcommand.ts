import { msToUs } from '../../base/time.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import type { CliIo, ExitCode } from './io.ts';

/** What the program does by one word of the command line, as in `raftlight run FILE`. */
export interface Subcommand {
  readonly name: string;
  /** Its part of what --help prints. */
  readonly help: string;
  /** Reads what stands behind the word. Throws a Misuse, or what parseArgs throws, if that cannot be read. */
  readonly parse: (argv: string[]) => CliInvocation;
  /** What it does in a thread of its own, when it has asked for one with `beside`. */
  readonly runInWorker?: (task: unknown, report: (update: unknown) => void) => void;
  /** Scenarios that FILE can name with this verb at hand, by their kind, as in `network:threeRegions`. */
  readonly scenarios?: { readonly [kind: string]: { readonly [name: string]: Scenario } };
}

/** Something on a command line that cannot be read. The message says what was expected. */
export class UsageError extends Error {}

/** What a command line asks for. */
export type CliInvocation =
  | { readonly file: null; readonly execute: (io: CliIo) => ExitCode | Promise<ExitCode> }
  | {
      /** The scenario that it needs. `strict`: warnings about it are errors. */
      readonly file: string;
      readonly strict: boolean;
      readonly execute: (io: CliIo, scenario: Scenario) => ExitCode | Promise<ExitCode>;
    };

/** Without --until, --at and --steps a run is this long. */
export const DEFAULT_UNTIL_US = 5_000_000;

/** The one file that most verbs are about. */
export function getFileArgument(positionals: readonly string[]): string {
  const [file, ...extra] = positionals;
  if (file === undefined) throw new UsageError('FILE is missing: expected the path of a scenario, or scene:<id>');
  if (extra.length > 0) throw new UsageError(`expected one FILE, found also "${extra.join('", "')}"`);
  return file;
}

/** `5s`, `1.5s`, `500ms`: virtual time. Absent options have a value of their own. */
export function parseTimeOption<T>(option: string, text: string | undefined, fallback: T): number | T {
  if (text === undefined) return fallback;
  const match = /^(\d{1,9}(?:\.\d{1,6})?)(ms|s)$/.exec(text);
  const us = match === null ? null : msToUs(Number(match[1]) * (match[2] === 's' ? 1000 : 1));
  if (us === null)
    throw new UsageError(`${option}: expected a time such as 5s, 1.5s or 500ms, to the microsecond, found "${text}"`);
  return us;
}

/** Null if the option is absent. */
export function parsePortOption(option: string, text: string | undefined): number | null {
  if (text === undefined) return null;
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageError(`${option}: expected a number up to 65535, found "${text}"`);
}
