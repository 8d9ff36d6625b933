import './topbar.css';
import type { ComponentProps, MouseEvent } from 'react';
import { Icon, Logo } from '#picture/svg/icons.tsx';
import { isSmallProtocol } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import { Button } from '../controls/button.tsx';
import { getLayout, useLayout } from '../layout/use-layout.ts';
import { LegendButton } from '../legend/legend-button.tsx';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { reopenBet } from '../scene/bet.ts';
import { openFirstVisitRun } from '../scene/first-run.ts';
import { narrator } from '../scene/narration.ts';
import { getActivePlaylist, getOriginalPosition, isCourseActive } from '../scene/playlist.ts';
import { openShare } from '../sharing/open-share.ts';
import { useFeatures, useHasStarted } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { getCurrentNamer, usePageTitle, useScenarioTitle, useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import { openMenu } from '../store/view/open-menu.ts';
import { leavePlaylist } from '../store/view/page-actions.ts';
import { closeRoute, formatRouteHash, openRoute, useRoute } from '../store/view/route.ts';
import { dockShare } from '../store/view/view-actions.ts';
import type { RouteName } from '../store/view/view-types.ts';
import { NotRaftWarning, useRaftWarning } from './not-raft.tsx';
import { DebugButton, WorkspaceSwitch } from './workspace-switch.tsx';

const HOME_HASH = '#/';
const LINKED_ROUTES = ['learn', 'teach'] as const;

function openMainMenu({ currentTarget }: MouseEvent): void {
  const { right, bottom } = currentTarget.getBoundingClientRect();
  openMenu({ kind: 'page' }, { x: right, y: bottom });
}

/** Leaves clicks that open a new tab or window to the browser. */
function onPlainClick(navigate: () => void): (event: MouseEvent) => void {
  return (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate();
  };
}

/** Shows the first screen. The run that it replaces stays in the browser's history. */
function goHome(): void {
  leavePlaylist();
  if (!appStore.getState().firstVisit) {
    openFirstVisitRun();
    reopenBet();
  }
  closeRoute();
  appStore.getState().play();
}

/** Whether the run may be the first thing that someone sees of Raft. A playlist's arrows leave no room to say so. */
function needsIntroduction({ source, scenario, linkOptions }: AppState): boolean {
  if (isSmallProtocol(scenario)) return false;
  return linkOptions.list === undefined
    ? ['link', 'scene', 'task'].includes(source.kind)
    : getActivePlaylist({ linkOptions }).length === 1;
}

/** Whether a link's title is the one that *Share* has suggested, which only repeats the headline of its moment. */
function isTitleInHeadline(state: AppState): boolean {
  const { sharedMoment, branches, language } = state;
  const timeline = branches.find(({ id }) => id === sharedMoment?.branchId)?.timeline;
  if (sharedMoment === null || timeline === undefined || sharedMoment.cursor.step > timeline.steps) return false;

  const { hasHeadline, column } = getLayout(state);
  if (!hasHeadline || column === 'notes' || sharedMoment.title === null) return false;
  const moment = { timeline, step: sharedMoment.cursor.step };
  return narrator.peek()?.suggestTitle(moment, getTexts(language), getCurrentNamer(state)) === sharedMoment.title;
}

/** What a playlist or the course adds to the title. */
function getListControls(state: AppState): 'position' | 'arrows' | null {
  if (isCourseActive(state)) return 'position';

  const position = getOriginalPosition(state, state.linkOptions);
  if (position === null) return null;
  return position.list.length > 1 ? 'arrows' : 'position';
}

/** Shows the current title, the switch, the navigation links, the share button and the main menu. */
export function TopBar() {
  const { topbar } = useTexts();
  const pageTitle = usePageTitle();
  const runTitle = useScenarioTitle();
  const isTitleTold = useAppState(isTitleInHeadline);
  const title = isTitleTold ? runTitle : pageTitle;
  const hasLinkTitle = title !== runTitle;
  const isFirstVisit = useAppState((state) => state.firstVisit);
  const subtitle = useAppState(needsIntroduction) && !hasLinkTitle ? topbar.subtitle : undefined;
  const currentRoute = useRoute()?.place;
  const { screen, hasSwitch, column, side } = useLayout();
  const isPhone = screen === 'phone';

  // The style sheet folds the links to other pages according to what stands beside the title.
  const warning = useRaftWarning();
  const list = useAppState(getListControls);
  const runContents = {
    'data-run': true,
    'data-notes': column === 'notes' || undefined,
    'data-link-title': hasLinkTitle || undefined,
    'data-list': list,
    'data-not-raft': warning?.kind === 'notRaft' || undefined,
  };

  const hasBackButton = currentRoute !== undefined && !isFirstVisit;
  // A phone has space for the product name or the Back button, but not for both.
  const showsName = currentRoute !== undefined && !(isPhone && hasBackButton);

  return (
    <header className="topbar" {...(currentRoute === undefined && runContents)}>
      <div className="topbar-start">
        <HomeLink showsName={showsName} />
        {currentRoute === undefined && (
          <>
            <h1 className="topbar-title" data-tagline={subtitle}>
              {isFirstVisit ? 'Raftlight' : title}
            </h1>
            <NotRaftWarning />
            <FeatureSlot at="title" />
          </>
        )}
        {hasBackButton && (
          <Button className="topbar-back" aria-label={topbar.backTo(title)} onClick={closeRoute}>
            {isPhone ? topbar.back : topbar.backTo(title)}
          </Button>
        )}
      </div>
      {currentRoute === undefined && hasSwitch && <WorkspaceSwitch />}
      <nav aria-label={topbar.region}>
        <PageLinks />
        {(currentRoute !== undefined || side === 'cover') && <LegendButton />}
        {currentRoute === undefined && !hasSwitch && <DebugButton />}
        <ShareButton />
        <MainMenuButton />
      </nav>
    </header>
  );
}

export function HomeLink({ showsName = false }: { readonly showsName?: boolean }) {
  const { home } = useTexts().topbar;
  return (
    <a className="topbar-home" href={HOME_HASH} aria-label={home} title={home} onClick={onPlainClick(goHome)}>
      <Logo /> {showsName && 'Raftlight'}
    </a>
  );
}

export function MainMenuButton() {
  return (
    <Button aria-haspopup="menu" onClick={openMainMenu}>
      {useTexts().topbar.more}
    </Button>
  );
}

function ShareButton() {
  const { canDockShare, hasDockedShare } = useLayout();
  return (
    <Button
      className="topbar-share"
      data-command="share"
      aria-expanded={canDockShare ? hasDockedShare : undefined}
      onClick={hasDockedShare ? () => dockShare(false) : openShare}
    >
      <span>
        <Icon name="share" size={15} /> {useTexts().topbar.share}
      </span>
    </Button>
  );
}

function PageLinks() {
  const { topbar } = useTexts();
  const current = useRoute();
  const features = useFeatures();
  const hasStarted = useHasStarted();

  // Show all links until the features have loaded, to avoid a layout shift.
  const shown = LINKED_ROUTES.filter((route) => !hasStarted || features.some(({ slots }) => slots?.[route]));

  return shown.map((route) => (
    <RouteLink
      key={route}
      data-command={`place.${route}`}
      route={route}
      aria-current={route === current?.place ? 'page' : undefined}
    >
      {topbar.places[route]}
    </RouteLink>
  ));
}

type RouteLinkProps = ComponentProps<'a'> & { readonly route: RouteName; readonly part?: string };

/** Link to a route. Plain clicks are intercepted so that the current moment is saved to the history first. */
export function RouteLink({ route, part = '', ...link }: RouteLinkProps) {
  return (
    <a {...link} href={formatRouteHash({ place: route, part })} onClick={onPlainClick(() => openRoute(route, part))} />
  );
}
