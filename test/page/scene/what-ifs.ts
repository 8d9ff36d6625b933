import { formatAddress } from '#engine/cluster/names.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { openText } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { buildHeadline, type HeadlineContent, outcomeNarrator } from '#page/headline/headline-content.ts';
import { narrator } from '#page/scene/narration.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import { advanceWhatIf } from '#page/scene/row-stepping.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { seekToCursor } from '#page/store/store.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { getTexts } from '#texts/index.ts';
import { app, openSceneAt, timeline } from '../page.tsx';

/** Helpers that present a scene, and go through a what-if as a lecturer would. */

/** The rules that a lecturer is most likely to break. */
export const BUGS = ['voteTwice', 'longerLogWins', 'alwaysTruncate', 'skipConsistencyCheck', 'commitOldTerm'] as const;

export async function presentScene(id: string, stopNumber = 1): Promise<void> {
  await Promise.all([narrator.load(), outcomeNarrator.load(), scriptRuntimePort.load()]);
  await openSceneAt(id);
  enterViewMode('presentation');
  const stop = findAllSceneStops(app())[stopNumber - 1];
  if (stop === undefined) throw new Error(`${id} has no stop ${stopNumber}`);
  seekToCursor(stop);
}

export function readHeadline(): HeadlineContent {
  const context = { texts: getTexts(app().language), name: formatAddress, localize: () => '' };
  return buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
}

/** A broken rule replays the whole scene, and the longest has fewer rows than this. */
const MAX_PRESSES = 400;

/** Returns the headline at each moment of the open what-if, and stays at the last one. */
export function readWhatIf(): HeadlineContent[] {
  app().pause();
  const headlines = [readHeadline()];
  while (advanceWhatIf()) {
    if (headlines.push(readHeadline()) > MAX_PRESSES) throw new Error('the what-if does not end');
  }
  return headlines;
}

/** Presents a short script with random switches and perhaps a broken rule, and interrupts it with random faults. */
export async function presentRandomWhatIf(seed: number): Promise<void> {
  await presentScene('two-leaders');
  const dice = new RandomStream(seed, 237);
  const servers = dice.pick([
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ]);
  const bug = dice.chance(50) ? [`break: ${dice.pick(BUGS)}`] : [];
  const holders = servers.length === 3 ? 'S2' : 'S2, S3';
  openText([`servers: ${servers.length}`, ...bug, 'S1 becomes leader', `S1 commits y=2 with ${holders}`].join('\n'));
  enterViewMode('presentation');
  seekToStop(1);

  const [wiped, crashed, alone] = [dice.pick([1, 2]), dice.pick([1, ...servers]), dice.pick([1, ...servers])];
  const write = { operation: { kind: 'set', key: 'y', value: 3 }, server: dice.pick(servers) } as const;
  if (dice.chance(60)) performActions({ do: 'wipe', server: wiped }, { do: 'restart', server: wiped });
  if (dice.chance(40)) performActions({ do: 'tell', address: 101, order: write });
  if (dice.chance(40)) performActions({ do: 'partition', groups: [[alone], servers.filter((id) => id !== alone)] });
  performActions({ do: 'crash', server: crashed });
}

export function formatHeadline({ tag, above, main, below }: HeadlineContent): string {
  return `[${tag}] ${above} | ${main} | ${below ?? ''}`.trim();
}
