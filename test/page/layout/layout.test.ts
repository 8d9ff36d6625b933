import { describe, expect, it } from 'vitest';
import { computeLayout } from '#page/layout/compute-layout.ts';
import type { Layout, PaneSlot, SceneFacts } from '#page/layout/layout.ts';
import { readInitialFields } from '#page/store/fields.ts';
import type { PaneId } from '#page/store/view/pane-choice.ts';
import type { ViewState } from '#page/store/view/view.ts';
import type { ScreenSize } from '#page/store/view/view-types.ts';

const INITIAL_VIEW = readInitialFields('view', 'address', 'browser', 'transient');

const SCENE: SceneFacts = {
  needs: null,
  isSmallProtocol: false,
  mainPane: 'cluster',
  hasDiagram: false,
  primaryPane: 'logs',
  isTableAlone: false,
  isOnlyAboutLogs: false,
  asksForTap: false,
  premises: null,
  isFreePlay: false,
  isExercise: false,
  showsQuestion: false,
  isFirstVisit: false,
  isComparing: false,
  hasOwnHeadline: false,
  isScriptOpen: false,
};

type Given = Partial<ViewState> & {
  readonly scene?: Partial<SceneFacts>;
  readonly isTall?: boolean;
  readonly isVeryTall?: boolean;
  readonly isSpacious?: boolean;
};

function layOut(
  screen: ScreenSize,
  { scene, isTall = true, isVeryTall = false, isSpacious = false, ...view }: Given,
): Layout {
  return computeLayout(
    { ...INITIAL_VIEW, ...view },
    { ...SCENE, ...scene },
    { screen, isTall, isVeryTall, isSpacious },
  );
}

/** Writes tabs as `a/*b`, where `b` is in front, and marks a pane that can be closed with `×`. */
function formatSlot({ panes, active, isClosable }: PaneSlot): string {
  const tabs = panes.map((pane) => (pane === active && panes.length > 1 ? `*${pane}` : pane));
  return tabs.join('/') + (isClosable ? '×' : '');
}

function formatSlots({ main, beside, tabs }: Layout): string {
  if (tabs !== null) return `debugger: ${[tabs, main, ...beside].map(formatSlot).join(' | ')}`;
  return [formatSlot({ ...main, isClosable: false }), ...beside.map(formatSlot)].join(' | ');
}

const DEBUGGER = { savedPanes: { isDebuggerOpen: true, sidePanes: [] } };
const PRESENTED = { linkOptions: { mode: 'presentation' } };
const FOLDED = { scene: { primaryPane: 'cluster' } } as const;
const DIAGRAM = { scene: { hasDiagram: true, primaryPane: 'picture' } } as const;
const TABLE_ALONE = { scene: { isTableAlone: true } };
const frame = (...panels: string[]): Given => ({
  linkOptions: { mode: 'embed', ...(panels.length > 0 && { panels }) },
});
const opened = (...sidePanes: PaneId[]): Given => ({ panes: { isDebuggerOpen: false, sidePanes }, tabs: sidePanes });

const ALL_TABS = '*cluster/logs/story/spaceTime/details/code';
const DEBUGGER_TABS = 'story/code/spaceTime/list-breakpoints/list-watches';
const LOW_DEBUGGER_TABS = 'story/code/logs/spaceTime/list-breakpoints/list-watches';

/** A case, and its slots on a laptop of any width, on a phone, and on a phone in landscape. */
const CASES: readonly (readonly [string, Given, desktop: string, phone: string, sideways: string])[] = [
  ['a plain run', {}, 'cluster | logs', 'cluster | logs', ALL_TABS],
  ['free play', { scene: { isFreePlay: true } }, 'cluster | logs', 'cluster | logs', 'cluster | logs'],
  ['a low window', { isTall: false }, 'cluster | logs', ALL_TABS, ALL_TABS],
  ['a folded table', FOLDED, 'cluster', 'cluster', ALL_TABS],
  ['an unfolded table', { ...FOLDED, table: 'unfolded' }, 'cluster | logs', 'cluster | logs', ALL_TABS],
  [
    'a saved table',
    { ...FOLDED, savedPanes: { isDebuggerOpen: false, sidePanes: ['logs'] } },
    'cluster | logs×',
    'cluster | logs×',
    ALL_TABS,
  ],
  ['a table that the user folds', { table: 'folded' }, 'cluster', 'cluster', ALL_TABS],
  ['a scene about logs', TABLE_ALONE, 'cluster | logs', 'logs', ALL_TABS],
  [
    'a diagram',
    DIAGRAM,
    'cluster | picture',
    'cluster/*picture/logs/story/spaceTime/details/code',
    'cluster/*picture/logs/story/spaceTime/details/code',
  ],
  [
    'a lesson with a table',
    { scene: { isSmallProtocol: true } },
    'cluster | logs',
    '*cluster/story/spaceTime/details | logs',
    '*cluster/logs/story/spaceTime/details',
  ],
  [
    'a lesson with its own drawing',
    { scene: { isSmallProtocol: true, hasDiagram: true, mainPane: 'picture', primaryPane: 'cluster' } },
    'picture | cluster',
    '*picture/cluster/logs/story/spaceTime/details',
    '*picture/cluster/logs/story/spaceTime/details',
  ],
  [
    'a tap on the table',
    { scene: { asksForTap: true } },
    'cluster | logs',
    'cluster | logs',
    'cluster/*logs/story/spaceTime/details/code',
  ],
  [
    'details',
    opened('details'),
    'cluster | logs | details×',
    'cluster/story/spaceTime/*details/code',
    'cluster/logs/story/spaceTime/*details/code',
  ],
  [
    'the code',
    opened('code'),
    'cluster | logs/*code×',
    'cluster/story/spaceTime/details/*code',
    'cluster/logs/story/spaceTime/details/*code',
  ],
  [
    'three panes',
    opened('spaceTime', 'details', 'code'),
    'cluster | logs/*spaceTime× | *details/code×',
    'cluster/story/*spaceTime/details/code',
    'cluster/logs/story/*spaceTime/details/code',
  ],
  [
    'the debugger',
    DEBUGGER,
    'debugger: *story/code/spaceTime | cluster | logs',
    `*cluster/${DEBUGGER_TABS} | logs`,
    `*cluster/${LOW_DEBUGGER_TABS}`,
  ],
  [
    'the debugger in a low window',
    { ...DEBUGGER, isTall: false },
    'debugger: *story/code/spaceTime | cluster | logs',
    `*cluster/${LOW_DEBUGGER_TABS}`,
    `*cluster/${LOW_DEBUGGER_TABS}`,
  ],
  [
    'a saved debugger on a first visit',
    { ...DEBUGGER, scene: { isFirstVisit: true } },
    'cluster | logs',
    'cluster | logs',
    ALL_TABS,
  ],
  ['a frame, with a saved debugger', { ...DEBUGGER, ...frame() }, 'cluster | logs', 'cluster | logs', '*cluster/logs'],
  ['a frame with one pane', frame('events'), 'story', 'story', 'story'],
  [
    'a frame with two panes',
    frame('cluster', 'spacetime'),
    'cluster | spaceTime',
    '*cluster/spaceTime',
    '*cluster/spaceTime',
  ],
  [
    'a frame with too many',
    frame('logs', 'nonsense', 'inspector', 'events'),
    'logs | details',
    '*logs/details',
    '*logs/details',
  ],
];

describe.each(CASES)('%s', (_, given, desktop, phone, sideways) => {
  it.each([
    ['wide', desktop],
    ['laptop', desktop],
    ['tablet', desktop],
    ['phone', phone],
    ['sideways', sideways],
  ] as const)('on a %s screen is %s', (screen, slots) => expect(formatSlots(layOut(screen, given))).toBe(slots));
});

it.each<[string, Given, landscape: string, portrait: string]>([
  ["none of the user's panes", { ...DEBUGGER, ...opened('details') }, 'cluster | logs', 'cluster | logs'],
  ['only the table of a scene about logs', TABLE_ALONE, 'logs', 'logs'],
  ['the story so far', { overlay: { ...INITIAL_VIEW.overlay, showsStory: true } }, 'story', 'story'],
  ['an unfolded table', { ...FOLDED, table: 'unfolded' }, 'cluster | logs', 'cluster | logs'],
  ['no table beside a diagram', { ...DIAGRAM, table: 'unfolded' }, 'cluster | picture', 'cluster/*picture'],
])('the presentation shows %s', (_, given, landscape, portrait) => {
  for (const mode of ['presentation', 'speaker']) {
    const slots = (['projector', 'phone'] as const).map((screen) =>
      formatSlots(layOut(screen, { ...given, linkOptions: { mode } })),
    );
    expect(slots).toEqual([landscape, portrait]);
  }
});

it("the debugger has a scene's diagram as a tab, and the code in front if it was left open", () => {
  const panes = { isDebuggerOpen: true, sidePanes: ['code'] } as const;
  expect(formatSlots(layOut('laptop', { ...DIAGRAM, panes }))).toBe(
    'debugger: story/*code/spaceTime | cluster | *picture/logs',
  );
});

it.each<[string, ScreenSize, Given, Partial<Layout>]>([
  ['a laptop', 'laptop', {}, { shell: 'app', column: null, hasSwitch: true, hasCompactActionBar: false }],
  [
    'a script with the debugger',
    'laptop',
    { ...DEBUGGER, scene: { isScriptOpen: true } },
    { hasCompactActionBar: true, hasSafetyStatus: true, hasLegendButton: true, hasSwitch: true },
  ],
  ['a phone', 'phone', DEBUGGER, { column: null, hasSwitch: false, hasCompactActionBar: true, isDebugging: true }],
  [
    'a presentation',
    'projector',
    { ...PRESENTED, ...DEBUGGER },
    { shell: 'presentation', column: null, isDebugging: false, hasPaneControls: false },
  ],
  [
    'the story so far',
    'projector',
    { ...PRESENTED, overlay: { ...INITIAL_VIEW.overlay, showsStory: true } },
    { hasHeadline: false, hasLowTimeline: false },
  ],
  ['a frame', 'tablet', frame(), { shell: 'embed', hasSwitch: true, hasLowTimeline: true }],
  ['a frame with given panes', 'tablet', frame('logs'), { hasSwitch: false }],
  ['a route', 'wide', { ...PRESENTED, route: { place: 'learn', part: '' }, isOpeningLink: true }, { shell: 'place' }],
  ['a link that is opening', 'wide', { ...PRESENTED, isOpeningLink: true }, { shell: 'opening' }],
  [
    'a comparison with a question',
    'wide',
    { whyNot: { kind: 'anyLeader' }, scene: { isComparing: true } },
    { isComparison: true, column: null },
  ],
])('%s has its controls', (_, screen, given, expected) => {
  expect(layOut(screen, given)).toMatchObject(expected);
});

it('on a phone, a script has the ring below it only if the screen is very tall', () => {
  const scene = { isScriptOpen: true };
  expect(formatSlots(layOut('phone', { scene }))).toBe('logs');
  expect(formatSlots(layOut('phone', { scene, isVeryTall: true }))).toBe('cluster | logs');
});

it('a link to Code opens it on a phone', () => {
  expect(layOut('phone', { ...DEBUGGER, tabs: ['code'] }).main.active).toBe('code');
});

describe('an ordinary stop of a scene with questions', () => {
  const needs = {
    subject: 'both',
    entries: 2,
    extraColumns: 0,
    tallyColumns: 1,
    requestRows: 0,
    hasQuestions: true,
  } as const;
  const withoutQuestions = { scene: { needs: { ...needs, hasQuestions: false } } };

  it.each<[string, Given, Layout['column']]>([
    ['in a spacious window', {}, 'reading'],
    ['in a low window', { isSpacious: false }, null],
    ['in a presentation', PRESENTED, null],
    ['in an embedded page', { linkOptions: { mode: 'embed' } }, null],
    ['in the debugger', DEBUGGER, 'debugger'],
    ['without its questions', withoutQuestions, null],
  ])('has the right column %s', (_, given, column) => {
    const layout = layOut('laptop', { scene: { needs }, isSpacious: true, ...given });
    expect(layout).toMatchObject({ column, hasOneArrangement: column === 'reading' });
  });

  it.each(['phone', 'sideways', 'laptop'] as const)('folds the actions for a reader: %s', (screen) => {
    for (const given of [{}, PRESENTED, withoutQuestions])
      expect(layOut(screen, { scene: { needs }, ...given }).foldsActions).toBe(true);

    const recording = { scene: { needs, features: { side: 'editor' } } } as const;
    for (const given of [{ areActionsUnfolded: true }, DEBUGGER, recording])
      expect(layOut(screen, { scene: { needs }, ...given }).foldsActions).toBe(false);
  });
});

it("shares a pane between a script's story and its picture, unless three panes fit", () => {
  const layOutScript = (fitsThreePanes: boolean) =>
    computeLayout(
      INITIAL_VIEW,
      { ...SCENE, isScriptOpen: true },
      { screen: 'laptop', isTall: true, isVeryTall: false, isSpacious: false, fitsThreePanes },
    );

  expect(layOutScript(false).tabs).toMatchObject({ panes: ['cluster', 'story', 'spaceTime'], active: 'cluster' });
  expect(layOutScript(true).tabs).toMatchObject({ panes: ['story', 'spaceTime'], active: 'story' });
});

it.each([
  ['laptop', {}, null, 'foot'],
  ['laptop', { isScriptOpen: true }, 'script', 'foot'],
  ['laptop', { isScriptOpen: true, features: { side: 'editor' } }, 'editor', 'foot'],
  ['laptop', { isScriptOpen: true, features: { side: 'editor' }, showsVerdicts: true }, 'editor', 'foot'],
  ['laptop', { features: { side: 'cover' } }, 'cover', 'page'],
  ['phone', {}, null, 'headline'],
] as const)('places the side pane and the notices on a %s with %j', (screen, scene, side, notices) => {
  expect(layOut(screen, { scene })).toMatchObject({ side, notices });
});

it('lets the story give way to the picture between a script and Share, except on a wide screen', () => {
  const view = { ...INITIAL_VIEW, ...DEBUGGER, isShareDocked: true };
  const viewport = { isTall: true, isVeryTall: true, isSpacious: true, fitsThreePanes: true };
  const getFrontTab = (screen: ScreenSize) =>
    computeLayout(view, { ...SCENE, isScriptOpen: true }, { ...viewport, screen }).tabs?.active;

  expect([getFrontTab('laptop'), getFrontTab('wide')]).toEqual(['cluster', 'story']);
});
