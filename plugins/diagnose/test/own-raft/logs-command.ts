import { expect } from 'vitest';
import { FEATURE_CLI_COMMANDS } from '#features/commands.ts';
import { runCommandLine } from '#package/cli/command.ts';
import { streamInChunks } from './trace-writer.ts';

/** Runs `raftlight logs` on files that are given by name and content. */
export async function runLogsCommand(files: Readonly<Record<string, string | Uint8Array>>, ...flags: string[]) {
  let output = '';
  const out = (text: string): void => {
    output += text;
  };
  const never = (): never => expect.unreachable();
  const exit = await runCommandLine(
    ['logs', ...Object.keys(files), ...flags],
    {
      out,
      err: out,
      read: never,
      identify: never,
      checkWritable: never,
      inspect: never,
      open: never,
      readChunks: (path) => streamInChunks(files[path] ?? never()),
    },
    FEATURE_CLI_COMMANDS,
  );
  return { exit, output };
}
