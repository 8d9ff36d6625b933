import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runnerImport } from 'vite';
import { at } from '#base/assert.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type * as Compiler from '#languages/script/model/compile.ts';
import type * as Raftlight from '#package/index.ts';
import { scenes } from '../../scripts/lib/scenes.ts';
import { writeScriptWithOddNames } from '../languages/script/random-lines.ts';
import { readCases } from '../languages/script/transcripts.ts';
import { CURRENT, importLibrary, isSince, manualBlocks, releaseFolder } from './releases.ts';

/** The lines of a script that a version has played. A refused line is left out, because it may succeed later. */
export interface ScriptRecord {
  readonly script: string;
  /** For each line, its number and a hash of the roles, terms and logs after it. */
  readonly states: string;
  /** For each line, the initial of its status: done, answered or tried. */
  readonly marks: string;
}

/** The folder of the script language in each release: after 0.11.0, up to 0.8.0, and in between. */
const SCRIPT_FOLDERS = {
  src: ['languages/script/model', 'run/script', 'script'],
  test: ['languages/script', 'run/script', 'script'],
};

function locateInRelease(release: string, top: 'src' | 'test', path: string): string {
  const folders = SCRIPT_FOLDERS[top].map((folder) => join(releaseFolder(release), top, folder));
  return join(folders.find(existsSync) ?? at(folders, 0), path);
}

/** Returns the scripts of a release's manual and transcripts, today's transcripts, and random ones with odd names. */
function listScripts(release: string): string[] {
  const fromManual = manualBlocks(release).filter(({ file }) => file.endsWith('.raft'));

  const folders = [join(CURRENT, 'test/languages/script/testdata'), locateInRelease(release, 'test', 'testdata')];
  const paths = folders.filter(existsSync).flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  const fromTests = paths.flatMap(readCases).map(({ script }) => script);

  const dice = new RandomStream(1);
  const withOddNames = Array.from({ length: 400 }, () => writeScriptWithOddNames(dice));
  return [...new Set([...fromManual.map(({ text }) => text), ...fromTests, ...withOddNames])];
}

/** Serializes with sorted keys, so that the order of members does not matter. */
function hashValue(value: unknown): string {
  const json = JSON.stringify(value, (_, member: unknown) => {
    if (typeof member !== 'object' || member === null || Array.isArray(member)) return member;
    return Object.fromEntries(Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  return createHash('sha256').update(json).digest('hex').slice(0, 5);
}

/** Returns null for a script that the version does not accept. */
export async function observeStates(
  { parseScenario, openRun, ScenarioError }: typeof Raftlight,
  script: string,
): Promise<string | null> {
  try {
    const { scenario, warnings } = parseScenario(script);
    const run = await openRun(scenario);
    run.play({ step: scenario.actions?.length ?? 0 });

    // A refused line is the last one that is played, and has a warning.
    const lines = scenario.script?.lines.filter(({ line }) => !warnings.some((warning) => warning.line === line));
    const states = (lines ?? []).map(({ line, lastStep }) => {
      const { servers } = run.state(lastStep);
      return `${line}:${hashValue(servers.map(({ role, currentTerm, log }) => ({ role, currentTerm, log })))}`;
    });
    return states.join(' ');
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

export function observeMarks({ compileScript }: typeof Compiler, script: string): string {
  const compiled = compileScript(script);
  if (!compiled.ok) return '';

  const played = compiled.value.lines.filter(({ status }) => status !== 'refused');
  return played.map(({ status }) => status.charAt(0)).join('');
}

/** The package does not export the marks, so they come from the release's source. Null before marks were promised. */
async function importCompiler(release: string): Promise<typeof Compiler | null> {
  if (!isSince(release, '781c9155')) return null;

  const file = locateInRelease(release, 'src', 'compile.ts');
  return (await runnerImport<typeof Compiler>(file, { plugins: [scenes()] })).module;
}

/** Plays the scripts in a built release. */
export async function recordScripts(release: string): Promise<ScriptRecord[]> {
  const library = await importLibrary(release);
  const compiler = await importCompiler(release);

  const records: ScriptRecord[] = [];
  for (const script of listScripts(release)) {
    const states = await observeStates(library, script);
    if (states === null) continue;
    records.push({ script, states, marks: compiler === null ? '' : observeMarks(compiler, script) });
  }
  return records;
}
