import { copyText } from '../sharing/copy-text.ts';
import { isLocalUrl } from '../store/view/page-url.ts';
import '../styles/controls.css';
import '../styles/dialogs.css';
import './places.css';
import { type ComponentProps, type ReactNode, useEffect, useRef, useState } from 'react';
import { getTexts } from '#texts/index.ts';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { lazyComponent } from '../loading/lazy-component.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { getPageBaseUrl } from '../store/view/page-url.ts';
import { formatRouteHash, useRoute } from '../store/view/route.ts';
import type { RouteLocation } from '../store/view/view-types.ts';

/** Renders the open route, whose content comes from the features, in place of the picture and the timeline. */
export default function RoutePage() {
  const opened = useRoute();
  const language = useAppState((state) => state.language);
  return opened !== null && <Page key={formatRouteHash(opened) + language} {...opened} />;
}

function Page({ place, part }: RouteLocation) {
  const { places } = useTexts().topbar;
  const page = useRef<HTMLElement>(null);
  // Move the focus to the new page for keyboard and screen reader users, unless a child has already taken it.
  useEffect(() => {
    if (page.current?.contains(document.activeElement) === false) page.current.focus({ preventScroll: true });
  }, []);
  return (
    <main ref={page} className={`place place-${place}`} aria-label={places[place]} tabIndex={-1}>
      <FeatureSlot at={place} part={part} />
    </main>
  );
}

/** The title and subtitle of a route page, with optional content beside them. */
export function RoutePageHeader(props: {
  readonly title: string;
  readonly about?: ReactNode;
  readonly children?: ReactNode;
}) {
  return (
    <div className="place-head">
      <hgroup>
        <h1>{props.title}</h1>
        <p>{props.about}</p>
      </hgroup>
      {props.children}
    </div>
  );
}

const SceneThumbnail = lazyComponent(() => import('./scene-thumbnail.tsx'), 'rest');

/** Reserves space for a scene thumbnail. The scene is loaded and simulated only once that space is visible. */
export function LazySceneThumbnail(props: ComponentProps<typeof SceneThumbnail>) {
  const box = useRef<HTMLSpanElement>(null);
  const [wasVisible, setWasVisible] = useState(false);

  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setWasVisible(true);
    });
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  return (
    <span ref={box} className="place-picture" aria-hidden="true">
      {wasVisible && <SceneThumbnail {...props} />}
    </span>
  );
}

/** Copies a link with this hash and shows a confirmation. If the clipboard is blocked, the notice shows the link. */
export async function copyLinkToClipboard(
  hash: string | Promise<string>,
  confirm?: (link: string) => string,
): Promise<void> {
  const { language, setNotice } = appStore.getState();
  const { playlists: labels, embed, betweenSentences } = getTexts(language);
  const { url } = getPageBaseUrl();
  const pending = typeof hash === 'string' ? url + hash : hash.then((made) => url + made);
  try {
    await copyText(pending);
    const link = await pending;
    const sentences = [confirm?.(link) ?? labels.copied];
    if (isLocalUrl(link)) sentences.push(embed.onlyHere);
    setNotice({ kind: 'info', text: sentences.join(betweenSentences) });
  } catch {
    setNotice({ kind: 'info', text: labels.notCopied(await pending) });
  }
}
