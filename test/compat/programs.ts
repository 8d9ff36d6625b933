import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as Raftlight from '#package/index.ts';
import { importLibrary } from './releases.ts';

/** Records refer to these programs by name, so add a file rather than change one. */
const FOLDER = 'test/compat/programs';

const SEEDS = [1, 2];
const SECONDS = [1, 2, 3, 4];

/** How a version has run a whole program. */
export interface ProgramRecord {
  readonly file: string;
  readonly seed: number;
  /** For each second of the run, the number of events so far and the state hash. */
  readonly states: readonly string[];
}

/** Commands on a lossy network with slow disks, while a server crashes and a partition comes and goes. */
function createScenario(code: string, seed: number): object {
  const commands = Array.from({ length: 20 }, (_, index) => ({
    at: 400 + index * 170,
    do: 'submit',
    client: 'C1',
    command: `set x ${index}`,
    server: 'leader',
  }));
  const faults = [
    { at: 930, do: 'crash', server: 'S1' },
    { at: 1700, do: 'restart', server: 'S1' },
    { at: 2120, do: 'partition', groups: [['S2'], ['S1', 'S3']] },
    { at: 2700, do: 'partition', groups: [['S3'], ['S1', 'S2']] },
    { at: 3300, do: 'healAll' },
  ];

  return {
    raftlight: 1,
    servers: 3,
    seed,
    code,
    raft: code.includes('on snapshotDue') ? { snapshotEntries: 2 } : {},
    network: { lossPercent: 5 },
    disks: { writeMs: 2 },
    actions: [...commands, ...faults].sort((a, b) => a.at - b.at),
  };
}

export async function observeProgram({ openRun }: typeof Raftlight, file: string, seed: number): Promise<string[]> {
  const code = readFileSync(join(FOLDER, file), 'utf8');
  const run = await openRun(JSON.stringify(createScenario(code, seed)));

  return SECONDS.map((second) => {
    run.play({ ms: second * 1000 });
    return `${run.end.step}:${run.state().hash}`;
  });
}

/** Runs the programs in a built release. */
export async function recordPrograms(release: string): Promise<ProgramRecord[]> {
  const library = await importLibrary(release);

  const records: ProgramRecord[] = [];
  for (const file of readdirSync(FOLDER))
    for (const seed of SEEDS) records.push({ file, seed, states: await observeProgram(library, file, seed) });
  return records;
}
