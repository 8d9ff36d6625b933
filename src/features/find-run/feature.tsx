import { lazyModule } from '#base/lazy-module.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { openTool } from '#page/scene/tools.ts';
import { type CommandContext, createCommand, replayBlockedReason, type UiCommand } from '#page/store/command.ts';
import { getExampleRun } from '#page/store/current-run.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { openRoute, toDemonstrationRoute } from '#page/store/view/route.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { SearchPageRequest } from './state/search-store.ts';
import { getSearchLabels } from './texts/labels.ts';
import { ScriptSearchSlot } from './view/script-search-slot.tsx';

const loadComponents = () => import('./view/search-slots.tsx');
const renderNothing = () => null;
const searchStore = lazyModule(() => import('./state/search-store.ts'));
const searchLinks = lazyModule(() => import('./state/from-link.ts'));
const requestSearch = (request: SearchPageRequest): void =>
  void searchStore.load().then(({ openSearchPage }) => openSearchPage(request));

const ShowFoundEventButton = lazyComponent(
  async () => ({ default: (await loadComponents()).ShowFoundEventButton }),
  'component',
  renderNothing,
);

/**
 * Shows the button that leads to a found event. Every headline has this slot, so it loads nothing until a search has
 * found a run.
 */
function FoundEventSlot(props: FeatureSlotProps['event']) {
  const hasFoundEvent = useAppState((state) => state.foundEvent !== undefined);
  return hasFoundEvent ? <ShowFoundEventButton {...props} /> : null;
}

/** Takes the panel's height while that loads, so that the code above it scrolls to its line only once. */
const CodeVerdictPlaceholder = () => <div style={{ flex: '0 0 40px' }} />;
const CodeVerdictPanel = lazyComponent(() => import('./view/code-verdict.tsx'), 'component', CodeVerdictPlaceholder);

/**
 * Shows the verdict on edited code, and loads nothing for Raft's own. In an example it stays, to say when the code is
 * restored.
 */
function CodeVerdictSlot(props: FeatureSlotProps['codeVerdict']) {
  const isNeeded = useAppState((state) => state.scenario.code !== undefined || getExampleRun(state) !== undefined);
  return isNeeded ? <CodeVerdictPanel {...props} /> : null;
}

const SearchPage = lazyComponent(() => import('./view/search-page.tsx'));
const DemonstrationPage = lazyComponent(() => import('./view/demonstration-page.tsx'));

/**
 * Shows a demonstration or the search page. A demonstration is a stored run, so its link opens without the code of the
 * search.
 */
function ExperimentSlot({ part }: FeatureSlotProps['experiment']) {
  const rule = BROKEN_RULE_NAMES.find((name) => toDemonstrationRoute(name).part === part);
  if (rule === undefined) return <SearchPage part={part} />;
  return <DemonstrationPage rule={rule} onSearch={() => requestSearch({ aim: { kind: 'anyRule' }, breaking: rule })} />;
}

/** The find-run feature, which finds counterexample runs and minimises them. */
export const findRunFeature: Feature = {
  slots: {
    experiment: ExperimentSlot,
    codeVerdict: CodeVerdictSlot,
    event: FoundEventSlot,
    scriptEnd: ScriptSearchSlot,
    rule: lazyComponent(async () => ({ default: (await loadComponents()).FindRunButton }), 'component', renderNothing),
  },
  commands: (target, context) => [
    ...searchCommands(target, context),
    ...(target.kind === 'cluster' ? [createSearchPageCommand(context), ...brokenRuleCommands(context)] : []),
  ],
  openLink: async (place, context) => {
    const { request } = context;
    if (request?.kind === 'search') (await searchLinks.load()).scheduleLinkedSearch(place.scenario, request, context);
    return place;
  },
};

function createSearchPageCommand({ store }: CommandContext): UiCommand {
  const open = (): void => {
    openTool('analysis');
    openRoute('experiment', 'search');
  };
  const { page, aboutPage } = getSearchLabels(store.language);
  return createCommand('searchPage', page, open, { mainMenu: ['tools', 2], description: aboutPage });
}

/** Returns the commands that search for a violation after the current position, or minimise the run up to it. */
function searchCommands(target: MenuTarget, { store, why }: CommandContext): readonly UiCommand[] {
  const isSearchable = !isSmallProtocol(store.scenario) && store.scenario.code === undefined;
  if (!isSearchable || (target.kind !== 'cluster' && target.kind !== 'event')) return [];
  const item = (kind: 'anyRule' | 'event' | 'state', reason: string | null = null): UiCommand =>
    createCommand(
      `search.${kind}`,
      getSearchLabels(store.language)[kind],
      () => {
        if (target.kind === 'event') {
          store.seekStep(target.step);
          store.select(target);
        }
        requestSearch({ aim: { kind } });
      },
      { reasonIfNot: replayBlockedReason({ store, why }) ?? reason, keepsRoute: true, group: 'search' },
    );
  const atStart = store.cursor.step === 0 ? why.nothingHappened : null;
  return [item('anyRule'), item('event', atStart), item('state', atStart)];
}

/** Returns one command per broken rule, which opens its demonstration. */
function brokenRuleCommands({ texts }: CommandContext): readonly UiCommand[] {
  return Object.entries(texts.brokenRules).map(([breaking, label]) =>
    createCommand(
      `broken.${breaking}`,
      label,
      () => void searchStore.load().then(({ openDemonstration }) => openDemonstration(breaking as BrokenRuleName)),
      { palette: 'broken', keepsRoute: true },
    ),
  );
}
