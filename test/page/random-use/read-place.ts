import { getPaneChoice } from '#page/layout/layout-inputs.ts';
import { toLinkDebug } from '#page/sharing/link-debug.ts';
import { serializeActions } from '#page/store/branches/scenario-actions.ts';
import { selectQueries } from '#page/store/place.ts';
import type { AppState } from '#page/store/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { app } from '../page.tsx';

/**
 * The members of the store that say nothing about where the user is. All others are compared, so a new field is covered
 * until it is excused here. The list does not come from the page's table of fields, because it checks that table.
 */
const OUTSIDE_PLACE = new Set(
  `editId revision playing speed hasStepped progress playUntil undoStack redoStack hasForgottenUndo language
  languageOfLink breakpoints watches claims commandDraft route resultLinks preferences savedPanes viewport discLines
  isOpeningLink dialog menu isLegendOpen isCodeEditorOpen areActionsUnfolded jumpCount notice hover overlay clickedCard
  isChoosing storySubject insertionPoint glide firstDifferenceUs requestedRule requestedField scriptSearch
  foundEvent hasRequestRows areContentsOpen undoGroup`.split(/\s+/),
);

export type PlainPlace = Record<string, unknown>;

/** Turns a part of the store into JSON. A run is its actions, and a breakpoint or a watch its source. */
export function toJson(value: unknown): string {
  return JSON.stringify(value, (key, member: unknown) => {
    if (member instanceof Timeline) return serializeActions(member.spec);
    if (key !== 'linkedQueries') return member;
    return toLinkDebug({ ...(member as AppState['linkedQueries']), followedServers: [] });
  });
}

/** Returns the whole place as plain data. */
export function readPlace(): PlainPlace {
  const state = app();
  const place = {
    ...Object.fromEntries(Object.entries(state).filter(([name]) => !OUTSIDE_PLACE.has(name))),
    panes: getPaneChoice(state, state.firstVisit),
    linkedQueries: selectQueries(state, 'linked'),
  };
  return JSON.parse(toJson(place)) as PlainPlace;
}
