import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { RandomStream } from '../../src/engine/safety/swarm/random-stream.ts';
import type * as Raftlight from '../../src/package/index.ts';
import type * as Compiler from '../../src/run/script/compile.ts';
import { compileScript } from '../../src/run/script/compile.ts';
import { writeScriptWithOddNames } from '../run/script/random-lines.ts';
import { readCases, TRANSCRIPT_FILES } from '../run/script/transcripts.ts';
import { CURRENT, MARK_RELEASES, manualBlocks, releaseFolder, SCRIPT_RELEASES } from './releases.ts';

/**
 * The lines that a release has played keep their marks, and the terms and logs after them. Answers to questions can be
 * corrected, and a line that it refused can succeed.
 */

/** The scripts that a release has misread. The changelog names their kinds. */
const CORRECTED = 'corrected.txt';

const importFile = (folder: string, file: string): Promise<unknown> => import(pathToFileURL(join(folder, file)).href);

/** Returns the scripts of a release's manual and transcripts, today's transcripts, and random ones with odd names. */
function listScripts(release: string): string[] {
  const readScripts = (path: string): string[] => readCases(path).map(({ script }) => script);
  const fromManual = manualBlocks(release).filter(({ file }) => file.endsWith('.raft'));

  const paths = TRANSCRIPT_FILES.map(({ path }) => path);
  const releasedPaths = paths.map((path) => join(releaseFolder(release), relative(CURRENT, path))).filter(existsSync);
  const corrected = paths.filter((path) => path.endsWith(CORRECTED)).flatMap(readScripts);
  const fromTests = [...paths, ...releasedPaths].flatMap(readScripts).filter((script) => !corrected.includes(script));

  const dice = new RandomStream(1);
  const withOddNames = Array.from({ length: 400 }, () => writeScriptWithOddNames(dice));
  return [...new Set([...fromManual.map(({ text }) => text), ...fromTests, ...withOddNames])];
}

/** Returns the servers after each line that is not refused. Null for a script that the version does not accept. */
async function play({ parseScenario, openRun, ScenarioError }: typeof Raftlight, script: string) {
  try {
    const { scenario, warnings } = parseScenario(script);
    const run = await openRun(scenario);
    run.play({ step: scenario.actions?.length ?? 0 });

    // A refused line is the last one that is played, and has a warning.
    const lines = scenario.script?.lines.filter(({ line }) => !warnings.some((warning) => warning.line === line));
    return (lines ?? []).map(({ line, lastStep }) => {
      const { servers } = run.state(lastStep);
      return { line, servers: servers.map(({ role, currentTerm, log }) => ({ role, currentTerm, log })) };
    });
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

test('scripts have the terms and logs of the releases', async () => {
  test.slow();
  const current = (await importFile(CURRENT, 'lib/index.js')) as typeof Raftlight;
  // The releases share most scripts, so the current build plays each once.
  const played = new Map<string, Awaited<ReturnType<typeof play>>>();

  for (const release of SCRIPT_RELEASES) {
    const released = (await importFile(releaseFolder(release), 'lib/index.js')) as typeof Raftlight;
    let compared = 0;
    for (const script of listScripts(release)) {
      const before = await play(released, script);
      if (before === null) continue;
      if (!played.has(script)) played.set(script, await play(current, script));
      expect.soft(played.get(script)?.slice(0, before.length), `${release}:\n${script}`).toEqual(before);
      compared++;
    }
    expect(compared, release).toBeGreaterThan(200);
  }
});

/** Returns the status of each line that is not refused. Null for a script that the version does not accept. */
function listMarks(compile: typeof compileScript, script: string): string[] | null {
  const compiled = compile(script);
  if (!compiled.ok) return null;
  return compiled.value.lines.map(({ status }) => status).filter((status) => status !== 'refused');
}

for (const release of MARK_RELEASES) {
  test(`scripts have the marks of ${release}`, async () => {
    const released = (await importFile(releaseFolder(release), 'src/run/script/compile.ts')) as typeof Compiler;

    let compared = 0;
    for (const script of listScripts(release)) {
      const before = listMarks(released.compileScript, script);
      if (before === null) continue;
      expect.soft(listMarks(compileScript, script)?.slice(0, before.length), script).toEqual(before);
      compared++;
    }
    expect(compared).toBeGreaterThan(200);
  });
}
