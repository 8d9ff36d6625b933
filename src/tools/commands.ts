import type { Subcommand } from '../package/cli/subcommand.ts';
import { theClass } from './class/command.ts';
import { logsCliCommand } from './diagnose/command.ts';
import { experimentCliCommand } from './experiment/command.ts';
import { picture } from './pictures/command.ts';
import { searchCliCommand } from './search/command.ts';

/** What the tools add to the command line, in the order of --help. */
export const COMMANDS: readonly Subcommand[] = [
  picture,
  experimentCliCommand,
  searchCliCommand,
  logsCliCommand,
  theClass,
];
