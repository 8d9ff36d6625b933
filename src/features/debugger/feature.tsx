import { lazyModule } from '#base/lazy-module.ts';
import { Button } from '#page/controls/button.tsx';
import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useTexts } from '#page/store/texts.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { EXERCISE_PROGRAM_ID } from './code/editing/programs.ts';

const editActions = lazyModule(() => import('./code/editing/edit-actions.ts'));

const ShareWarning = lazyComponent(() => import('./code/editing/share-warning.tsx'), 'rest');

/** Sharing any other run must not load the interpreter. */
function ShareWarningSlot() {
  return (
    useAppState(({ isCodeEditorOpen, scenario }) => isCodeEditorOpen || scenario.code !== undefined) && <ShareWarning />
  );
}

function tryOwnBug(rule?: RuleName): void {
  void editActions.load().then((loaded) => loaded.tryOwnBug(rule));
}

/** The exercise opens its own program. */
function openProgram(text: string, id: string): void {
  if (id !== EXERCISE_PROGRAM_ID) void editActions.load().then((loaded) => loaded.openProgram(text, id));
}

function OwnBugButton({ className, rule, onOpen }: FeatureSlotProps['ownBug']) {
  const { menus } = useTexts();
  const open = (): void => {
    onOpen?.();
    tryOwnBug(rule);
  };

  return (
    <Button className={className} onClick={open}>
      {menus.editCode}
    </Button>
  );
}

/** The debugger: the story, the code, the details of events and servers, breakpoints, watches and what-ifs. */
export const debuggerFeature: Feature = {
  panes: {
    story: preload(lazyComponent(() => import('./story/story-pane.tsx'))),
    code: lazyComponent(() => import('./code/code-pane.tsx')),
    presentedCode: lazyComponent(() => import('./code/presented-code.tsx')),
    eventCard: preload(lazyComponent(() => import('./event/event-card.tsx'))),
    stepping: preload(lazyComponent(() => import('./story/follow-bar.tsx'))),
    details: preload(lazyComponent(() => import('./inspector/inspector.tsx'))),
    comparison: lazyComponent(() => import('./what-ifs/comparison-view.tsx')),
    'list-breakpoints': lazyComponent(() => import('./breakpoints/breakpoints-pane.tsx')),
    'list-watches': lazyComponent(() => import('./breakpoints/watches-pane.tsx')),
  },
  slots: {
    cause: lazyComponent(() => import('./code/mistake-diff.tsx'), 'rest'),
    arrival: lazyComponent(() => import('./event/arrival-card.tsx'), 'rest'),
    ownBug: OwnBugButton,
    aboveShareLink: ShareWarningSlot,
  },
  commands: ({ kind }, { item, texts }) => {
    if (kind !== 'cluster') return [];
    return [
      item('editCode', () => tryOwnBug(), { mainMenu: ['tools', 1], description: texts.menus.descriptions.editCode }),
    ];
  },
  openWork: { programs: openProgram },
  leaveExample: () => void editActions.load().then((loaded) => loaded.leaveExample()),
  dialogs: {
    edit: lazyComponent(() => import('./inspector/edit-form.tsx'), 'dialog'),
    branches: lazyComponent(() => import('./what-ifs/branches-dialog.tsx'), 'dialog'),
  },
};
