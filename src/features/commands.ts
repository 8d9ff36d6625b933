import type { TaskLoader } from '#package/cli/link-argument.ts';
import type { Subcommand } from '#package/cli/subcommand.ts';
import { classCliCommand } from '../../plugins/class/src/command.ts';
import { logsCliCommand } from '../../plugins/diagnose/src/command.ts';
import { experimentCliCommand } from '../../plugins/experiment/src/command.ts';
import { buildTaskLoader } from './build-raft/command.ts';
import { pictureCliCommand } from './export/command.ts';
import { searchCliCommand } from './find-run/command-line/search.ts';
import { checkClassSubcommand } from './grading/command.ts';
import { practiseTaskLoader } from './practise/command.ts';
import { whySubcommand } from './why-not/command.ts';

/** The CLI subcommands contributed by features, in the order in which --help lists them. */
export const FEATURE_CLI_COMMANDS: readonly Subcommand[] = [
  whySubcommand,
  pictureCliCommand,
  experimentCliCommand,
  searchCliCommand,
  logsCliCommand,
  classCliCommand,
  checkClassSubcommand,
];

/** Opens links to tasks. */
export const FEATURE_TASK_LOADERS: readonly TaskLoader[] = [practiseTaskLoader, buildTaskLoader];
