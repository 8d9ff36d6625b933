import { useEffect } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { lazyComponent } from '../../page/shared/lazy-component.ts';
import { isAudienceWindow } from '../../page/state/audience.ts';
import { createMenuCommand } from '../../page/state/command.ts';
import { useAppState } from '../../page/state/hooks.ts';
import { openDialog } from '../../page/state/open-dialog.ts';
import { useText } from '../../page/state/text.ts';
import type { ToolPlugin, ToolSlotProps } from '../../page/state/tool.ts';
import { beginClass, running, shareWithOtherWindow, useShared } from './state/shared.ts';

declare module '../../page/state/open-dialog.ts' {
  interface DialogParams {
    class: object;
    cards: object;
  }
}

const parts = () => import('./view/parts.tsx');
const ClassHead = lazyComponent(async () => ({ default: (await parts()).ClassHead }), 'story');
const ClassAnswers = lazyComponent(async () => ({ default: (await parts()).ClassAnswers }), 'story');
const ClassNotes = lazyComponent(async () => ({ default: (await parts()).ClassNotes }), 'story');

const open = (): void => openDialog({ kind: 'class' });

/** A class answers questions with cards or phones, and plays the servers. */
export const theClass: ToolPlugin = {
  windows: {
    class: lazyComponent(() => import('./view/class-window.tsx'), 'window'),
    cards: lazyComponent(() => import('./view/cards.tsx'), 'window'),
  },
  parts: { head: Head, answers: Answers, speakerNotes: Notes },
  commands: ({ kind }, { text }) =>
    kind === 'cluster' ? [createMenuCommand('class', text.theClass.command, open)] : [],
  headline: (state, said) => running.hooks.headline?.(state, said) ?? null,
  onArrowKey: (direction) => running.hooks.onArrowKey?.(direction) ?? false,
  openLink: ({ panels }) => {
    if (panels?.includes('cards') === true) openDialog({ kind: 'cards' });
    if (panels?.includes('class') === true) {
      beginClass(true);
      open();
    }
    return undefined;
  },
};

const useIsOn = (): boolean => useShared(({ salt }) => salt !== null);

function Head() {
  const isSpeaker = useAppState(({ view }) => view.mode === 'speaker');
  const isOneOfTwo = useAppState(isAudienceWindow) || isSpeaker;
  useEffect(() => (isOneOfTwo ? shareWithOtherWindow(isSpeaker) : undefined), [isOneOfTwo, isSpeaker]);
  return useIsOn() && <ClassHead />;
}

function Answers({ children }: ToolSlotProps['answers']) {
  return useIsOn() ? <ClassAnswers>{children}</ClassAnswers> : children;
}

function Notes() {
  const { theClass: words } = useText();
  return (
    <>
      {useIsOn() && <ClassNotes />}
      <p>
        <Button className="quiet" onClick={open}>
          {words.command}
        </Button>
      </p>
    </>
  );
}
