import './sentence.css';
import { listMentions, type Mention, splitMentions } from '#picture/layout/mentions.ts';
import { getTermCssVariables } from '#picture/marks/term-pattern.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { renderWholeSentence } from '../jsx/translatable.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer } from '../store/texts.ts';
import type { Selection } from '../store/view/view-types.ts';

/**
 * A text in which servers are bold, and entries look as in the picture. They are plain spans, so screen readers and
 * the clipboard get ordinary words.
 */
export function Sentence({ children }: { readonly children: string }) {
  const { world } = useDisplayedStep('picture');
  const mentions = listMentions(world, useHostNamer(), useAppState(getHiddenValues));
  const { setHover } = appStore.getState();

  const parts = splitMentions(children, mentions);
  const key = parts.map((part) => (typeof part === 'string' ? part : `<${part.text}>`)).join('');
  const nodes = parts.map((part, position) =>
    typeof part === 'string' ? (
      keepEquationsWhole(part)
    ) : (
      <span
        // biome-ignore lint/suspicious/noArrayIndexKey: a sentence can name the same thing twice.
        key={position}
        className={`mention mention-${part.kind}`}
        translate="no"
        {...(part.kind === 'entry' && { 'data-look': part.look, style: getTermCssVariables(part.term) })}
        ref={clearHoverOnRemoval}
        onPointerMove={() => setHover(toSelection(part))}
        onPointerLeave={() => setHover(null)}
      >
        {part.text}
      </span>
    ),
  );
  return renderWholeSentence(key, nodes);
}

/** Keeps "y = 9" on one line. */
export function keepEquationsWhole(text: string): string {
  return text.replaceAll(' = ', '\u00a0=\u00a0');
}

function toSelection(mention: Mention): Selection {
  return mention.kind === 'server'
    ? { kind: 'server', id: mention.id }
    : { kind: 'entry', index: mention.index, term: mention.term };
}

/** An element that disappears under the pointer gets no `pointerleave`. */
function clearHoverOnRemoval(element: HTMLElement): () => void {
  return () => {
    if (element.matches(':hover')) appStore.getState().setHover(null);
  };
}
