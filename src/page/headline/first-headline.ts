import type { Messages } from '../../texts/index.ts';
import { fillTemplate } from '../../texts/text.ts';
import type { HostNamer } from '../../texts/types.ts';
import { isLeaderBetOpen } from '../scene/bet.ts';
import { currentTimeline } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { getTutorialState } from './tutorial-state.ts';

/**
 * Explains what the last action of a first visit has led to. Null if the ordinary headline applies: before any action,
 * while the user steps through the events, and after actions that the tutorial has no text for.
 */
export function describeFirstVisit(state: AppState, { firstSteps }: Messages, name: HostNamer): string | null {
  const isRunning = state.playing || state.menu?.hasPaused === true;
  if (!state.firstVisit || !isRunning || isLeaderBetOpen(state, state.bet)) return null;
  const tutorial = getTutorialState(currentTimeline(state), state.cursor.step);
  const { phase, leader, other, first, voters = [], ...numbers } = tutorial;
  if (phase === 'leads') return null;
  const nameOf = (who: number | undefined): string => (who === undefined ? '' : name(who));
  // Skip Intl.ListFormat while there are no voters: its first use loads locale data and would delay the first click.
  const voted = voters.length === 0 ? '' : new Intl.ListFormat(state.language).format(voters.map(name));
  const names = { leader: nameOf(leader), other: nameOf(other), first: nameOf(first), voters: voted };
  return fillTemplate(firstSteps[phase], { ...numbers, ...names });
}
