import { usToMs } from '#base/time.ts';
import { findTitleAtCursor } from '#page/sharing/link-moment.ts';
import { buildScenarioLinkHash } from '#page/sharing/write-link.ts';
import { getCurrentBranch, type RunState } from '#page/store/current-run.ts';
import type { Disclosed } from '#page/store/link-types.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { formatActionsShorthand } from '#scenario/links/action-shorthand.ts';
import { type LinkViewOptions, toStoredView } from '#scenario/links/scene-link.ts';
import { sortActionsByTime } from '../model/judge.ts';

/** Builds the human-readable URL fragment of an attempt. Null if one of its moves has no readable form. */
export function buildReadableTaskHash(state: RunState, name: string, until?: number): string | null {
  const { timeline } = getCurrentBranch(state);
  const actions = until === undefined ? timeline.spec.actions : timeline.actionsUntil(until);
  const acts = formatActionsShorthand(
    sortActionsByTime(timeline, actions).map(scheduledActionToJson),
    timeline.spec.servers,
  );
  return acts === null ? null : `#/task/${name}${acts === '' ? '' : `?do=${acts}`}`;
}

/** Builds the URL fragment for the current position of an attempt, for the address bar and for sharing. */
export async function buildTaskAttemptHash(name: string, view: LinkViewOptions, content: Disclosed): Promise<string> {
  const { state } = content;
  const hash = buildReadableTaskHash(state, name);
  const hasRemarks = state.notes.length > 0 || findTitleAtCursor(state) !== null;
  if (hash === null || hasRemarks) return buildScenarioLinkHash({ ...view, task: name }, content);

  const { step, atUs } = state.cursor;
  const isAtEvent = atUs === getCurrentBranch(state).timeline.index.atUs(step);
  const moment = isAtEvent ? `event=${step}` : `at=${usToMs(atUs)}ms`;
  const isAtStart = step === 0 && isAtEvent;
  const hasQuery = hash.includes('?');

  const params: string[] = [];
  if (hasQuery || !isAtStart) params.push(moment);

  const storedView = toStoredView(view);
  for (const setting of ['list', 'language', 'mode', 'theme'] as const) {
    if (storedView[setting]) params.push(`${setting}=${storedView[setting]}`);
  }

  if (params.length === 0) return hash;
  return `${hash}${hasQuery ? '&' : '?'}${params.join('&')}`;
}
