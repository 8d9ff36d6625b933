import type { Subcommand } from '../package/cli/subcommand.ts';
import { theClass } from './class/command.ts';
import { logsCliCommand } from './diagnose/command.ts';
import { experiment } from './experiment/command.ts';
import { picture } from './pictures/command.ts';
import { search } from './search/command.ts';

/** What the tools add to the command line, in the order of --help. */
export const COMMANDS: readonly Subcommand[] = [picture, experiment, search, logsCliCommand, theClass];
